import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { verdictOf } from '../../../../src/history/judge/judge.ts';
import type { Level } from '../../../../src/history/judge/judgement.ts';
import { type Answer, type Call, type Value, valueModel } from '../../../../src/history/judge/models.ts';
import type { Service } from '../../../../src/systems/maelstrom/services/service.ts';
import { SERVICE_NAMES, serviceNamed } from '../../../../src/systems/maelstrom/services/services.ts';
import type { JsonObject } from '../../../../src/systems/maelstrom/vocabulary.ts';

function service(name: string): Service {
  const found = serviceNamed(name);
  if (found === null) throw new Error(`no service ${name}`);
  return found;
}

/** Always chooses the first possibility. */
const first = (): number => 0;
/** Chooses the last one of 32 possibilities. */
const last = (): number => 31;
const kvNames = ['lin-kv', 'seq-kv', 'lww-kv'];

describe('the services', () => {
  test('have the names of Maelstrom', () => {
    expect(SERVICE_NAMES).toEqual(['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']);
    expect(serviceNamed('constructor')).toBeNull();
  });

  test.each(kvNames)('%s reads, writes, compares and sets any JSON', (name) => {
    const kv = service(name);
    const ask = (body: JsonObject): JsonObject => kv.handle('n1', body, first);
    const key = { b: [1, 'x'], a: null };
    const sameKey = { a: null, b: [1, 'x'] };
    expect(ask({ type: 'read', key })).toEqual({
      type: 'error',
      code: 20,
      text: 'key {"b":[1,"x"],"a":null} does not exist',
    });
    expect(ask({ type: 'cas', key, from: 1, to: 2 })).toMatchObject({ type: 'error', code: 20 });
    expect(ask({ type: 'write', key, value: { x: [1], y: 2 } })).toEqual({ type: 'write_ok' });
    expect(ask({ type: 'cas', key: sameKey, from: { y: 2, x: [1] }, to: null })).toEqual({ type: 'cas_ok' });
    expect(ask({ type: 'read', key: sameKey })).toEqual({ type: 'read_ok', value: null });
    expect(ask({ type: 'cas', key, from: 1, to: 2 })).toEqual({
      type: 'error',
      code: 22,
      text: 'expected 1, but had null',
    });
    expect(ask({ type: 'read', key: 1 })).toMatchObject({ code: 20 });
    expect(ask({ type: 'cas', key: 1, from: 7, to: 2, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(ask({ type: 'cas', key: 1, from: 7, to: 3, create_if_not_exists: true })).toMatchObject({ code: 22 });
    expect(ask({ type: 'read', key: '1' })).toMatchObject({ code: 20 });
    expect(ask({ type: 'read', key: 1 })).toEqual({ type: 'read_ok', value: 2 });
  });

  test.each(kvNames)('%s explains requests that it can not execute', (name) => {
    const ask = (body: JsonObject): JsonObject => service(name).handle('n1', body, first);
    expect(ask({ type: 'delete', key: 1 })).toEqual({
      type: 'error',
      code: 10,
      text: `${name} has no request delete, only read, write, cas`,
    });
    expect(ask({ type: 'read' })).toEqual({ type: 'error', code: 12, text: 'a read needs the member key' });
    expect(ask({ type: 'write', key: 1 })).toEqual({ type: 'error', code: 12, text: 'a write needs the member value' });
    expect(ask({ type: 'cas', key: 1, from: 2 })).toEqual({
      type: 'error',
      code: 12,
      text: 'a cas needs the member to',
    });
    expect(ask({ key: 1 })).toEqual({ type: 'error', code: 12, text: 'the body of a request needs a type' });
  });

  test('lin-tso counts its requests', () => {
    const oracle = service('lin-tso');
    expect(['n1', 'n2', 'n1'].map((client) => oracle.handle(client, { type: 'ts' }, first)['ts'])).toEqual([0, 1, 2]);
    expect(oracle.handle('n1', { type: 'read' }, first)).toEqual({
      type: 'error',
      code: 10,
      text: 'lin-tso has no request read, only ts',
    });
  });
});

interface Step {
  readonly client: number;
  readonly call: Call;
  /** What the service chooses. */
  readonly choices: readonly number[];
}

const value = fc.nat(3);
const key = fc.constantFrom('x', 'y');
const choice = fc.integer({ min: 0, max: 0xffff_ffff });
const step: fc.Arbitrary<Step> = fc.record({
  client: fc.nat(2),
  call: fc.oneof(
    fc.record({ type: fc.constant('read' as const), key }),
    fc.record({ type: fc.constant('write' as const), key, value }),
    fc.record({ type: fc.constant('cas' as const), key, expected: value, value }),
  ),
  choices: fc.array(choice, { minLength: 3, maxLength: 3 }),
});
const steps = fc.array(step, { minLength: 1, maxLength: 25 });

/** Each step starts after the one before it was answered. */
function verdict(kv: Service, all: readonly Step[], level: Level): string {
  const mention = { line: 0, time: null };
  const operations = all.map(({ client, call, choices }) => {
    const rest = [...choices];
    const answer = kv.handle(`n${client}`, bodyOf(call), () => rest.shift() ?? 0);
    return {
      process: client,
      input: call,
      output: answerOf(call, answer),
      isOpen: false,
      call: mention,
      answer: mention,
    };
  });
  const events = operations.flatMap((_, number) => [number, ~number]);
  return verdictOf({ operations, events }, valueModel('kv', null), level).verdict;
}

function bodyOf(call: Call): JsonObject {
  return call.type === 'cas' ? { type: 'cas', key: call.key, from: call.expected, to: call.value } : { ...call };
}

function answerOf(call: Call, answer: JsonObject): Answer {
  if (call.type === 'cas') return answer['type'] === 'cas_ok';
  return call.type === 'read' && answer['type'] === 'read_ok' ? (answer['value'] as Value) : null;
}

function write(client: number, written: number): Step {
  return { client, call: { type: 'write', key: 'x', value: written }, choices: [0, 0, 0] };
}

function read(client: number, chosen: number): Step {
  return { client, call: { type: 'read', key: 'x' }, choices: [chosen, chosen, chosen] };
}

describe('the consistency of the services', () => {
  test.prop([steps])('lin-kv is linearizable', (all) => {
    expect(verdict(service('lin-kv'), all, 'linearizable')).toBe('ok');
  });

  test.prop([steps], { numRuns: 500 })('seq-kv is sequentially consistent', (all) => {
    expect(verdict(service('seq-kv'), all, 'sequential')).toBe('ok');
  });

  test('seq-kv is not linearizable: a client can read what another one has overwritten', () => {
    const all = [write(0, 1), write(0, 2), read(1, 1), read(1, 1)];
    expect(verdict(service('seq-kv'), all, 'linearizable')).toBe('violation');
    expect(verdict(service('seq-kv'), all, 'sequential')).toBe('ok');
  });

  test('seq-kv forgets old versions', () => {
    const kv = service('seq-kv');
    for (let written = 1; written <= 100; written++) {
      kv.handle('n1', { type: 'write', key: 'x', value: written }, first);
    }
    expect(kv.handle('n2', { type: 'read', key: 'x' }, first)).toEqual({ type: 'read_ok', value: 69 });
    expect(kv.handle('n2', { type: 'read', key: 'x' }, last)).toEqual({ type: 'read_ok', value: 100 });
    expect(kv.handle('n2', { type: 'read', key: 'x' }, first)).toEqual({ type: 'read_ok', value: 100 });
  });

  test('lww-kv is not sequentially consistent: a client can miss its own write', () => {
    expect(verdict(service('lww-kv'), [write(0, 1), read(0, 1)], 'sequential')).toBe('violation');
  });

  test.prop([steps, fc.infiniteStream(choice)])('the copies of lww-kv agree in the end', (all, choices) => {
    const kv = service('lww-kv');
    verdict(kv, all, 'eventual');
    const random = (): number => Number(choices.next().value);
    const readX = (): unknown => kv.handle('n1', { type: 'read', key: 'x' }, random)['value'];
    for (let request = 0; request < 500; request++) readX();
    expect(new Set(Array.from({ length: 50 }, readX)).size).toBe(1);
  });
});
