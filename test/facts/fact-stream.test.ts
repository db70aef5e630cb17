import { expect, test } from 'vitest';
import { FactStream, type Member } from '../../src/facts/fact-stream.ts';
import { Facts } from '../../src/facts/facts.ts';

class Counter {
  heals = 0;
  onHeal() { this.heals++; }
}

function streamOf(members: readonly Member[]) {
  const facts = new Facts();
  const thrown: string[] = [];
  const stream = new FactStream(facts, members, (owner, error) => thrown.push(`${owner}: ${String(error)}`));
  return { facts, stream, thrown };
}

test('listeners can be plain objects or instances of classes, and get a fact in the order in which they were added', () => {
  const counter = new Counter();
  const seen: number[] = [];
  const look = { onHeal: () => seen.push(counter.heals) };
  const { facts, stream } = streamOf([['before', look], ['counter', counter]]);
  stream.add('after', look);
  facts.onHeal();
  expect(seen).toEqual([0, 1]);
});

test('an added listener keeps the functions that it had then', () => {
  let heals = 0;
  const listener: Partial<Facts> = { onHeal: () => heals++ };
  const { facts, stream, thrown } = streamOf([]);
  stream.add('changed', listener);
  delete listener.onHeal;
  facts.onHeal();
  expect([heals, thrown]).toEqual([1, []]);
});

test.each([undefined, null])('a member that is %s is not called', (onHeal) => {
  const { facts, stream, thrown } = streamOf([]);
  stream.add('empty', { onHeal } as unknown as Partial<Facts>);
  facts.onHeal();
  expect(thrown).toEqual([]);
});

test('an error is reported with the owner of the listener that threw it, even if two owners have added the same one', () => {
  const { facts, stream, thrown } = streamOf([['counter', new Counter()]]);
  const broken = { onHeal() { throw new Error('broken'); } };
  stream.add('one', broken);
  stream.add('other', broken);
  facts.onHeal();
  expect(thrown).toEqual(['one: Error: broken', 'other: Error: broken']);
});

test('all listeners of a removed owner still get the current fact, but no later one', () => {
  const [one, other, kept] = [new Counter(), new Counter(), new Counter()];
  const { facts, stream } = streamOf([['remover', { onHeal: () => stream.remove('two') }], ['two', one], ['two', other], ['kept', kept]]);
  facts.onHeal();
  facts.onHeal();
  expect([one.heals, other.heals, kept.heals]).toEqual([1, 1, 2]);
});
