/** Names a cycle of dependencies, and explains each of its steps. */
import { at } from '../../base/assert.ts';
import type { Dependency, DependencyType } from './edges.ts';
import { listText, tokenText } from './transaction.ts';
import { type Facts, INITIAL, type Naming } from './transaction-facts.ts';

/** A dependency: transaction `from` must come before transaction `to`. */
export interface CycleStep extends Pick<Dependency, 'from' | 'to' | 'type'> {
  /** What the two transactions did, as a sentence without a full stop. */
  readonly reason: (name: Naming) => string;
  /** A third transaction that the reason mentions. */
  readonly witness: number | null;
}

/** Returns the name that Elle uses for such a cycle. */
export function cycleName(steps: readonly Dependency[]): string {
  const types = steps.map(({ type }) => type);
  if (steps.some(({ witness }) => witness !== -1)) return 'causal-cycle';
  const suffix = types.includes('realtime') ? '-realtime' : types.includes('process') ? '-process' : '';
  return `${baseName(types, steps)}${suffix}`;
}

function baseName(types: readonly DependencyType[], steps: readonly Dependency[]): string {
  const reads = types.filter((type) => type === 'rw').length;
  if (reads === 0) return types.includes('wr') ? 'G1c' : 'G0';
  if (reads === 1) return isLostUpdate(steps) ? 'lost-update' : 'G-single';
  const isAdjacent = types.some((type, place) => type === 'rw' && types[(place + 1) % types.length] === 'rw');
  return isAdjacent ? 'G2-item' : 'G-nonadjacent';
}

/** Whether two transactions read the same version of a key and both wrote the key. */
function isLostUpdate(steps: readonly Dependency[]): boolean {
  const [one, other] = steps;
  return (
    steps.length === 2 &&
    one !== undefined &&
    one.key === other?.key &&
    one.key !== -1 &&
    steps.some(({ type }) => type === 'ww')
  );
}

const MEANINGS: ReadonlyMap<string, string> = new Map([
  ['G0', 'transactions overwrote each other in different orders on different keys'],
  ['G1c', 'each transaction depends on what another one wrote, in a circle'],
  ['G-single', 'a transaction saw the state both before and after another one'],
  ['lost-update', 'a transaction overwrote a value that it had not seen'],
  ['G-nonadjacent', 'transactions saw the same writes in different orders'],
  ['causal-cycle', 'no order of the writes agrees with what each transaction had seen before'],
  ['G2-item', 'each transaction missed what the next one wrote, in a circle'],
]);

export function cycleMeaning(name: string): string {
  const [, base = name, order] = /^(.*?)(?:-(realtime|process))?$/.exec(name) ?? [];
  const behind =
    order === undefined
      ? ''
      : order === 'realtime'
        ? '; the order of real time forbids it'
        : '; the order within a process forbids it';
  return `${MEANINGS.get(base) ?? base}${behind}`;
}

export function explainedCycle(steps: readonly Dependency[], facts: Facts): readonly CycleStep[] {
  return steps.map((step) => ({
    from: step.from,
    to: step.to,
    type: step.type,
    reason: (name) => reasonOf(step, facts, name),
    witness: step.witness === -1 ? null : step.witness,
  }));
}

function reasonOf(
  { type, key, before, after, from, to, witness }: Dependency,
  { history, keys }: Facts,
  naming: Naming,
): string {
  const [one, other] = [naming(from), naming(to)];
  if (type === 'realtime') return `${one} was answered before ${other} was called`;
  if (type === 'process') return `process ${at(history.transactions, from).process} called ${one} before ${other}`;
  const { key: token, values } = at(keys, key);
  const name = tokenText(token);
  const valueOf = (version: number): string => tokenText(at(values, version));
  const isList = history.type === 'lists';
  if (witness !== -1) {
    return (
      `${naming(witness)} had seen that ${one} wrote ${valueOf(before)} to ${name}, ` +
      `and read ${valueOf(after)} of ${other}`
    );
  }
  switch (type) {
    case 'wr':
      return `${other} read ${valueOf(before)} from ${name}, which ${one} ${isList ? 'appended' : 'wrote'}`;
    case 'ww':
      return isList
        ? `${other} appended ${valueOf(after)} to ${name} behind ${valueOf(before)} of ${one}`
        : `${other} wrote ${valueOf(after)} to ${name} over ${valueOf(before)} of ${one}`;
    case 'rw': {
      if (isList) {
        return (
          `${one} read ${listText(values.slice(0, before + 1))} from ${name}, ` +
          `without ${valueOf(after)}, which ${other} appended`
        );
      }
      const seen = before === INITIAL ? tokenText(history.initialOf(token)) : valueOf(before);
      return `${one} read ${seen} from ${name}, which ${other} overwrote with ${valueOf(after)}`;
    }
  }
}
