// EDN as values: what JavaScript holds exactly is a value, all else its text.

import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { type Data, dataText, scalarOf } from '../../../src/history/formats/data.ts';
import { EdnReader } from '../../../src/history/formats/edn-reader.ts';

function formsOf(text: string): { readonly forms: readonly Data[]; readonly reader: EdnReader } {
  const reader = new EdnReader(text);
  const forms: Data[] = [];
  while (reader.peek() !== 0) forms.push(reader.read());
  return { forms, reader };
}

describe('EDN', () => {
  test.each([
    ['nil true false', [null, true, false]],
    ['0 -3 +4 12N -0 9007199254740991', [0, -3, 4, 12, 0, 9007199254740991]],
    ['1.5 -2.5e3 1.25M', [1.5, -2500, 1.25]],
    [
      '9007199254740993 -12345678901234567890N 1/2 0x1f 017',
      ['9007199254740993', '-12345678901234567890', '1/2', '0x1f', '017'],
    ],
    ['"a\\"b\\\\" "\\t\\n\\u00e9" "" "[; no comment"', ['a"b\\', '\t\né', '', '[; no comment']],
    [':a :b/c d e.f/g', [':a', ':b/c', 'd', 'e.f/g']],
    [':a :b :a :b :ab :a', [':a', ':b', ':a', ':b', ':ab', ':a']],
    ['\\a \\newline \\[ \\" \\u0041', ['\\a', '\\newline', '\\[', '\\"', '\\u0041']],
    ['"\\\\" "x\\\\" ["\\\\\\"" "\\\\\\\\"] \\\\', ['\\', 'x\\', '["\\\\\\"" "\\\\\\\\"]', '\\\\']],
    ['[1 [2 (3 #{4})]] #{b a} {:b 1, :a [2]}', ['[1 [2 [3 #{4}]]]', '#{a b}', '{:a [2], :b 1}']],
    ['#inst "2020" #a.b{:x 1} #a/b [1] #"a+\\d" ##NaN', ['#inst "2020"', '{:x 1}', '#a/b [1]', '#"a+\\d"', '##NaN']],
    ['(def x 1) ; a comment ]\n #_ [1 2] 3 #_ #_ 4 5 6', ['[def x 1]', 3, 6]],
    ['', []],
  ])('%s', (text, values) => {
    const { forms, reader } = formsOf(text);
    expect(reader.problem).toBeNull();
    expect(forms.map(scalarOf)).toEqual(values);
  });

  const json = fc.letrec((tie) => ({
    value: fc.oneof(
      { depthSize: 'small' },
      fc.string({ unit: 'grapheme' }),
      fc.string({ unit: fc.constantFrom('\\', '"', ';', '#', '[', ' ', 'x', '\n') }),
      fc.maxSafeInteger(),
      fc.boolean(),
      fc.constant(null),
      tie('vector'),
    ),
    vector: fc.array(tie('value'), { maxLength: 4 }),
  })).value;

  property.prop([json])('the text of a value reads as that value again', (value) => {
    const text = ednOf(value);
    const { forms, reader } = formsOf(text);
    expect(reader.problem).toBeNull();
    expect(forms.map(dataText)).toEqual([text]);
  });

  property.prop([fc.oneof(fc.string(), fc.string({ unit: fc.constantFrom(...'[](){}#"\\;: a1_,\n'.split('')) }))])(
    'no text throws or goes on for ever, and what is wrong is somewhere in it',
    (text) => {
      const { problem } = formsOf(text).reader;
      expect(problem === null || (problem.at >= 0 && problem.at <= text.length)).toBe(true);
    },
  );
});

function ednOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(ednOf).join(' ')}]`;
  return value === null ? 'nil' : JSON.stringify(value === 0 ? 0 : value);
}
