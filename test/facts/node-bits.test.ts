import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { NodeBits } from '../../src/facts/node-bits.ts';
import { MAX_NODES } from '../../src/kernel/faults/fields.ts';

const plan = fc.uniqueArray(fc.integer({ min: 1, max: 4000 }), { minLength: MAX_NODES, maxLength: MAX_NODES });

test.prop([plan, fc.nat(MAX_NODES)])(
  'a set contains the nodes that were added to it, also in the largest plan',
  (nodes, count) => {
    const bits = new NodeBits();
    const setOf = (some: readonly number[]) => some.reduce((set, node) => bits.with(set, node), 0);
    const strangers = Array.from({ length: 100 }, (_, i) => 5000 + i);
    const all = setOf(nodes);
    const last = setOf(nodes.slice(count));
    expect([...strangers, ...nodes].filter((node) => bits.has(all, node))).toEqual(nodes);
    expect(bits.nodesIn(last)).toEqual(nodes.slice(count));
  },
);
