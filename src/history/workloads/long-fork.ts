/**
 * Finds long forks. Each key is written once, and reads access several keys. There must not be two reads that
 * each see a write which the other one misses.
 */
import { at } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import { type Data, dataText, isList, keyText, wordOf } from '../formats/data.ts';
import { historyProblem } from '../formats/history-problem.ts';
import { isAccess } from '../formats/keys.ts';
import type { Recording } from '../formats/recording.ts';
import { type Finding, numbersOf, wasAnswered, type Workload, type WorkloadVerdict } from './workload.ts';

export const longFork: Workload = { operations: ['read', 'write', 'txn'], hasSteps: true, judge: judgeLongFork };

interface GroupRead {
  readonly number: number;
  /** The keys whose writes this read saw. */
  readonly seen: ReadonlySet<string>;
}

function judgeLongFork(recording: Recording): WorkloadVerdict {
  const groups = new Map<string, GroupRead[]>();
  const written = writtenValues(recording);
  const findings: Finding[] = [];
  for (const number of ['read', 'txn'].flatMap((name) => numbersOf(recording, name, wasAnswered))) {
    const { returned, answer } = at(recording.operations, number);
    const accesses = Array.isArray(returned) ? returned : [];
    if (!accesses.every(isAccess)) {
      return {
        type: 'refused',
        problem: historyProblem(
          answer?.line ?? 0,
          'a read must return a list such as [[:r 1 nil] [:r 2 1]]',
          dataText(returned ?? null),
        ),
      };
    }
    const reads = accesses.filter(([type]) => ['r', 'read'].includes(wordOf(type) ?? ''));
    const name = reads.map(keyOf).sort().join('\n');
    const found = reads.filter(([, , value]) => value !== null && value !== undefined);
    addTo(groups, name, { number, seen: new Set(found.map(keyOf)) });
    const strange = found.find((read) => written.size > 0 && written.get(keyOf(read)) !== dataText(read[2] ?? null));
    if (strange !== undefined) {
      findings.push({
        name: 'unwritten value',
        text: `a read returned ${dataText(strange[2] ?? null)} for ${keyOf(strange)}, which nobody wrote`,
        operations: [number],
      });
    }
  }
  return { type: 'judged', findings: [...findings, ...[...groups.values()].flatMap(forkIn)] };
}

/** Returns the written value of each key. Empty if the history contains only reads. */
function writtenValues({ operations }: Recording): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const { asked } of operations) {
    for (const step of isList(asked) ? asked : []) {
      if (isAccess(step) && ['w', 'write'].includes(wordOf(step[0]) ?? '')) {
        values.set(keyOf(step), dataText(step[2] ?? null));
      }
    }
  }
  return values;
}

function keyOf([, key]: readonly Data[]): string {
  return keyText(key ?? null);
}

/** Without a fork, each read sees everything that reads of fewer writes see. */
function forkIn(reads: readonly GroupRead[]): readonly Finding[] {
  const ordered = reads.toSorted((a, b) => a.seen.size - b.seen.size);
  for (const [place, next] of ordered.entries()) {
    const before = ordered[place - 1];
    const missed = before === undefined ? undefined : [...before.seen].find((key) => !next.seen.has(key));
    if (before === undefined || missed === undefined) continue;
    const other = [...next.seen].find((key) => !before.seen.has(key)) ?? '';
    return [
      {
        name: 'long fork',
        text: `one read saw the write of ${missed} and not that of ${other}, the other read saw the opposite`,
        operations: [before.number, next.number],
      },
    ];
  }
  return [];
}
