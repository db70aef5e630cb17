/**
 * Measures the size of a case: the number of faults, requests and decisions that differ from an idle,
 * fault-free run.
 */
import type { Case } from '../../run/cases/case-type.ts';

export interface CaseSize {
  /** The number of faults, including timers that are made to fire. */
  readonly faults: number;
  /** The number of requests that the case lists explicitly. Requests that are drawn do not count. */
  readonly operations: number;
  /**
   * The number of decisions of networks, disks and timers that the case lists explicitly. Decisions that are
   * drawn do not count.
   */
  readonly decisions: number;
  readonly nodes: number;
  readonly clients: number;
}

export function sizeOf({ plan, choices }: Case): CaseSize {
  const { faults, nodes, workload } = plan;
  const played = new Set(faults.map((fault) => (fault.type === 'request' ? fault.client : undefined)));
  played.delete(undefined);
  const operations = faults.filter(({ type }) => type === 'request').length;
  return {
    faults: faults.length - operations,
    operations,
    decisions: Object.keys(choices.overrides).length,
    nodes: nodes.length,
    clients: workload.clients + played.size,
  };
}

/**
 * Returns the total number of faults, operations and decisions. Returns Infinity if some are still drawn from
 * the seed.
 */
export function beyondCalm(testCase: Case): number {
  const { faults, operations, decisions } = sizeOf(testCase);
  return isWrittenOut(testCase) ? faults + operations + decisions : Infinity;
}

/** Whether `one` is smaller than `other`, if both show the same violation. */
export function isSmaller(one: Case, other: Case): boolean {
  const [mine, yours] = [rank(one), rank(other)];
  for (const [i, mark] of mine.entries()) {
    const difference = mark - (yours[i] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

/**
 * Returns numbers in order of importance. The first number that differs between two cases decides, and the
 * lower one is smaller.
 */
function rank(testCase: Case): readonly number[] {
  const { faults, operations, decisions, nodes, clients } = sizeOf(testCase);
  const isOut = isWrittenOut(testCase);
  const { choices, plan } = testCase;
  return [
    isOut ? 0 : 1,
    isOut ? faults + operations + decisions : 0,
    decisions,
    nodes,
    isOut ? 0 : faults,
    clients,
    choices.fallback === 'calm' ? 0 : 1,
    plan.phases.chaosUs,
  ];
}

function isWrittenOut({ choices, plan }: Case): boolean {
  return choices.fallback !== 'seeded' && plan.workload.clients === 0 && plan.workload.operator === undefined;
}
