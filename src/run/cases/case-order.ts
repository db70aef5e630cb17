/**
 * Restores the order of members in a case. Other programs, such as `jq -S`, may have changed it. The digest
 * of a run depends on this order, because it covers each fault as JSON. `formatCase` writes `formatVersion`
 * first, so a case that begins with another member was rewritten.
 */
import { memberAt } from '../../system-interface/parse.ts';
import type { Parsed, System } from '../../system-interface/system.ts';
import { drawPlan } from '../plans/swarm.ts';
import type { Case } from './case-type.ts';

export function isRewritten(testCase: Case): boolean {
  return Object.keys(testCase)[0] !== 'formatVersion';
}

/**
 * Returns the same case with the members of each object in the order in which this program and the system
 * write them.
 */
export function inWrittenOrder(testCase: Case, system: System): unknown {
  const { plan, choices } = testCase;
  const orders = new MemberOrders();
  for (const example of examplePlans(plan.seed, system)) orders.learn(example);
  const learnParsed = (parsed: Parsed<unknown> | undefined): void => {
    if (parsed?.ok === true) orders.learn(parsed.value);
  };
  for (const fault of plan.faults) if (fault.type === 'request') learnParsed(system.parseCommand(fault.command));
  const overrides = Object.entries(choices.overrides).map(([decision, value]) => {
    if (typeof value === 'object' && value !== null) {
      learnParsed(system.parseOperation?.(value, 'client'));
      learnParsed(system.parseOperation?.(value, 'operator'));
      learnParsed(system.parseCommand(value));
    }
    return [decision, orders.restored(value)] as const;
  });
  const { formatVersion, programVersion, ...others } = testCase;
  return {
    formatVersion,
    programVersion,
    ...others,
    plan: orders.restored(plan),
    choices: { ...choices, overrides: Object.fromEntries(overrides) },
  };
}

/**
 * Draws plans of all profiles, from the seed of the case and some others. Their faults have the order in
 * which the system creates them.
 */
function examplePlans(seed: string, system: System): readonly unknown[] {
  const own = Number(seed);
  const seeds = [...(Number.isSafeInteger(own) && own >= 0 ? [own] : []), 0, 1, 2, 3, 4];
  try {
    return system.profiles.flatMap((profile) => seeds.map((each) => drawPlan(system, profile, each, {})));
  } catch {
    // A user's own system may be unable to draw plans. The case can be run anyway.
    return [];
  }
}

/**
 * The order of members in commands, and in faults that no system draws: the type first, and the times last.
 */
const USUAL_ORDER: readonly string[] = [
  'at',
  'when',
  'type',
  'point',
  'node',
  'nth',
  'side',
  'from',
  'to',
  'groups',
  'mates',
  'message',
  'timer',
  'command',
  'client',
  'operation',
  'extraUs',
  'ppm',
  'byUs',
  'afterUs',
  'forUs',
  'downUs',
];

/**
 * Remembers the order of members for each kind of object. Objects with the same `type` and the same member
 * names are of the same kind.
 */
class MemberOrders {
  private readonly known = new Map<string, readonly string[]>();

  /** Only the first example of a kind counts. */
  learn(value: unknown): void {
    if (typeof value !== 'object' || value === null) return;
    if (!Array.isArray(value)) {
      const kind = kindOf(value);
      if (!this.known.has(kind)) this.known.set(kind, Object.keys(value));
    }
    for (const member of Object.values(value)) this.learn(member);
  }

  restored(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((element) => this.restored(element));
    const names = this.known.get(kindOf(value)) ?? inUsualOrder(Object.keys(value));
    return Object.fromEntries(names.map((name) => [name, this.restored(memberAt(value, [name]))]));
  }
}

function kindOf(value: object): string {
  const type = memberAt(value, ['type']);
  return JSON.stringify([typeof type === 'string' ? type : null, ...Object.keys(value).sort()]);
}

function inUsualOrder(names: readonly string[]): readonly string[] {
  const usual = USUAL_ORDER.filter((name) => names.includes(name));
  return [...usual, ...names.filter((name) => !USUAL_ORDER.includes(name))];
}
