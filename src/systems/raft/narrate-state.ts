/**
 * Describes the state of a Raft node in a few lines, for `replay --at`.
 */
import { describePieces } from '../../consensus/describe/commands.ts';
import { describeConfiguration, describeMembership, describeSnapshot } from '../../consensus/describe/words.ts';
import { listOf } from '../../system-interface/words.ts';
import type { PendingRead, Progress, RaftState } from './node/state.ts';

export function describeState(state: RaftState): readonly string[] {
  const { role, currentTerm, votedFor, leader, commitIndex, lastApplied, votesGranted } = state;
  const vote =
    votedFor === null ? 'has not voted' : `voted for ${votedFor === state.id ? 'itself' : `node ${votedFor}`}`;
  const led = leader === null || leader === state.id ? '' : ` (leader: node ${leader})`;
  const lines = [
    `${role} of term ${currentTerm}${led}, ${vote}`,
    describeLog(state),
    ...describeSnapshots(state),
    `committed up to index ${commitIndex}, applied up to index ${lastApplied}`,
    describeMembers(state),
    ...describeSessions(state),
  ];
  if (role === 'candidate') lines.push(`votes so far: ${listOf('node', votesGranted)}`);
  if (state.preVotesGranted !== null) {
    lines.push(`pre-votes for term ${currentTerm + 1} so far: ${listOf('node', state.preVotesGranted)}`);
  }
  lines.push(...state.progress.map(describeProgress), ...describeLeadership(state), ...describeReads(state));
  return lines;
}

function describeLog({ log }: RaftState): string {
  const { baseIndex, baseTerm, firstIndex, lastIndex } = log;
  const compacted = baseIndex === 0 ? '' : `, compacted up to index ${baseIndex} of term ${baseTerm}`;
  if (lastIndex === baseIndex) return `log: empty${compacted}`;
  return `log: entries ${firstIndex} to ${lastIndex} (terms: ${termRuns(log)})${compacted}`;
}

/** `1, 4 ×2, 5` for a log of the terms 1 4 4 5. */
function termRuns(log: RaftState['log']): string {
  const runs: string[] = [];
  for (let index = log.firstIndex, first = index; index <= log.lastIndex; index++) {
    if (index < log.lastIndex && log.termAt(index + 1) === log.termAt(index)) continue;
    const length = index - first + 1;
    runs.push(length === 1 ? `${log.termAt(index)}` : `${log.termAt(index)} ×${length}`);
    first = index + 1;
  }
  return runs.join(', ');
}

function describeSnapshots({ snapshot, compacting, reception }: RaftState): readonly string[] {
  const lines: string[] = [];
  if (snapshot !== null) {
    const where = compacting ? ', not on disk yet' : '';
    lines.push(`has ${describeSnapshot(snapshot)} (${describePieces(snapshot.pieceCount)}${where})`);
  }
  if (reception !== null) {
    const { header, pieces } = reception;
    lines.push(
      `is receiving ${describeSnapshot(header)} (${pieces.length} of ${describePieces(header.pieceCount)} so far)`,
    );
  }
  return lines;
}

function describeMembers({ id, adopted, commitIndex }: RaftState): string {
  const { index, configuration } = adopted;
  const committed = index > commitIndex ? ' (not committed)' : '';
  const origin = index === 0 ? 'initial configuration' : `configuration from index ${index}${committed}`;
  const self = describeMembership(configuration, id);
  return `${origin}: ${describeConfiguration(configuration)}${self === '' ? '' : ` (this node is ${self})`}`;
}

function describeSessions({ machine }: RaftState): readonly string[] {
  return machine.pieces().flatMap((piece) => {
    if (piece.type !== 'session') return [];
    const { session, lastActiveUs, replies } = piece;
    const answered = replies.map(({ sequence }) => sequence);
    return [
      `session ${session}: last active at ${lastActiveUs} us of log time, remembers ${listOf('answer', answered)}`,
    ];
  });
}

function describeProgress({ id, nextIndex, matchIndex, mode, transmission }: Progress): string {
  if (transmission === null) return `node ${id}: matchIndex ${matchIndex}, nextIndex ${nextIndex} (${mode})`;
  const { snapshot, received } = transmission;
  return (
    `node ${id}: matchIndex ${matchIndex}, is receiving ${describeSnapshot(snapshot)} (${received} of ` +
    `${describePieces(snapshot.pieceCount)} so far)`
  );
}

function describeLeadership(state: RaftState): readonly string[] {
  const { role, nowUs, settings, transfer, leaseForfeited, quorumAnsweredUs } = state;
  const lines: string[] = [];
  if (transfer !== null) {
    const asked = transfer.asked ? 'asked to start an election' : 'does not have the whole log yet';
    lines.push(`is transferring leadership to node ${transfer.target} (${asked})`);
  }
  if (role === 'leader' && settings.leaseReads) {
    const answered =
      quorumAnsweredUs === null
        ? 'no majority has answered yet'
        : `last answer of a majority ${nowUs - quorumAnsweredUs} us ago`;
    lines.push(`lease: ${leaseForfeited ? 'given up' : answered}`);
  }
  return lines;
}

function describeReads(state: RaftState): readonly string[] {
  return [
    ...state.pendingReads.map((read) => describePendingRead(state, read)),
    ...state.askedReads.map(
      ({ request, read }) => `request ${request} to read ${read.key} is waiting for a read index`,
    ),
  ];
}

function describePendingRead(state: RaftState, { asker, readIndex, round }: PendingRead): string {
  const needs: string[] = [];
  if (readIndex === null) needs.push(`an entry of term ${state.currentTerm} is committed`);
  if (round > state.answeredRound) {
    needs.push(`a majority has answered round ${round} (so far: ${state.answeredRound})`);
  }
  if (asker.type === 'client' && readIndex !== null && readIndex > state.lastApplied) {
    needs.push(`index ${readIndex} is applied`);
  }
  const who =
    asker.type === 'client'
      ? `request ${asker.request} to read ${asker.read.key}`
      : `node ${asker.node}'s request for a read index`;
  return `${who} is waiting until ${needs.length === 0 ? 'this step ends' : needs.join(' and until ')}`;
}
