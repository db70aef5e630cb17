/** Describes the state of every node after a given event (`replay --at`). */
import type { Moment, Observer } from '../kernel/observer.ts';
import type { NodeId } from '../protocol.ts';
import type { Narrator } from '../system-interface/system.ts';

/** The state of one node, in words. */
export interface NodeStateText {
  readonly node: NodeId;
  /** The event that led to this state. */
  readonly since: number;
  readonly lines: readonly string[];
}

/**
 * Records the state of each node after event `event`. It keeps descriptions, because nodes change their state
 * in place.
 */
export class StateAt {
  private readonly event: number;
  private readonly narrate: Narrator;
  private readonly byNode = new Map<NodeId, NodeStateText>();

  constructor(event: number, nodes: readonly NodeId[], narrate: Narrator) {
    this.event = event;
    this.narrate = narrate;
    for (const node of nodes) this.byNode.set(node, { node, since: 0, lines: ['has not booted yet'] });
  }

  /** A `Watcher` that records the states of one run. */
  readonly watch = (moment: Moment): Observer => {
    const keep = (node: NodeId, lines: () => readonly string[]): void => {
      if (moment.event <= this.event) this.byNode.set(node, { node, since: moment.event, lines: lines() });
    };
    return {
      booted: (node, state) => {
        keep(node, () => this.narrate.state(state));
      },
      stepped: (node, _event, _effects, state) => {
        keep(node, () => this.narrate.state(state));
      },
      crashed: (node) => {
        keep(node, () => ['is down: it has crashed']);
      },
      retired: (node) => {
        keep(node, () => ['is switched off for good']);
      },
      refused: (node, reason) => {
        keep(node, () => [`refuses to run: ${reason}`]);
      },
    };
  };

  states(): readonly NodeStateText[] {
    return [...this.byNode.values()];
  }
}
