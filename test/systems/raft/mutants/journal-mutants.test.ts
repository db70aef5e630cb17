// Nodes that read their journal incorrectly: what they remember, and that they remember the same after the
// next boot.

import { describe, expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { createEntry } from '../../../../src/consensus/log/entry.ts';
import { defaultSettings } from '../../../../src/consensus/log/settings.ts';
import type { Damaged } from '../../../../src/protocol.ts';
import { journalMutants } from '../../../../src/systems/raft/mutants/journal-mutants.ts';
import { variantProtocol } from '../../../../src/systems/raft/mutants/raft-variant.ts';
import type { JournalRecord } from '../../../../src/systems/raft/node/journal.ts';
import type { Term } from '../../../../src/systems/raft/node/state.ts';
import { entriesOf } from '../../../support/raft-node.ts';

type Found = readonly (JournalRecord | Damaged)[];

interface Memory {
  readonly term: Term;
  readonly votedFor: number | null;
  /** Each entry as `value@term`. */
  readonly log: readonly string[];
}

const TORN: Damaged = { type: 'damaged', synced: false };
const vote: JournalRecord = { type: 'hardState', term: 2, votedFor: 1 };

/** An entry whose value is the index at which it was first written. */
function append(index: number, term: Term, from = index): JournalRecord {
  return { type: 'append', index, entry: createEntry(term, { type: 'put', key: 'x', value: from }) };
}

/**
 * Boots a mutant from a journal. Returns its memory, and the records on its disk after it has repaired the
 * journal.
 */
function boot(mutant: string, found: Found): { readonly memory: Memory; readonly disk: readonly JournalRecord[] } {
  const variant = present(
    journalMutants.find(({ id }) => id === mutant),
    'such a mutant',
  );
  const context = { id: 3, nodes: [1, 2, 3], settings: defaultSettings, recovered: found, nowUs: 0, wallUs: 0 };
  const booted = variantProtocol(variant).boot(context);
  if (!booted.ok) throw new Error(booted.reason);
  const { state, effects } = booted;
  const log = entriesOf(state).map(({ term, command }) =>
    command?.type === 'put' ? `${command.value}@${term}` : 'another',
  );
  const added = effects.flatMap((effect) => (effect.type === 'persist' ? effect.delta : []));
  return {
    memory: { term: state.currentTerm, votedFor: state.votedFor, log },
    disk: [...found.filter((record) => record.type !== 'damaged'), ...added],
  };
}

describe('torn-tail', () => {
  test('loses all records in the same block as the torn record', () => {
    const journal = [vote, ...[1, 2, 3, 4, 5].map((index) => append(index, 2)), TORN];
    expect(boot('torn-tail', journal).memory).toEqual({ term: 2, votedFor: 1, log: ['1@2'] });
  });

  test('loses nothing if no record is torn', () => {
    expect(boot('torn-tail', [vote, append(1, 2)]).memory).toEqual({ term: 2, votedFor: 1, log: ['1@2'] });
  });
});

test('wiped-rejoin loses everything if the last record is torn, and otherwise nothing', () => {
  expect(boot('wiped-rejoin', [vote, append(1, 2), TORN]).memory).toEqual({ term: 0, votedFor: null, log: [] });
  expect(boot('wiped-rejoin', [vote, append(1, 2)]).memory).toEqual({ term: 2, votedFor: 1, log: ['1@2'] });
});

describe('truncate-front', () => {
  const log = [vote, append(1, 1), append(2, 1), append(3, 1), append(4, 1)];
  const gone = (fromIndex: number): JournalRecord => ({ type: 'truncate', fromIndex });

  test('keeps the entries after the first removed one if a crash came in between, and moves them up', () => {
    expect(boot('truncate-front', [...log, gone(-2)]).memory.log).toEqual(['1@1', '3@1', '4@1']);
  });

  test('removes all conflicting entries if there was no crash in between', () => {
    expect(boot('truncate-front', [...log, gone(-2), gone(2)]).memory.log).toEqual(['1@1']);
  });
});

const written = [vote, append(1, 1), append(2, 1), append(3, 2), append(4, 2), append(5, 2)];

describe.each<[string, string, Found]>([
  ['torn-tail', 'whole', written],
  ['torn-tail', 'torn', [...written, TORN]],
  ['torn-tail', 'torn at its beginning', [vote, TORN]],
  ['wiped-rejoin', 'whole', written],
  ['wiped-rejoin', 'torn', [...written, TORN]],
  ['truncate-front', 'whole', written],
  ['truncate-front', 'torn', [...written, TORN]],
  ['truncate-front', 'cut off in a truncation', [...written, { type: 'truncate', fromIndex: -3 }]],
])('%s with a journal that is %s', (mutant, _what, found) => {
  const { memory, disk } = boot(mutant, found);

  test('remembers the same after the next boot', () => {
    expect(boot(mutant, disk).memory).toEqual(memory);
  });

  test('also remembers what it has written since', () => {
    const { log } = memory;
    expect(boot(mutant, [...disk, append(log.length + 1, 3, 9)]).memory.log).toEqual([...log, '9@3']);
  });
});
