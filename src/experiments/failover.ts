/**
 * One trial of the paper's experiment on elections (Raft §9.3, Fig. 16). The leader sends a heartbeat to all
 * followers, some of which lack its last entry, and crashes at a random moment of the heartbeat interval. The
 * trial measures the time until another node is the leader.
 */
import { present } from '../base/assert.ts';
import { Stream } from '../base/random.ts';
import type { Micros, NodeId } from '../protocol.ts';
import type { RaftState } from '../systems/raft/node/state.ts';
import { endlessCase, type ExperimentWorld, NO_CLIENTS, nodesOf } from './experiment-world.ts';
import { Lab } from './lab.ts';

export interface FailoverTrial {
  readonly type: 'failover';
  readonly seed: string;
  readonly world: ExperimentWorld;
  /** The number of followers that lack the leader's last entry, and so cannot win the election. */
  readonly shortLogs: number;
}

export interface FailoverSample {
  readonly type: 'failover';
  /**
   * The time from the leader's crash until another node has the votes of a majority. Null if the trial ended
   * without a new leader.
   */
  readonly leaderlessUs: Micros | null;
  /** The number of terms that were started until then. All elections but the last one had no winner. */
  readonly terms: number;
  /** How long the first election took, until all nodes had replied. Null if some did not reply. */
  readonly broadcastUs: Micros | null;
  readonly events: number;
}

export function failover({ seed, world, shortLogs }: FailoverTrial): FailoverSample {
  const stream = new Stream(`experiments/failover/${seed}`);
  const lab = new Lab(endlessCase(world, seed, NO_CLIENTS));
  const broadcastUs = lab.elect(1 + stream.below(world.nodes));
  const leader = staged(lab, world, shortLogs, stream);
  if (leader === null) return { type: 'failover', leaderlessUs: null, terms: 0, broadcastUs, events: lab.events };
  lab.act({ type: 'fireTimer', node: leader.id, timer: 'heartbeat' });
  const replaced = lab.replace(leader, lab.nowUs + stream.below(world.heartbeatUs));
  return { type: 'failover', ...replaced, broadcastUs, events: lab.events };
}

/**
 * Prepares the cluster: returns a leader whose last entry is committed, but missing on `shortLogs` nodes.
 * Returns null if the trial reached the maximum number of events first.
 */
function staged(lab: Lab, world: ExperimentWorld, shortLogs: number, stream: Stream): RaftState | null {
  for (;;) {
    lab.act({ type: 'heal' });
    if (!lab.runUntil(() => isSettled(lab, world))) return null;
    const leader = present(lab.leader(), 'it is settled');
    const {
      id,
      currentTerm,
      log: { lastIndex },
    } = leader;
    const short = drawn(
      nodesOf(world).filter((node) => node !== id),
      shortLogs,
      stream,
    );
    for (const node of short) {
      // The entry is lost on the way to this node. The reverse link is blocked too, so that no reply tells
      // the leader.
      lab.act({ type: 'cut', from: id, to: node, forUs: 1 });
      lab.act({ type: 'cut', from: node, to: id });
    }
    lab.act({ type: 'request', node: id, command: { type: 'put', key: 'k', value: 'v' } });
    const isStaged = (): boolean => leader.commitIndex > lastIndex;
    const isLost = (): boolean => leader.role !== 'leader' || lab.latestTerm() > currentTerm;
    if (!lab.runUntil(() => isStaged() || isLost())) return null;
    const rest = nodesOf(world).filter((node) => !short.includes(node));
    if (!isLost() && rest.every((node) => lab.state(node)?.log.lastIndex === lastIndex + 1)) return leader;
  }
}

/** Whether there is one leader, all nodes have its complete log, and all entries are committed. */
function isSettled(lab: Lab, world: ExperimentWorld): boolean {
  const leader = lab.leader();
  if (leader === undefined || lab.latestTerm() > leader.currentTerm) return false;
  const { lastIndex } = leader.log;
  return (
    leader.commitIndex === lastIndex &&
    leader.progress.length === world.nodes - 1 &&
    leader.progress.every(({ matchIndex, mode }) => matchIndex === lastIndex && mode === 'replicate')
  );
}

function drawn(nodes: readonly NodeId[], count: number, stream: Stream): readonly NodeId[] {
  const left = [...nodes];
  while (left.length > count) left.splice(stream.below(left.length), 1);
  return left;
}
