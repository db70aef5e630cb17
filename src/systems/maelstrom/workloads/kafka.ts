/** The workload `kafka`: logs from which clients read at their own offsets. */
import type { Data } from '../../../history/formats/data.ts';
import { dataOfJson } from '../../../history/formats/data.ts';
import type { RecordedOperation } from '../../../history/formats/recording.ts';
import { kafkaSteps } from '../../../history/workloads/kafka-steps.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import { isObject, typeIn } from '../node/protocol-message.ts';
import type { JsonObject } from '../vocabulary.ts';
import { uniqueValue } from './unique-value.ts';
import type { MaelstromWorkload, RequestScript } from './workload.ts';

const KEYS = 4;
/** A single message may be polled late. But after this many sends and polls, at least one must have arrived. */
const ENOUGH_REQUESTS = 10;

export const kafka: MaelstromWorkload = {
  description: 'Logs that clients append to, and read from their own offsets.',
  replies: {
    send_ok: { offset: 'number' },
    poll_ok: { msgs: 'logs' },
    commit_offsets_ok: {},
    list_committed_offsets_ok: { offsets: 'object' },
  },
  client: (client, { readPpm, keys }) => clientOf(client, readPpm, Math.min(keys, KEYS)),
  finalRequests: [
    { type: 'poll', offsets: Object.fromEntries(Array.from({ length: KEYS }, (_, key) => [String(key), 0])) },
  ],
  eachNodeAnswers: false,
  // Nobody polls this key.
  finalWrites: [{ type: 'send', key: String(KEYS), msg: 1 }],
  model: 'kafka',
  recorded(request, reply) {
    const { key = null, msg = null } = request;
    switch (typeIn(request)) {
      case 'send':
        return {
          name: 'send',
          asked: step('send', key, msg),
          ...(reply === null ? {} : { returned: step('send', key, [reply['offset'] ?? null, msg]) }),
        };
      case 'poll':
        return {
          name: 'poll',
          asked: step('poll'),
          ...(reply === null ? {} : { returned: step('poll', withoutNull(reply['msgs'] ?? {})) }),
        };
      case 'list_committed_offsets':
        return { name: 'assign', asked: dataOfJson(request['keys'] ?? []) };
      default:
        return null;
    }
  },
  mistakeInRun(operations) {
    const answered = operations.filter(({ result }) => result === 'ok');
    const sends = answered.filter(({ name }) => name === 'send');
    const polls = answered.filter(({ name }) => name === 'poll');
    if (Math.min(sends.length, polls.length) < ENOUGH_REQUESTS || polls.some(hasMessages)) return null;
    return {
      clause: 'nothing-polled',
      message: `${sends.length} messages were acknowledged, but none of ${polls.length} polls returned one.`,
    };
  },
};

function hasMessages(poll: RecordedOperation): boolean {
  const read = kafkaSteps(poll);
  return read.ok && read.steps.some(({ messages }) => messages.length > 0);
}

/** Leaves out keys with null instead of an empty list, which Go writes and Maelstrom accepts. */
function withoutNull(logs: Json): Json {
  return isObject(logs) ? Object.fromEntries(Object.entries(logs).filter(([, log]) => log !== null)) : logs;
}

function step(...words: readonly Parameters<typeof dataOfJson>[0][]): Data {
  return [words.map(dataOfJson)];
}

function clientOf(client: number, readPpm: number, keys: number): RequestScript {
  const names = Array.from({ length: keys }, (_, key) => String(key));
  /** The next offset that this client reads of each key. */
  const next = new Map<string, number>(names.map((key) => [key, 0]));
  const processed = (): JsonObject =>
    Object.fromEntries([...next].filter(([, offset]) => offset > 0).map(([key, offset]) => [key, offset - 1]));
  return {
    draw(ordinal, draw) {
      const [isRead, other, key] = [draw.chance(readPpm), draw.below(10), draw.below(keys)];
      if (!isRead) return { type: 'send', key: String(key), msg: uniqueValue(client, ordinal) };
      return other === 0
        ? { type: 'list_committed_offsets', keys: names }
        : { type: other < 3 ? 'commit_offsets' : 'poll', offsets: {} };
    },
    complete(request) {
      if (request['type'] === 'poll') return { ...request, offsets: Object.fromEntries(next) };
      return request['type'] === 'commit_offsets' ? { ...request, offsets: processed() } : request;
    },
    answered({ type }, reply) {
      if (type === 'list_committed_offsets') {
        const committed = isObject(reply['offsets']) ? reply['offsets'] : {};
        // Like Maelstrom, reads the committed message again. Programs may return 0 for a log without messages, which
        // has no offset 1.
        for (const key of names) next.set(key, typeof committed[key] === 'number' ? committed[key] : 0);
      } else if (type === 'poll' && isObject(reply['msgs'])) {
        for (const [key, pairs] of Object.entries(reply['msgs'])) {
          for (const pair of Array.isArray(pairs) ? pairs : []) {
            const offset: unknown = Array.isArray(pair) ? pair[0] : null;
            if (typeof offset === 'number') next.set(key, Math.max(next.get(key) ?? 0, offset + 1));
          }
        }
      }
    },
  };
}
