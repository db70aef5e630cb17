import { describe, expect, test } from 'vitest';
import { Rotation } from '../../src/kernel/rotation.ts';

const nodes = [1, 2, 3];

/** The nodes that a client asks if each attempt ends like this. */
function asked(rotation: Rotation, ...ends: readonly ((rotation: Rotation) => unknown)[]): readonly number[] {
  return [
    rotation.node,
    ...ends.map((end) => {
      end(rotation);
      return rotation.node;
    }),
  ];
}

const next = (rotation: Rotation): void => rotation.next();
const wait = (rotation: Rotation): void => rotation.wait();
const stay = (rotation: Rotation): void => rotation.stay();
const to =
  (node?: number) =>
  (rotation: Rotation): boolean =>
    rotation.redirect(node);

describe('a client asks', () => {
  test('the nodes in turn until one can help, and then that one again', () => {
    expect(asked(new Rotation(nodes, new Set(), 1), next, next, stay, next)).toEqual([2, 3, 1, 1, 2]);
  });

  test('the next node whose turn it is after a redirect led nowhere', () => {
    expect(asked(new Rotation(nodes, new Set(), 0), to(3), next)).toEqual([1, 3, 2]);
  });

  test('every node sooner or later, even if two of them keep naming each other', () => {
    const rotation = new Rotation(nodes, new Set(), 0);
    const seen = new Set<number>();
    for (let i = 0; i < 12; i++) {
      seen.add(rotation.node);
      rotation.redirect(rotation.node === 1 ? 2 : 1);
    }
    expect(nodes.every((node) => seen.has(node))).toBe(true);
  });

  test('the next node if it was sent to nobody, to a stranger, or to a node that is gone', () => {
    for (const end of [to(), to(9), to(3)]) {
      const rotation = new Rotation(nodes, new Set([3]), 0);
      expect(end(rotation)).toBe(false);
      expect(rotation.node).toBe(2);
    }
  });

  test('a silent node as often as its patience allows', () => {
    expect(asked(new Rotation(nodes, new Set(), 0, 3), wait, wait, wait, wait)).toEqual([1, 1, 1, 2, 2]);
  });

  test('no node that was switched off for good, unless there is no other', () => {
    const gone = new Set<number>();
    const rotation = new Rotation(nodes, gone, 0);
    gone.add(1).add(2);
    expect(asked(rotation, next, next)).toEqual([3, 3, 3]);
    gone.add(3);
    expect(nodes).toContain(rotation.node);
  });
});
