/** The workload `lin-kv`: a linearizable key-value store. */
import { dataOfJson } from '../../../history/formats/data.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import { typeIn } from '../node/protocol-message.ts';
import type { JsonObject } from '../vocabulary.ts';
import { uniqueValue } from './unique-value.ts';
import type { MaelstromWorkload, RequestScript } from './workload.ts';

/** Reads are answered with this code if the key does not exist. */
const NO_SUCH_KEY = 20;
/** No client uses this key. */
const UNUSED_KEY = 100;

export const linKv: MaelstromWorkload = {
  description: 'A linearizable key-value store with read, write and compare-and-set (cas).',
  replies: { read_ok: { value: 'any' }, write_ok: {}, cas_ok: {} },
  hasMissingKeys: true,
  client: (client, { readPpm, keys }) => clientOf(client, readPpm, keys),
  finalRequests: [0, 1, 2].map((key) => ({ type: 'read', key })),
  eachNodeAnswers: false,
  finalWrites: [
    { type: 'write', key: UNUSED_KEY, value: 1 },
    { type: 'cas', key: UNUSED_KEY, from: 1, to: 1 },
  ],
  model: 'kv',
  recorded(request, reply) {
    const { type, key = null, value = null, from = null, to = null } = request;
    const asked = type === 'cas' ? [from, to] : type === 'write' ? value : null;
    return {
      name: typeIn(request),
      key: dataOfJson(key),
      asked: dataOfJson(asked),
      ...(reply === null ? {} : { returned: type === 'read' ? dataOfJson(valueIn(reply)) : dataOfJson(asked) }),
    };
  },
};

/** Null if the key does not exist. */
function valueIn({ type, code, value = null }: JsonObject): Json {
  return type === 'error' && code === NO_SUCH_KEY ? null : value;
}

function clientOf(client: number, readPpm: number, keys: number): RequestScript {
  /** The last value of each key that this client has written or read, so that a cas can expect it. */
  const seen = new Map<Json, Json>();
  return {
    draw(ordinal, draw) {
      const [isRead, isCas, key] = [draw.chance(readPpm), draw.chance(400_000), draw.below(keys)];
      // Each value is unique, so that it is clear which write a read has seen.
      const value = uniqueValue(client, ordinal);
      if (isRead) return { type: 'read', key };
      return isCas ? { type: 'cas', key, from: 0, to: value } : { type: 'write', key, value };
    },
    complete: (request) =>
      request['type'] === 'cas'
        ? { ...request, from: seen.get(request['key'] ?? null) ?? request['from'] ?? 0 }
        : request,
    answered({ type, key = null, value = null, to = null }, reply) {
      if (type !== 'read' && reply['type'] === 'error') return;
      const known = type === 'read' ? valueIn(reply) : type === 'cas' ? to : value;
      if (known !== null) seen.set(key, known);
    },
  };
}
