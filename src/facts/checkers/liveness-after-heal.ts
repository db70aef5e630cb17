/**
 * Checks that the cluster recovers after all faults have ended (Raft §5.4.3, §9.3):
 * - There is one leader, which stays stable for a while.
 * - A new read and then a new write succeed.
 * - All running members have the same log and have applied it.
 * - The configuration is not joint, and the leader is not probing any follower or sending it a snapshot.
 *
 * Nodes that are not members do not matter. The time limit is chosen so that a correct cluster practically
 * never exceeds it. A run that did not complete its plan is not judged.
 */
import type { Micros } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { Ghosts } from '../ghosts.ts';
import { isMember } from '../quorum.ts';
import type { NodeView } from '../views.ts';
import { canServe, isLost } from './survivors.ts';

interface Lack {
  readonly clause: string;
  readonly what: string;
}

const UNFINISHED: Lack = { clause: 'operator-waits', what: 'the last request of the operator was not completed' };

/** `stableUs`: how long the roles and terms of all members must stay the same. */
export class LivenessAfterHeal implements Checker {
  readonly name = 'liveness-after-heal';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly stableUs: Micros;
  private lastChangeUs = 0;
  private healedAt = 0;
  private readSucceeded = false;
  private writeSucceeded = false;
  private acknowledged = 0;
  private reached = false;

  constructor(context: CheckContext, stableUs: Micros) {
    this.context = context;
    this.stableUs = stableUs;
  }

  onBoot(node: NodeView): void {
    this.changed(node);
  }

  onCrash(node: NodeView): void {
    this.changed(node);
  }

  onTerm(node: NodeView): void {
    this.changed(node);
  }

  onRole(node: NodeView): void {
    this.changed(node);
  }

  onHeal(): void {
    const { moment } = this.context;
    this.healedAt = moment.event;
    this.lastChangeUs = moment.nowUs;
    this.readSucceeded = false;
  }

  onAcknowledged(_node: NodeView, position: number): void {
    this.acknowledged = Math.max(this.acknowledged, position);
  }

  onProbe(kind: 'read' | 'write'): void {
    if (kind === 'read') this.readSucceeded = true;
    else this.writeSucceeded = true;
  }

  /** This is asked only after all probes have succeeded. They need not include both a read and a write. */
  settled(): boolean {
    this.readSucceeded = true;
    this.writeSucceeded = true;
    this.reached ||= this.missing() === undefined;
    return this.reached;
  }

  onEnd(_nodes: readonly NodeView[], calm: boolean): void {
    if (!calm || this.reached) return;
    // The system is asked whether it has recovered only when the operator has got all answers.
    const lack = this.missing() ?? UNFINISHED;
    // Only removed nodes are shut down, but an operator may have added such a node again. Then the
    // remaining nodes may be unable to elect a leader.
    if (!canServe(this.context.ghosts)) return;
    const message = `The cluster did not recover in time after all faults had ended: ${lack.what}.`;
    this.context.report({
      checker: this,
      clause: lack.clause,
      kinds: ['end'],
      message,
      source: 'Raft §5.4.3, §9.3',
      awaitedSince: this.healedAt,
    });
  }

  /** Changes of removed nodes do not count, because such nodes may continue to start elections. */
  private changed(node: NodeView): void {
    if (isMemberNow(node, this.context.ghosts)) this.lastChangeUs = this.context.moment.nowUs;
  }

  private missing(): Lack | undefined {
    const { moment, ghosts } = this.context;
    if (isLost(ghosts)) return undefined;
    const leader = moment.nowUs - this.lastChangeUs < this.stableUs ? undefined : soleLeader(ghosts);
    if (leader === undefined) {
      return { clause: 'no-stable-leader', what: `no leader was stable for ${this.stableUs / 1000} ms` };
    }
    if (!this.readSucceeded) return { clause: 'read-failed', what: 'a new read did not succeed' };
    if (!this.writeSucceeded) return { clause: 'write-failed', what: 'a new write did not succeed' };
    const unfinished = unfinishedBy(leader, ghosts);
    if (unfinished !== undefined) return unfinished;
    if (leader.commitIndex >= this.acknowledged) return undefined;
    return {
      clause: 'nodes-differ',
      what: `the nodes did not commit index ${this.acknowledged}, which had been acknowledged to a client`,
    };
  }
}

/** The leader of the highest term of all running members, if it is the only one in that term. */
function soleLeader(ghosts: Ghosts): NodeView | undefined {
  let highestTerm = 0;
  for (const node of ghosts.nodes) {
    if (node.up && isMemberNow(node, ghosts)) highestTerm = Math.max(highestTerm, node.currentTerm);
  }
  const leaders = ghosts.leaders.filter((node) => node.currentTerm === highestTerm && isMemberNow(node, ghosts));
  return leaders.length === 1 ? leaders[0] : undefined;
}

function isMemberNow({ id }: NodeView, { configuration }: Ghosts): boolean {
  return configuration === undefined || isMember(configuration, id);
}

/** What the leader has not completed yet. */
function unfinishedBy(leader: NodeView, { nodes, gone }: Ghosts): Lack | undefined {
  const { configuration } = leader;
  if (configuration.oldVoters !== null) {
    return { clause: 'still-joint', what: `the configuration at index ${configuration.index} was still joint` };
  }
  for (const node of nodes) {
    if (!node.up || !isMember(configuration, node.id) || equal(node, leader)) continue;
    return { clause: 'nodes-differ', what: `node ${node.id} did not catch up with the leader, node ${leader.id}` };
  }
  // A member that is gone for good never answers, so the leader keeps probing it.
  if ([...gone].some((id) => isMember(configuration, id))) return undefined;
  if (leader.probed > 0) {
    const { id, probed } = leader;
    const what = `the leader, node ${id}, did not find out where the logs of ${probed} followers match its own`;
    return { clause: 'still-probing', what };
  }
  if (leader.installing > 0) {
    const what = `the leader, node ${leader.id}, did not finish sending a snapshot to ${leader.installing} followers`;
    return { clause: 'still-sending-a-snapshot', what };
  }
  return undefined;
}

function equal(node: NodeView, leader: NodeView): boolean {
  const { lastIndex } = leader.log;
  return (
    node.currentTerm === leader.currentTerm &&
    node.commitIndex === lastIndex &&
    node.lastApplied === lastIndex &&
    node.log.lastIndex === lastIndex &&
    node.log.prefixHashAt(lastIndex) === leader.log.prefixHashAt(lastIndex)
  );
}
