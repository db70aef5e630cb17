// A program with the constructs that scripts/small-bytecode.mjs rewrites, and with similar ones that it must leave alone.

import { assert, at } from '../../src/base/assert.ts';

const programs = [
  function growsAndShrinks() {
    const seen = [1, 2, 3];
    for (const each of seen) if (each === 1) seen.push(4, 5); else if (each === 4) seen.pop();
    return seen;
  },
  function closuresKeepTheirElement() {
    const later: (() => number)[] = [];
    for (const { length } of ['a', 'bb']) later.push(() => length);
    return later.map((get) => get());
  },
  function nestedWithLabel() {
    const pairs: string[] = [];
    outer: for (const one of [1, 2]) {
      for (const other of [1, 2]) {
        if (other > one) continue outer;
        pairs.push(`${one}${other}`);
      }
    }
    return pairs;
  },
  function arrayIsEvaluatedOnce() {
    let calls = 0;
    let sum = 0;
    for (const each of [++calls, 10]) sum += each;
    return [calls, sum];
  },
  function notAnArray() {
    const seen: (number | string)[] = [];
    for (const either of [new Set([1]), [2], '😀']) for (const each of either) seen.push(each);
    return seen;
  },
  function variableOfABlock() {
    const name = 'outer';
    const later: (() => string)[] = [];
    while (later.length < 2) {
      const name = `inner ${later.length}`;
      later.push(() => name);
    }
    return [name, ...later.map((get) => get())];
  },
  function assertionBeforeElse() {
    const sign = (value: number) => {
      if (value > 0) assert(value < 5, 'too large', value);
      else return 'not positive';
      return 'positive';
    };
    return [sign(0), sign(1)];
  },
  function failedAssertion() {
    assert([1].length > 1, 'too short', [1], 2);
    return 'passed';
  },
  function elementsThatAreFalsy() {
    return [0, 1, 2].map((index) => at([0, null, ''], index));
  },
  function indexWithEffect() {
    let index = 0;
    return [at([null, 1], index++), index];
  },
  function missingElement() {
    return at([1], 1);
  },
  function otherFunctionOfTheSameName() {
    const at = (list: readonly number[], index: number) => list.length + index;
    return at([7], 0);
  },
];

for (const program of programs) {
  try {
    console.log(program.name, JSON.stringify(program()));
  } catch (error) {
    console.log(program.name, String(error));
  }
}
