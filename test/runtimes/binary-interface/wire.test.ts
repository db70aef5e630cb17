import fc from 'fast-check';
import { expect, test } from 'vitest';
import { AnswerReader, RequestWriter, WireError } from '../../../src/runtimes/binary-interface/wire.ts';

const value = fc.oneof(
  fc.record({ type: fc.constant('u8' as const), value: fc.integer({ min: 0, max: 255 }) }),
  fc.record({ type: fc.constant('u32' as const), value: fc.integer({ min: 0, max: 0xffff_ffff }) }),
  fc.record({ type: fc.constant('u64' as const), value: fc.maxSafeNat() }),
  fc.record({ type: fc.constant('ascii' as const), value: fc.string({ unit: 'binary-ascii', maxLength: 6000 }) }),
  fc.record({ type: fc.constant('text' as const), value: fc.string({ unit: 'binary', maxLength: 2000 }) }),
  fc.record({ type: fc.constant('data' as const), value: fc.uint8Array() }),
);

type Value = typeof value extends fc.Arbitrary<infer T> ? T : never;

function write(writer: RequestWriter, values: readonly Value[]): void {
  for (const each of values) {
    if (each.type === 'ascii') writer.ascii(each.value);
    else if (each.type === 'text') writer.text(each.value);
    else if (each.type === 'data') writer.data(each.value);
    else writer[each.type](each.value);
  }
}

test('what is written is read again, also when memory has to grow and is used again', () => {
  const writer = new RequestWriter();
  const reader = new AnswerReader();
  fc.assert(
    fc.property(fc.array(value), (values) => {
      writer.begin(7, 42);
      write(writer, values);
      reader.begin(Buffer.from(writer.bytes), writer.length);
      expect([reader.u8(), reader.u32()]).toEqual([7, 42]);
      for (const each of values) expect(reader[each.type]()).toEqual(each.value);
      expect(reader.isAtEnd).toBe(true);
    }),
    { seed: 1 },
  );
});

test('an answer that is cut off anywhere is refused', () => {
  const writer = new RequestWriter();
  writer.begin(1, 2);
  write(writer, [
    { type: 'u64', value: 3 },
    { type: 'ascii', value: 'text' },
    { type: 'data', value: new Uint8Array([1, 2]) },
  ]);
  for (let length = 0; length < writer.length; length++) {
    const reader = new AnswerReader();
    reader.begin(Buffer.from(writer.bytes), length);
    expect(() => {
      reader.u8();
      reader.u32();
      reader.u64();
      reader.ascii();
      reader.data();
    }).toThrow(WireError);
  }
});

test('a length beyond the end and a number above 2^53 are refused', () => {
  const reader = new AnswerReader();
  reader.begin(Buffer.from([255, 255, 255, 255, 1]), 5);
  expect(() => reader.ascii()).toThrow(WireError);
  reader.begin(Buffer.alloc(8, 255), 8);
  expect(() => reader.u64()).toThrow('above 2^53');
});
