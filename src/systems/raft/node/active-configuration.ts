/**
 * Keeps track of the configuration that a node uses: the newest one in its log, committed or not, until its
 * entry is truncated (Raft §6, diss. §4.1). `membership-changes.ts` makes changes.
 */
import { type Adopted, type Configuration, membersOf } from '../../../consensus/log/configuration.ts';
import type { Entry } from '../../../consensus/log/entry.ts';
import type { LogIndex } from '../../../consensus/log/position.ts';
import type { NodeId } from '../../../protocol.ts';
import { noteAnswers } from './heartbeat-rounds.ts';
import { progressOf } from './quorum.ts';
import type { Rules } from './rules.ts';
import type { Progress, RaftState } from './state.ts';

export function adopted(rules: Rules, index: LogIndex, configuration: Configuration): Adopted {
  return { index, configuration, voterSets: rules.voterSets(configuration) };
}

/** Called for each new entry in the log. A configuration is used from this moment on. */
export function noteAppended(rules: Rules, state: RaftState, index: LogIndex, { command }: Entry): void {
  if (command?.type !== 'configuration') return;
  const { voters, oldVoters, learners } = command;
  state.configurations.push(adopted(rules, index, { voters, oldVoters, learners }));
  takeEffect(rules, state);
}

/**
 * Called when the log has been truncated from `index` on. The node then uses the previous configuration
 * again. Raft §6.
 */
export function noteTruncated(rules: Rules, state: RaftState, index: LogIndex): void {
  if (state.adopted.index < index && (state.configurations.at(-1)?.index ?? 0) < index) return;
  state.configurations = state.configurations.filter((configuration) => configuration.index < index);
  takeEffect(rules, state);
}

/** Reads all configurations again, from the snapshot and from the log after it. */
export function readConfigurations(rules: Rules, state: RaftState): void {
  const { log, snapshot } = state;
  if (snapshot !== null) {
    state.configurations = [adopted(rules, snapshot.configurationIndex, snapshot.configuration)];
  }
  for (let index = log.firstIndex; index <= log.lastIndex; index++) {
    noteAppended(rules, state, index, log.entryAt(index));
  }
  takeEffect(rules, state);
}

/**
 * Determines the configuration that is used now. If it has changed, a leader replicates to the new members.
 */
export function takeEffect(rules: Rules, state: RaftState): void {
  const inForce = rules.inForce(state) ?? state.adopted;
  if (inForce === state.adopted) return;
  state.adopted = inForce;
  if (state.role !== 'leader') return;
  state.progress = progressOfMembers(rules, state);
  // The new voters may have confirmed the round that reads wait for. If the leader is alone, no reply would show this.
  if (state.readRound > state.answeredRound) noteAnswers(rules, state);
}

/**
 * One record for each other member. Existing members keep theirs. New ones start with a guess, which the
 * leader then probes: "initialized to leader last log index + 1", "initialized to 0" (Raft Fig. 2).
 */
export function progressOfMembers(rules: Rules, state: RaftState): readonly Progress[] {
  const progress: Progress[] = [];
  for (const id of membersOf(state.adopted.configuration)) {
    if (id !== state.id) progress.push(progressOf(state, id) ?? createProgress(rules, state, id));
  }
  return progress;
}

function createProgress(rules: Rules, { log, nowUs }: RaftState, id: NodeId): Progress {
  return {
    id,
    nextIndex: rules.firstNextIndex(log),
    matchIndex: 0,
    mode: 'probe',
    probing: false,
    heardUs: nowUs,
    round: 0,
    transmission: null,
  };
}
