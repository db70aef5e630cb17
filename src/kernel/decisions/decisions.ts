/**
 * All named values of random decisions. The order is that of the examples in error messages.
 */
import type { Json } from '../plan-parts.ts';
import { nth } from '../words.ts';
import { clientFateValues } from './client-fate.ts';
import { damagedRecord } from './damaged-record.ts';
import type { NamedValue, NameParts } from './decision.ts';
import { fateValues } from './message-fate.ts';
import { missingRecord } from './missing-record.ts';
import { nextOperation } from './next-operation.ts';
import { nodeSeed } from './node-seed.ts';
import { pace } from './pace.ts';
import { survivingRecords } from './surviving-records.ts';
import { syncTime } from './sync-time.ts';
import { timeout } from './timeout.ts';
import { tornRecord } from './torn-record.ts';

export const namedValues: readonly NamedValue[] = [
  ...fateValues,
  syncTime,
  survivingRecords,
  missingRecord,
  tornRecord,
  damagedRecord,
  timeout,
  nodeSeed,
  pace,
  nextOperation,
  ...clientFateValues,
];

/** The name of each subject as a pattern, what its decisions call a kind, and an example. */
const SUBJECTS: {
  readonly [subject in NamedValue['subject']]: readonly [pattern: string, kind: string, example: string];
} = {
  'link': ['net/(?<from>\\d+)>(?<to>\\d+)', '(?<message>[^/]+)', 'net/1>2'],
  'disk': ['disk/(?<node>\\d+)', '', 'disk/1'],
  'timer': ['timer/(?<node>\\d+)', '(?<timer>.+)', 'timer/1'],
  'node': ['node/(?<node>\\d+)', '', 'node/1'],
  'client': ['client/(?<client>[1-9]\\d*)', '', 'client/1'],
  'client or probe': ['client/(?<client>0|[1-9]\\d*)', '', 'client/1'],
};

interface ReadName {
  readonly named: NamedValue;
  readonly parts: NameParts;
}

/** Finds out which of these values a name such as `disk/1/sync/3/time` belongs to. */
export function nameReader(values: readonly NamedValue[]): (name: string) => ReadName | null {
  const patterns = values.map((named) => {
    const [subject, kind] = SUBJECTS[named.subject];
    return { named, pattern: new RegExp(`^${subject}/${named.name('(?<ordinal>[1-9]\\d*)', kind)}$`) };
  });
  return (name) => {
    for (const { named, pattern } of patterns) {
      const parts = pattern.exec(name)?.groups;
      if (parts !== undefined) return { named, parts: { ...parts, nth: nth(Number(parts['ordinal'])) } };
    }
    return null;
  };
}

export const readName = nameReader(namedValues);

/** Examples of names, for a system with these kinds of messages and timers. */
export function exampleNames(messages: readonly string[], timers: readonly string[]): readonly string[] {
  return namedValues
    .filter(({ isNoExample }) => isNoExample !== true)
    .map((named) => {
      const kind = named.subject === 'timer' ? (timers[0] ?? 'timer') : (messages[0] ?? 'message');
      return `${SUBJECTS[named.subject][2]}/${named.name(1, kind)}`;
    });
}

/** Half a sentence, such as `the 3rd appendEntries from node 1 to node 2 is lost`. */
export function describeDecision(name: string, value: Json): string {
  const read = readName(name);
  return read?.named.describe?.(value, read.parts) ?? `${name} is ${JSON.stringify(value)}`;
}
