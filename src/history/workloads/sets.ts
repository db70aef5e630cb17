/**
 * Judges sets. Clients add elements and read all of them. `set` checks only the last read. `set-full` checks
 * each element in all reads.
 */
import { at } from '../../base/assert.ts';
import { dataText, itemsOf } from '../formats/data.ts';
import { historyProblem } from '../formats/history-problem.ts';
import type { Recording } from '../formats/recording.ts';
import {
  enumerated,
  enumeratedWith,
  type Finding,
  identity,
  IS,
  numbersOf,
  placesOf,
  WAS,
  wasAnswered,
  type Workload,
  type WorkloadVerdict,
} from './workload.ts';

const NEVER_READ = 'the set was never read';

export const set: Workload = { operations: ['add', 'read'], judge: judgeSet };
export const setFull: Workload = {
  operations: ['add', 'read'],
  judge: (recording, options) => judgeSetFull(recording, options.isLinearizable),
};

interface SetRead {
  readonly number: number;
  readonly elements: readonly string[];
}

function readsOf(recording: Recording): readonly SetRead[] | Extract<WorkloadVerdict, { type: 'refused' }> {
  const reads: SetRead[] = [];
  for (const number of numbersOf(recording, 'read', wasAnswered)) {
    const { returned, answer } = at(recording.operations, number);
    const items = returned === null ? [] : itemsOf(returned);
    if (items === null) {
      return {
        type: 'refused',
        problem: historyProblem(
          answer?.line ?? 0,
          'a read of a set must return a set or a list',
          returned === undefined ? null : dataText(returned),
        ),
      };
    }
    reads.push({ number, elements: items.map(identity) });
  }
  return reads;
}

function judgeSet(recording: Recording): WorkloadVerdict {
  const reads = readsOf(recording);
  if ('type' in reads) return reads;
  const { calls, answers } = placesOf(recording);
  const last = reads.toSorted((a, b) => at(answers, a.number) - at(answers, b.number)).at(-1);
  if (last === undefined) return { type: 'unknown', reason: NEVER_READ };
  const found = new Set(last.elements);
  const adds = numbersOf(recording, 'add');
  const attempted = new Set(adds.map((number) => identity(at(recording.operations, number).asked)));
  const isOlder = (number: number): boolean =>
    at(answers, number) !== -1 && at(answers, number) < at(calls, last.number);
  const lost = adds.filter((number) => isOlder(number) && !found.has(identity(at(recording.operations, number).asked)));
  const unexpected = [...found].filter((element) => !attempted.has(element));
  const findings: Finding[] = [];
  if (lost.length > 0) {
    const elements = lost.map((number) => identity(at(recording.operations, number).asked));
    findings.push({
      name: 'lost',
      text: `the last read lacks ${enumerated(elements, 'the acknowledged element', 'acknowledged elements')}`,
      operations: [...lost.slice(0, 5), last.number],
    });
  }
  if (unexpected.length > 0) {
    findings.push({
      name: 'unexpected',
      text: `the last read contains ${enumerated(unexpected, 'the element', 'elements')}, which nobody added`,
      operations: [last.number],
    });
  }
  return { type: 'judged', findings };
}

/**
 * What is known about one element. `known` is a position in the events, and the other members are indexes of
 * operations.
 */
interface Element {
  /** The first answer that confirmed the element, either to its add or to a read that contained it. */
  known: number;
  add: number | null;
  /** The last reads, by the time of their calls, that did and did not contain the element. */
  present: number | null;
  absent: number | null;
}

function judgeSetFull(recording: Recording, isLinearizable: boolean): WorkloadVerdict {
  const reads = readsOf(recording);
  if ('type' in reads) return reads;
  if (reads.length === 0) return { type: 'unknown', reason: NEVER_READ };
  const { calls, answers } = placesOf(recording);
  const elements = new Map<string, Element>();
  for (const number of numbersOf(recording, 'add')) {
    const place = at(answers, number);
    elements.set(identity(at(recording.operations, number).asked), {
      known: place === -1 ? Infinity : place,
      add: number,
      present: null,
      absent: null,
    });
  }
  const added = new Set(elements.keys());
  const findings: Finding[] = [];
  for (const { number, elements: items } of reads) {
    const present = new Set(items);
    const repeated =
      present.size === items.length ? undefined : items.find((item, place) => items.indexOf(item) !== place);
    if (repeated !== undefined && !findings.some(({ name }) => name === 'duplicate')) {
      findings.push({ name: 'duplicate', text: `a read contains ${repeated} more than once`, operations: [number] });
    }
    for (const item of present) {
      const element = elements.get(item) ?? { known: Infinity, add: null, present: null, absent: null };
      elements.set(item, element);
      element.known = Math.min(element.known, at(answers, number));
      element.present = number;
    }
    for (const [item, element] of elements) if (!present.has(item)) element.absent = number;
  }
  const unexpected = [...elements.keys()].filter((item) => !added.has(item));
  if (unexpected.length > 0) {
    const shown = new Set(unexpected.slice(0, 3).flatMap((item) => elements.get(item)?.present ?? []));
    findings.push({
      name: 'unexpected',
      text: `reads contain ${enumerated(unexpected, 'the element', 'elements')}, which nobody added`,
      operations: [...shown],
    });
  }
  const missing = [...elements].filter(([, { known, absent }]) => absent !== null && known < at(calls, absent));
  const isGone = ({ present, absent }: Element): boolean =>
    present === null || at(calls, present) < at(calls, absent ?? 0);
  const lost = missing.filter(([, element]) => isGone(element));
  const stale = missing.filter(([, element]) => !isGone(element));
  if (lost.length > 0) {
    findings.push(
      missingFinding('lost', lost, IS, 'missing from the last reads, after being acknowledged or read earlier'),
    );
  }
  if (isLinearizable && stale.length > 0) {
    findings.push(missingFinding('stale', stale, WAS, 'missing from a read, after being acknowledged or read earlier'));
  }
  return { type: 'judged', findings };
}

function missingFinding(
  name: string,
  missing: readonly (readonly [string, Element])[],
  verb: readonly [string, string],
  what: string,
): Finding {
  const operations = missing
    .slice(0, 3)
    .flatMap(([, { add, present, absent }]) => [add, present, absent])
    .filter((number) => number !== null);
  return {
    name,
    text: `${enumeratedWith(
      verb,
      missing.map(([item]) => item),
      'the element',
      'elements',
    )} ${what}`,
    operations: [...new Set(operations)],
  };
}
