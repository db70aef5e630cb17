// Libraries that speak the binary interface, without any foreign code: the channel answers itself.
import { expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { findProfile } from '../../../../src/run/plans/profile.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { run } from '../../../../src/run/run.ts';
import type { Channel } from '../../../../src/runtimes/binary-interface/channel.ts';
import { EFFECT, EVENT, RECORD } from '../../../../src/runtimes/binary-interface/codes.ts';
import { VERSION } from '../../../../src/runtimes/binary-interface/table.ts';
import { RequestWriter } from '../../../../src/runtimes/binary-interface/wire.ts';
import { foreignLibrary } from '../../../../src/systems/library/binary/foreign-library.ts';

/**
 * A library whose nodes only count their starts, as a value on their disks. `requests` gets the event `start` of each
 * node.
 */
function counting(requests: Uint8Array[], describeMore: (answer: RequestWriter) => void = () => {}): Channel {
  return {
    life: 1,
    call(request, length) {
      const answer = new RequestWriter();
      const [event = EVENT.describe] = request;
      switch (event) {
        case EVENT.describe:
          answer.u32(VERSION);
          answer.ascii('counting');
          answer.u32(0);
          for (const byte of [0, 0, 1]) answer.u8(byte);
          describeMore(answer);
          break;
        case EVENT.stop:
          break;
        default:
          for (const _ of ['term', 'commit']) answer.u64(0);
          answer.bytes.fill(0, 0, 25);
          answer.length = 25;
          if (event !== EVENT.start) break;
          requests.push(request.slice(0, length));
          answer.u8(RECORD.value);
          answer.text('starts');
          answer.text(`\u{1f40c} ${requests.length}`);
          answer.u8(EFFECT.write);
          answer.u32(0);
      }
      return { bytes: answer.bytes, length: answer.length };
    },
  };
}

test('a node gets its values at the end of the event `start`', () => {
  const requests: Uint8Array[] = [];
  const system = foreignLibrary(counting(requests));
  const crashes = present(findProfile(system, 'crashes'), 'crashes');
  for (let seed = 0; seed < 5; seed++) run(drawCase(system, crashes, seed, 'end', {}), system);
  const ends = requests.map((request) => {
    const expected = new RequestWriter();
    expected.u32(1);
    expected.text('starts');
    return Buffer.from(request).includes(Buffer.from(expected.bytes.subarray(0, expected.length)));
  });
  expect(ends[0]).toBe(false);
  expect(ends).toContain(true);
});

test('a description may end where earlier adapters end it', () => {
  const timeoutOf = (channel: Channel): unknown => {
    const system = foreignLibrary(channel);
    const { settings } = drawCase(system, present(findProfile(system, 'calm'), 'calm'), 0, 'end', {}).plan;
    return (settings as { readonly electionTimeoutMinUs: unknown }).electionTimeoutMinUs;
  };
  expect(timeoutOf(counting([]))).toBeLessThan(1_000_000);
  expect(
    timeoutOf(
      counting([], (answer) => {
        answer.u64(5_000_000);
        answer.u32(0);
      }),
    ),
  ).toBe(5_000_000);
});
