// A program with the constructs that scripts/small-bytecode.mjs rewrites, and with similar ones that it must leave
// alone.

import { assert } from '../../src/base/assert.ts';

const programs = [
  function growsAndShrinks() {
    const seen = [1, 2, 3];
    for (const each of seen)
      if (each === 1) seen.push(4, 5);
      else if (each === 4) seen.pop();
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
  function variableGetsAnotherArray() {
    let list = [1, 2];
    for (const each of list) list = [...list, each];
    return list;
  },
  function notAnArray() {
    const seen: (number | string)[] = [];
    for (const either of [new Set([1]), [2], '😀']) for (const each of either) seen.push(each);
    return seen;
  },
  function resultOfAUsersFunction() {
    const claimsArray = (): readonly number[] => new Set([1, 2]) as unknown as number[];
    const seen: number[] = [];
    for (const each of claimsArray()) seen.push(each);
    return seen;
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
  function valueWithEffect() {
    const list = [1, 2];
    assert(list.length > 0, 'empty', list.pop());
    return list;
  },
  function otherFunctionOfTheSameName() {
    const seen: boolean[] = [];
    const assert = (condition: boolean, _message: string) => {
      seen.push(condition);
    };
    assert(seen.length === 0, 'not empty');
    return seen;
  },
];

for (const program of programs) {
  try {
    console.log(program.name, JSON.stringify(program()));
  } catch (error) {
    console.log(program.name, String(error));
  }
}
