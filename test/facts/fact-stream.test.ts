import { expect, test } from 'vitest';
import { FactStream, type NamedListener } from '../../src/facts/fact-stream.ts';
import type { Facts } from '../../src/facts/facts.ts';

class Counter {
  readonly name: string;
  heals = 0;
  constructor(name = 'counter') {
    this.name = name;
  }
  onHeal() {
    this.heals++;
  }
}

function streamOf(listeners: readonly NamedListener[]) {
  const thrown: string[] = [];
  const stream = new FactStream(listeners, (name, error) => thrown.push(`${name}: ${String(error)}`));
  return { facts: stream.facts, stream, thrown };
}

test('plain objects and instances of classes get a fact in the order in which they were added', () => {
  const counter = new Counter();
  const seen: string[] = [];
  const look = (name: string) => ({ name, onHeal: () => seen.push(`${name} ${counter.heals}`) });
  const { facts, stream } = streamOf([look('before'), counter]);
  stream.add('after', look('after'));
  stream.add('last', look('last'));
  facts.onHeal();
  expect(seen).toEqual(['before 0', 'after 1', 'last 1']);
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

test('an added listener keeps a name of its own', () => {
  const seen: string[] = [];
  const { facts, stream } = streamOf([]);
  const listener = {
    name: 'mine',
    onHeal() {
      seen.push(this.name);
    },
  };
  stream.add('owner', listener);
  facts.onHeal();
  expect(seen).toEqual(['mine']);
});

test('an added instance hears facts through its own and its inherited methods, which change the instance', () => {
  class Derived extends Counter {
    #refused = 0;
    get refused() {
      return this.#refused;
    }
    onRefusedToRun(id: number) {
      this.#refused += id;
    }
  }
  const listener = new Derived();
  const { facts, stream, thrown } = streamOf([]);
  stream.add('instance', listener);
  facts.onHeal();
  facts.onRefusedToRun(3);
  expect([listener.heals, listener.refused, thrown]).toEqual([1, 3, []]);
});

test.each([undefined, null, false])('a member that is %s is not called', (onHeal) => {
  const { facts, stream, thrown } = streamOf([]);
  stream.add('empty', { onHeal } as unknown as Partial<Facts>);
  facts.onHeal();
  expect(thrown).toEqual([]);
});

test('an error is reported with the owner of its listener, even if two owners have added the same one', () => {
  const { facts, stream, thrown } = streamOf([new Counter()]);
  const broken = {
    onHeal() {
      throw new Error('broken');
    },
  };
  stream.add('one', broken);
  stream.add('other', broken);
  facts.onHeal();
  expect(thrown).toEqual(['one: Error: broken', 'other: Error: broken']);
});

test('the listeners of a removed owner get no later fact', () => {
  const [removed, kept] = [new Counter('removed'), new Counter('kept')];
  const { facts, stream } = streamOf([removed, kept]);
  stream.add('removed', { onHeal: () => removed.onHeal() });
  facts.onHeal();
  stream.remove('removed');
  facts.onHeal();
  expect([removed.heals, kept.heals]).toEqual([2, 2]);
});
