// What programs print: lines in any pieces, and JSON with integers of any size.
import { test as properties } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { exactJsonText, parseExactJson } from '../../../../src/systems/maelstrom/node/exact-json.ts';
import { LineReader } from '../../../../src/systems/maelstrom/node/line-reader.ts';
import { lineOf, readMessage } from '../../../../src/systems/maelstrom/node/protocol-message.ts';

const SEED = 20261224;
fc.configureGlobal({ seed: SEED });

describe('lines', () => {
  const line = fc.string({ unit: 'grapheme', maxLength: 20 }).map((text) => text.replaceAll('\n', ''));

  properties.prop([fc.array(line), fc.infiniteStream(fc.integer({ min: 1, max: 7 }))])(
    'are the same in whatever pieces they arrive',
    (lines, sizes) => {
      const bytes = new TextEncoder().encode(lines.map((each) => `${each}\n`).join(''));
      const reader = new LineReader();
      const read: string[] = [];
      for (let at = 0; at < bytes.length;) {
        const size = Number(sizes.next().value);
        read.push(...reader.read(bytes.subarray(at, at + size)));
        at += size;
      }
      expect(read).toEqual(lines);
      expect(reader.unfinished).toBe('');
    },
  );
});

describe('JSON keeps its values', () => {
  properties.prop([fc.jsonValue()])('of every kind', (value) => {
    const text = JSON.stringify(value);
    expect(exactJsonText(parseExactJson(text))).toBe(JSON.stringify(JSON.parse(text)));
  });

  properties.prop([fc.array(fc.bigInt({ min: -(2n ** 80n), max: 2n ** 80n }))])(
    'with integers of any size',
    (integers) => {
      const text = `[${integers.join(',')}]`;
      expect(exactJsonText(parseExactJson(text))).toBe(text);
    },
  );

  test('with digits in texts and fractions', () => {
    const text = '["12345678901234567890",0.01787246670573949,"\\"12345678901234567890",{"12345678901234567890":1}]';
    expect(exactJsonText(parseExactJson(text))).toBe(text);
  });
});

test('a message can be read from its line', () => {
  const body = { type: 'read', msg_id: 3, key: 'ä\n' };
  expect(readMessage(lineOf(1, 'n1', 'n2', body))).toEqual({ src: 'n1', dest: 'n2', body });
});
