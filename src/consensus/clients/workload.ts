/**
 * The requests of clients to the key-value store: operations with or without sessions, and all kinds
 * of reads. Most writes add a unique text to the end of a value, so that a single read shows the order of many
 * writes. The script of the operator is in `operator.ts`.
 */
import { z } from 'zod';
import { isPlain } from '../../base/equal.ts';
import { takeFirst } from '../../base/lists.ts';
import type { Draw } from '../../kernel/choices.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { ClientScript, Workload } from '../../kernel/workload.ts';
import type { Answer } from '../../protocol.ts';
import { type DocumentOf, parsedBy } from '../../system-interface/parse.ts';
import type { Parsed } from '../../system-interface/system.ts';
import type { Operation, Request, SessionId } from '../log/command.ts';
import type { ConsensusSettings } from '../log/settings.ts';
import { KnownValues } from './known-values.ts';
import { operatorMix, operatorScript } from './operator.ts';
import { drawnOperation } from './parse-command.ts';

type Mix = DocumentOf<typeof schema>;

const PROBE_KEY = 'probe';

const schema = z.strictObject({
  /** The number of keys. The first ones are used more often. */
  keys: z.int().min(1).max(1_000_000),
  /** The share of reads, in parts per million. */
  readPpm: z.int().min(0).max(1_000_000),
  // Older cases do not have the following members. These defaults let them replay as before.
  /** How clients read. Each client uses the next way in the list, starting over at the end. */
  reads: z
    .array(z.enum(['log', 'readIndex', 'lease', 'follower', 'stale']))
    .min(1)
    .max(16)
    .default(['log']),
  /**
   * Whether clients that read by lease, from followers or stale never write. They then stay with the node
   * that answers them.
   */
  readersOnlyRead: z.boolean().default(false),
  /** Whether clients open sessions, so that repeated operations take effect only once (dissertation §6.3). */
  sessions: z.boolean().default(false),
  /** What the operator does, if there is one. */
  operator: operatorMix.nullable().default(null),
});

const WRITE = { type: 'put', key: PROBE_KEY, value: 'alive' } as const satisfies Request;

/**
 * The test requests after the heal. The read comes first, and does not go through the log. A new log entry
 * would also commit older entries, and so hide that a leader without a no-op can't commit them by itself.
 */
const PROBES = [
  { type: 'read', way: 'readIndex', key: PROBE_KEY, atLeast: 0 },
  WRITE,
] as const satisfies readonly Request[];

/** If leaders are not supposed to append a no-op, every test request adds an entry of the new term. */
const PROBES_WITHOUT_NO_OP = [WRITE, { type: 'get', key: PROBE_KEY }] as const satisfies readonly Request[];

/** Clients read at most this many keys from each node at the end. Random plans have no more. */
const MOST_KEYS_READ = 10;
/** During the chaos, they read only the first keys, which are used most. */
const BUSY_KEYS = 3;

export function keyValueWorkload(input: unknown, settings?: ConsensusSettings): Parsed<Workload> {
  const parsed = parseMix(input);
  if (!parsed.ok) return parsed;
  const { value: mix } = parsed;
  const hasNoOp = settings?.noOp !== false;
  // Without no-ops, a read waits until a client writes.
  const lastKeys = hasNoOp ? KEYS.slice(0, Math.min(mix.keys, MOST_KEYS_READ)) : [];
  const value: Workload = {
    client: (number) => clientScript(number, mix),
    operator: (nodes) => operatorScript(nodes, mix.operator, hasNoOp),
    probes: hasNoOp ? PROBES : PROBES_WITHOUT_NO_OP,
    reads: (isLast, round) =>
      (isLast ? lastKeys : [keyOf(round % Math.min(mix.keys, BUSY_KEYS))]).map(
        (key) => ({ type: 'read', way: 'follower', key, atLeast: 0 }) satisfies Request,
      ),
  };
  return { ok: true, value };
}

export function parseMix(input: unknown): Parsed<Mix> {
  return parsedBy<Mix>(schema, input);
}

function clientScript(number: number, mix: Mix): ClientScript {
  const way = mix.reads[(number - 1) % mix.reads.length] ?? 'log';
  const onlyReads = mix.readersOnlyRead && way !== 'log' && way !== 'readIndex';
  let session: SessionId | null = null;
  let sequence = 0;
  /** The highest log position in any answer so far. */
  let seen = 0;
  let drawn: Drawn | null = null;
  const known = new KnownValues();
  /** The operations in progress and the requests that contain them, the oldest first. */
  const sent: { readonly request: Request; readonly operation: Operation }[] = [];
  /** The sequence numbers of the operations in progress, in ascending order. */
  let open: number[] = [];

  const requestFor = (operation: Operation): Request => {
    if (operation.type === 'get' && way !== 'log') {
      return { type: 'read', way, key: operation.key, atLeast: way === 'stale' ? seen : 0 };
    }
    if (session === null) return operation;
    open.push(++sequence);
    return { type: 'inSession', session, sequence, unanswered: open[0] ?? sequence, operation };
  };

  return {
    prelude: () => (mix.sessions && session === null && !onlyReads ? { type: 'openSession' } : null),
    operation: (ordinal, draw) => (drawn = drawOperation(`${number}.${ordinal}`, draw, mix, onlyReads)),

    frame(taken) {
      // A case may have replaced the drawn operation.
      const operation = completed(drawn !== null && taken === drawn ? drawn : drawnOperation.parse(taken), known);
      const request = requestFor(operation);
      sent.push({ request, operation });
      return request;
    },

    retries(_command, reason) {
      if (reason === 'session-expired') session = null;
      return !FINAL.has(reason);
    },

    retriesUnknown(command) {
      const type = typeOf(command);
      return type === 'inSession' || type === 'read' ? true : undefined;
    },

    returned(command, answer) {
      const position = positionOf(answer);
      const ended = takeFirst(sent, ({ request }) => request === command);
      if (ended !== undefined) known.learn(ended.operation, answer);
      if (position !== null) seen = Math.max(seen, position);
      if (ended === undefined && typeOf(command) === 'openSession' && position !== null) {
        session = position;
        sequence = 0;
        open = [];
      } else if (ended?.request.type === 'inSession' && ended.request.session === session) {
        const { sequence: answered } = ended.request;
        takeFirst(open, (each) => each === answered);
      }
      return [];
    },
  };
}

/** If a request is refused for one of these reasons, a retry would be refused too. */
const FINAL: ReadonlySet<string> = new Set(['session-expired', 'already-answered', 'no-lease']);

type Drawn = z.infer<typeof drawnOperation>;

/** `unique` is a text that no other operation uses. Every operation needs the same number of random draws. */
function drawOperation(unique: string, draw: Draw, mix: Mix, onlyReads: boolean): Drawn {
  const isRead = draw.chance(mix.readPpm) || onlyReads;
  const key = keyOf(Math.min(draw.below(mix.keys), draw.below(mix.keys)));
  const kind = draw.below(100);
  const value = `${unique},`;
  if (isRead) return { type: 'get', key };
  if (kind < 75) return { type: 'append', key, value };
  if (kind < 78) return { type: 'put', key, value };
  if (kind < 80) return { type: 'delete', key };
  return { type: 'replaceKnown', key, expects: kind < 95 ? 'latest' : 'earlier', value };
}

/** The names of the first keys are shared, because a map finds a text faster if it has seen the same one before. */
const KEYS = Array.from({ length: 100 }, (_, i) => `k${i}`);

function keyOf(number: number): string {
  return KEYS[number] ?? `k${number}`;
}

/** Replaces what the client only intends by an operation of the store. */
function completed(drawn: Drawn, known: KnownValues): Operation {
  if (drawn.type !== 'replaceKnown') return drawn;
  const { key, expects, value } = drawn;
  const expected = known.of(key, expects);
  return { type: 'compareAndSet', key, expected, value: `${expected ?? ''}${value}` };
}

function typeOf(command: Json): unknown {
  return isPlain(command) ? command['type'] : undefined;
}

/** Returns the log position in an answer, or null. */
function positionOf(answer: Answer): number | null {
  if (answer.type !== 'ok') return null;
  const index = isPlain(answer.result) ? answer.result['index'] : null;
  return typeof index === 'number' ? index : null;
}
