/**
 * Goals of clients: retries, and the sessions that make them safe (Raft §8, dissertation §6.3).
 */
import type { NodeId } from '../../protocol.ts';
import type { Ghosts } from '../ghosts.ts';
import type { GoalGroup } from '../goal-group.ts';
import type { Asked, ByAsked, NodeView } from '../views.ts';

/** The node that an attempt reached, and the ends of its log and its snapshot at that time. */
interface Arrival {
  readonly node: NodeId;
  readonly last: number;
  readonly snapshot: number;
}

export class ClientGoals implements GoalGroup {
  readonly name = 'the goals of clients';
  readonly reached = {
    'client-redirected': 0,
    'client-retried': 0,
    'session-opened': 0,
    'session-expired': 0,
    'repetition-applied-without-effect': 0,
    'retry-hit-the-session-cache': 0,
    'retry-hit-the-session-cache-after-a-snapshot': 0,
  };
  private readonly ghosts: Ghosts;
  private readonly arrivals: ByAsked<Arrival> = [];

  constructor(ghosts: Ghosts) {
    this.ghosts = ghosts;
  }

  onRedirected(): void {
    this.reached['client-redirected']++;
  }

  onRetried(): void {
    this.reached['client-retried']++;
  }

  onRefused(_node: NodeView, reason: string): void {
    if (reason === 'session-expired') this.reached['session-expired']++;
  }

  /** The log contains a command twice, and the state machine ignored the repetition. */
  onEffect(_node: NodeView, index: number, asked: Asked, tookEffect: boolean): void {
    if (tookEffect || asked.session === 0) return;
    if ((this.ghosts.effectOf(asked) ?? index) < index) this.reached['repetition-applied-without-effect']++;
  }

  onAsked({ id, log, snapshot }: NodeView, asked: Asked): void {
    if (asked.session === 0) return;
    this.arrivals[asked.id] = { node: id, last: log.lastIndex, snapshot: snapshot?.index ?? 0 };
  }

  /**
   * If a node answers an attempt with an index that was already in its log when the attempt arrived, the command
   * had been executed before. If its snapshot covered that index, the session, with its answers, may have reached
   * this node in that snapshot.
   */
  onAcknowledged({ id }: NodeView, position: number, _isOwn: boolean, asked: Asked): void {
    if (asked.kind === 'openSession') this.reached['session-opened']++;
    if (asked.session === 0) return;
    const arrival = this.arrivals[asked.id];
    if (arrival?.node !== id) return;
    this.arrivals[asked.id] = undefined;
    if (position <= arrival.last) this.reached['retry-hit-the-session-cache']++;
    if (position <= arrival.snapshot) this.reached['retry-hit-the-session-cache-after-a-snapshot']++;
  }
}
