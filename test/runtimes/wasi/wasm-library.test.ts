import { expect, test } from 'vitest';
import { LibraryFailure } from '../../../src/runtimes/binary-interface/channel.ts';
import { EVENT } from '../../../src/runtimes/binary-interface/codes.ts';
import { AnswerReader, RequestWriter } from '../../../src/runtimes/binary-interface/wire.ts';
import { compiled, WasmLibrary } from '../../../src/runtimes/wasi/wasm-library.ts';
import {
  add,
  call,
  DROP,
  i32,
  i64,
  load,
  type ModuleOptions,
  STATUS,
  store,
  TEXT,
  UNREACHABLE,
  wasmModule,
} from '../../support/wasm-module.ts';

const library = (options: ModuleOptions) => new WasmLibrary(compiled(wasmModule(options)));

/** Sends an event to a node, and returns the term that it answers. */
function send(to: WasmLibrary, event: number, node: number, { nowUs = 0, seed = 0, body = 0 } = {}): number {
  const request = new RequestWriter();
  request.begin(event, node);
  if (event !== EVENT.stop) request.u64(nowUs);
  if (event === EVENT.start) {
    request.u32(node);
    request.u8(0);
    request.u32(seed);
  }
  if (event === EVENT.receive) request.data(new Uint8Array(body));
  const { bytes, length } = to.call(request.bytes, request.length);
  const answer = new AnswerReader();
  answer.begin(bytes, length);
  return event === EVENT.stop ? 0 : answer.u64();
}

test('nodes that run together share a memory, and the next run gets a new one', () => {
  const counting = library({ onTick: store(STATUS, add(load(STATUS), i32(1))) });
  for (const [one, other] of [
    [1, 2],
    [2, 1],
  ] as const) {
    for (const node of [one, other]) expect(send(counting, EVENT.start, node)).toBe(0);
    expect([one, other, one].map((node) => send(counting, EVENT.tick, node))).toEqual([1, 2, 3]);
    for (const node of [one, other]) send(counting, EVENT.stop, node);
  }
});

test('a module sees the same numbers of nodes in each run', () => {
  const numbered = library({ onTick: store(STATUS, load(1025)) });
  send(numbered, EVENT.start, 7);
  expect(send(numbered, EVENT.tick, 7)).toBe(1);
});

test('a long message fits into the memory of the module', () => {
  const waiting = library({});
  send(waiting, EVENT.start, 1);
  expect(send(waiting, EVENT.receive, 1, { body: 20_000 })).toBe(0);
});

test('the clock of WASI is that of the node', () => {
  const clock = library({
    imports: [['wasi_snapshot_preview1', 'clock_time_get', 'clock']],
    onTick: [...i32(0), ...i64(0), ...i32(STATUS), ...call(0), ...DROP],
  });
  send(clock, EVENT.start, 1);
  expect(send(clock, EVENT.tick, 1, { nowUs: 1_500_000 })).toBe(1_500_000_000);
});

test('the random numbers of WASI depend only on the seed', () => {
  const random = library({
    imports: [['wasi_snapshot_preview1', 'random_get', 'pair']],
    onTick: [...i32(STATUS), ...i32(4), ...call(0), ...DROP],
  });
  const [one, other, again] = [1, 2, 1].map((seed) => {
    send(random, EVENT.start, 1, { seed });
    const drawn = send(random, EVENT.tick, 1);
    send(random, EVENT.stop, 1);
    return drawn;
  });
  expect(one).toBe(again);
  expect(one).not.toBe(other);
});

test('a module that stops reports what it has printed, and the next run gets a new instance', () => {
  const failing = library({
    imports: [['wasi_snapshot_preview1', 'fd_write', 'call']],
    onTick: [...i32(2), ...i32(TEXT), ...i32(1), ...i32(TEXT + 4), ...call(0), ...DROP, ...UNREACHABLE],
  });
  const { life } = failing;
  send(failing, EVENT.start, 1);
  expect(() => send(failing, EVENT.tick, 1)).toThrow(
    new LibraryFailure('its code stopped (unreachable): out of ideas'),
  );
  expect(failing.life).toBe(life + 1);
  expect(send(failing, EVENT.start, 1)).toBe(0);
});
