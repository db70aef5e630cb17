// The replicated state machine: it is deterministic, a snapshot contains all of it, and repeated operations
// take effect once.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '../../../../src/consensus/log/command.ts';
import { createEntry, type Entry } from '../../../../src/consensus/log/entry.ts';
import { defaultSettings } from '../../../../src/consensus/log/settings.ts';
import { rules } from '../../../../src/systems/raft/node/rules.ts';
import { type Applied, StateMachine } from '../../../../src/systems/raft/node/state-machine.ts';
import { command } from '../../../support/commands.ts';

const settings = { ...defaultSettings, sessionTimeoutUs: 100 };
const machine = (): StateMachine => new StateMachine(rules, settings);

/** A log whose clock advances by up to 40 microseconds from entry to entry. */
const step = fc.tuple(fc.option(command, { nil: null }), fc.nat(40));
const log = fc.array(step, { maxLength: 40 }).map((steps) => {
  let timeUs = 0;
  return steps.map(([each, afterUs]) => createEntry(1, each, (timeUs += afterUs)));
});

function applyAll(to: StateMachine, entries: readonly Entry[], first = 1): readonly Applied[] {
  return entries.map((entry, i) => to.apply(first + i, entry, entry.timeUs));
}

function apply(to: StateMachine, index: number, each: Command | null, timeUs = 0): Applied {
  return to.apply(index, createEntry(1, each, timeUs), timeUs);
}

test('equal logs give equal states and equal answers', () => {
  fc.assert(
    fc.property(log, (entries) => {
      const [one, other] = [machine(), machine()];
      expect(applyAll(one, entries)).toEqual(applyAll(other, structuredClone(entries)));
      expect(one.stateHash).toBe(other.stateHash);
      expect(one.pieces()).toEqual(other.pieces());
    }),
  );
});

test('a machine restored from pieces at any index behaves like the original', () => {
  fc.assert(
    fc.property(log, fc.nat(40), (entries, at) => {
      const [one, restored] = [machine(), machine()];
      applyAll(one, entries.slice(0, at));
      applyAll(restored, entries.slice(0, 3));
      restored.restore(structuredClone(one.pieces()));
      expect(restored.stateHash).toBe(one.stateHash);
      expect(restored.pieces()).toEqual(one.pieces());
      const rest = entries.slice(at);
      expect(applyAll(restored, rest, at + 1)).toEqual(applyAll(one, rest, at + 1));
      expect(restored.stateHash).toBe(one.stateHash);
      expect(restored.pieces()).toEqual(one.pieces());
    }),
  );
});

test('a repeated or refused entry changes nothing that clients can read', () => {
  fc.assert(
    fc.property(log, (entries) => {
      const one = machine();
      for (const [i, entry] of entries.entries()) {
        const slots = one.pieces().filter(({ type }) => type === 'slot');
        const applied = one.apply(i + 1, entry, entry.timeUs);
        if (applied.type !== 'done') expect(one.pieces().filter(({ type }) => type === 'slot')).toEqual(slots);
      }
    }),
  );
});

test('an operation of a session takes effect once, wherever the log repeats it', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 20 }), (sequences) => {
      const one = machine();
      apply(one, 1, { type: 'openSession' });
      for (const [i, sequence] of sequences.entries()) {
        const operation = { type: 'append', key: 'x', value: `${sequence}` } as const;
        apply(one, i + 2, { type: 'inSession', session: 1, sequence, unanswered: 1, operation });
      }
      const firsts = sequences.filter((sequence, i) => sequences.indexOf(sequence) === i);
      expect(one.read('x')).toBe(firsts.length === 0 ? null : firsts.join(''));
    }),
  );
});

test.each<[string, Command | null]>([
  ['the no-op', null],
  ['a configuration', { type: 'configuration', voters: [1], oldVoters: [1, 2], learners: [3] }],
])('%s changes nothing', (_, each) => {
  const one = machine();
  apply(one, 1, { type: 'put', key: 'x', value: 1 });
  const before = one.stateHash;
  expect(apply(one, 2, each)).toEqual({ type: 'done', result: { index: 2, value: null } });
  expect(one.stateHash).toBe(before);
});

test('a no-op also closes expired sessions', () => {
  const one = machine();
  apply(one, 1, { type: 'openSession' });
  apply(one, 2, null, 100);
  expect(one.pieces()).toHaveLength(1);
  apply(one, 3, null, 101);
  expect(one.pieces()).toEqual([]);
  expect(one.stateHash).toBe(0);
});

test('a read changes nothing', () => {
  const one = machine();
  apply(one, 1, { type: 'put', key: 'x', value: 1 });
  const before = one.stateHash;
  expect([one.read('x'), one.read('y'), one.read('__proto__')]).toEqual([1, null, null]);
  expect(one.stateHash).toBe(before);
});
