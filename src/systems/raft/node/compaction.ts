/**
 * Log compaction: Raft §7, dissertation ch. 5. Each node takes its own snapshots, because they contain only
 * committed entries. It writes the snapshot first, and trims the log only after this write is durable. A
 * crash in between loses nothing, because either the log or the snapshot is complete.
 */
import { present } from '../../../base/assert.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { Snapshot } from '../../../consensus/log/snapshot.ts';
import type { Effect, RequestId } from '../../../protocol.ts';
import { type Effects, persist, reply } from './effects.ts';
import type { JournalRecord } from './journal.ts';
import type { Rules } from './rules.ts';
import type { Raft, RaftState, Signal } from './state.ts';

/** Takes a snapshot of everything that is applied, and writes it. `onceDurable` happens after the write. */
export function takeSnapshot(
  rules: Rules,
  state: RaftState,
  effects: Effects,
  onceDurable: readonly Effect<Raft>[] = [],
): void {
  const { lastApplied: index, log, machine, configurations } = state;
  const { index: configurationIndex, configuration } = present(
    rules.configurationAsOf(configurations, index),
    'there is a configuration at every index',
  );
  const pieces = rules.piecesOf(state);
  const snapshot: Snapshot = {
    index,
    term: log.termAt(index),
    timeUs: log.entryAt(index).timeUs,
    configuration,
    configurationIndex,
    stateHash: machine.stateHash,
    pieceCount: pieces.length,
    pieces,
  };
  state.snapshot = snapshot;
  state.compacting = true;
  const signal = { type: 'snapshotSaved', index } as const;
  effects.push(persist([{ type: 'snapshot', snapshot }], [{ type: 'resume', signal }, ...onceDurable]));
}

/** An operator asks this node to compact its log now. */
export function snapshotRequested(rules: Rules, state: RaftState, request: RequestId, effects: Effects): void {
  const { lastApplied: index, snapshot, compacting } = state;
  if (compacting || index === (snapshot?.index ?? 0)) {
    effects.push(reply(request, refuse('nothing-to-compact')));
    return;
  }
  takeSnapshot(rules, state, effects, [reply(request, { type: 'ok', result: { index, value: null } })]);
}

/**
 * The snapshot is durable, so the log can be trimmed. If another snapshot has replaced it, nothing happens.
 */
export function handleSnapshotSaved(
  state: RaftState,
  signal: Signal & { readonly type: 'snapshotSaved' },
  effects: Effects,
): void {
  const { snapshot, compacting, log } = state;
  if (!compacting || snapshot?.index !== signal.index) return;
  state.compacting = false;
  log.compactTo(snapshot.index, snapshot.term);
  state.configurations = state.configurations.filter(
    ({ index }, i, all) => index > snapshot.index || i === all.findLastIndex((other) => other.index <= snapshot.index),
  );
  effects.push(persist([checkpoint(state, snapshot)]));
}

/** A record that replaces all earlier records of the journal. */
export function checkpoint(state: RaftState, snapshot: Snapshot): JournalRecord {
  const { currentTerm: term, votedFor, log } = state;
  return { type: 'checkpoint', term, votedFor, snapshot, entries: log.slice(log.firstIndex, Infinity) };
}
