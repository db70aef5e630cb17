import { expect, test } from 'vitest';
import { operatorScript } from '../../../src/consensus/clients/operator.ts';
import type { Json } from '../../../src/kernel/plan-parts.ts';

/** How often it asks for this, if it never hears of it. */
function attempts(operation: Json, most = 100): number {
  const script = operatorScript([1, 2, 3], { voters: [1, 2, 3], does: [] });
  script.frame?.(operation);
  let count = 1;
  while (count < most && script.retriesUnknown?.(operation) !== false) count++;
  return count;
}

test('an operator that gets no answer gives up a transfer after a while, because the target may never return', () => {
  expect(attempts({ type: 'transferLeadership', to: 3 })).toBe(8);
});

test('it gives up nothing else, for it must know who belongs to the cluster', () => {
  expect(attempts({ type: 'removeNode', node: 3 })).toBe(100);
  expect(attempts({ type: 'changeVoters', voters: [1, 2] })).toBe(100);
});

test('each handover is given as many attempts', () => {
  const script = operatorScript([1, 2, 3], { voters: [1, 2, 3], does: [] });
  for (let round = 0; round < 3; round++) {
    script.frame?.({ type: 'transferLeadership', to: 3 });
    const again = Array.from({ length: 8 }, () => script.retriesUnknown?.(null));
    expect(again.indexOf(false)).toBe(7);
  }
});

test('after the heal, an operator transfers the leadership twice, or writes once if leaders append no no-op', () => {
  const mix = { voters: [1, 2, 3], does: ['transfer'] } as const;
  const closing = (hasNoOp: boolean): readonly unknown[] => {
    const script = operatorScript([1, 2, 3], mix, hasNoOp);
    return [1, 2, 3].map(() => script.closing?.());
  };
  expect(closing(true)).toMatchObject([{ type: 'transferLeadership' }, { type: 'transferLeadership' }, null]);
  expect(closing(false)).toMatchObject([{ type: 'put' }, null, null]);
});
