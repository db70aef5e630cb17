/**
 * Judges counters. Clients add numbers and read the sum. A `counter` only grows. Each read must be at least
 * the sum of all adds that were acknowledged before it, and at most the sum of all adds that were called
 * before its answer. A `pn-counter` can also shrink. Only its final reads are checked: they must return a
 * possible sum.
 */
import { at } from '../../base/assert.ts';
import { dataText } from '../formats/data.ts';
import { historyProblem } from '../formats/history-problem.ts';
import type { RecordedOperation, Recording } from '../formats/recording.ts';
import { type Finding, numbersOf, placesOf, wasAnswered, type Workload, type WorkloadVerdict } from './workload.ts';

const OPERATIONS = ['add', 'read'] as const;

export const counter: Workload = {
  operations: OPERATIONS,
  judge: (recording) => checkNumbers(recording, true) ?? judgeCounter(recording),
};
export const pnCounter: Workload = {
  operations: OPERATIONS,
  judge: (recording) => checkNumbers(recording, false) ?? judgePnCounter(recording),
};

function checkNumbers({ operations }: Recording, onlyGrows: boolean): WorkloadVerdict | null {
  for (const { name, asked, returned, result, call, answer } of operations) {
    const [value, line] = name === 'add' ? [asked, call.line] : [result === 'ok' ? returned : 0, answer?.line ?? 0];
    if (typeof value !== 'number') {
      return {
        type: 'refused',
        problem: historyProblem(
          line,
          `the value of ${name === 'add' ? 'an add' : 'a read'} must be a number`,
          dataText(value ?? null),
        ),
      };
    }
    if (onlyGrows && name === 'add' && value < 0) {
      return {
        type: 'refused',
        problem: historyProblem(
          line,
          'a counter only grows; use --model pn-counter if it can also shrink',
          String(value),
        ),
      };
    }
  }
  return null;
}

const amountOf = ({ asked }: RecordedOperation): number => (typeof asked === 'number' ? asked : 0);
const seenBy = ({ returned }: RecordedOperation): number => (typeof returned === 'number' ? returned : 0);

function judgeCounter({ operations, events }: Recording): WorkloadVerdict {
  const findings: Finding[] = [];
  const least = new Map<number, number>();
  let acknowledged = 0;
  let called = 0;
  for (const event of events) {
    const number = event < 0 ? ~event : event;
    const operation = at(operations, number);
    if (operation.result === 'fail') continue;
    if (operation.name === 'add') {
      if (event < 0) acknowledged += amountOf(operation);
      else called += amountOf(operation);
    } else if (event >= 0) {
      least.set(number, acknowledged);
    } else {
      const seen = seenBy(operation);
      const from = least.get(number) ?? 0;
      if (seen < from || seen > called) {
        findings.push({
          name: 'impossible value',
          text: `a read returned ${seen}, but the adds allow only ${from === called ? from : `${from} to ${called}`}`,
          operations: [number],
        });
      }
    }
  }
  return { type: 'judged', findings };
}

/** The maximum number of different sums that are considered. */
const MOST_SUMS = 1_000_000;

function judgePnCounter(recording: Recording): WorkloadVerdict {
  const { operations } = recording;
  const adds = numbersOf(recording, 'add').map((number) => at(operations, number));
  let sums = new Set([adds.filter(wasAnswered).reduce((sum, operation) => sum + amountOf(operation), 0)]);
  for (const operation of adds.filter(({ result }) => result === 'info' || result === null)) {
    sums = new Set([...sums].flatMap((sum) => [sum, sum + amountOf(operation)]));
    if (sums.size > MOST_SUMS) {
      return { type: 'unknown', reason: 'too many adds without a result: nearly every sum is possible' };
    }
  }
  const reads = finalReads(recording);
  if (reads.length === 0) return { type: 'unknown', reason: 'the counter was not read after the last add' };
  const possible = rangesOf([...sums].sort((a, b) => a - b));
  const findings = reads
    .filter((number) => !sums.has(seenBy(at(operations, number))))
    .map((number): Finding => ({
      name: 'impossible value',
      text: `a final read returned ${seenBy(at(operations, number))}, but the adds allow only ${possible}`,
      operations: [number],
    }));
  return { type: 'judged', findings };
}

/**
 * Returns the reads that are marked as final. If there are none, returns the last read of each process after
 * all adds.
 */
function finalReads(recording: Recording): readonly number[] {
  const { operations } = recording;
  const marked = numbersOf(recording, 'read', (operation) => operation.isFinal && wasAnswered(operation));
  if (marked.length > 0) return marked;
  const { calls, answers } = placesOf(recording);
  const end = numbersOf(recording, 'add').reduce(
    (latest, number) => Math.max(latest, at(answers, number), at(calls, number)),
    -1,
  );
  const last = new Map<number, number>();
  for (const number of numbersOf(recording, 'read', wasAnswered)) {
    if (at(calls, number) > end) last.set(at(operations, number).process, number);
  }
  return [...last.values()];
}

/** Formats sums as `8 to 10, 13 to 15`. */
function rangesOf(sums: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const sum of sums) {
    const last = ranges.at(-1);
    if (last !== undefined && sum === last[1] + 1) last[1] = sum;
    else ranges.push([sum, sum]);
  }
  const shown = ranges.slice(0, 10).map(([from, to]) => (from === to ? String(from) : `${from} to ${to}`));
  return `${shown.join(', ')}${ranges.length > 10 ? ', ...' : ''}`;
}
