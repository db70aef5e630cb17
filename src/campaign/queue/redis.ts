/**
 * Connects to Redis. Only this file loads `bullmq` and `ioredis`, and only for `--queue`, because campaigns
 * on one machine do not need them. After the first connection, Redis can be unavailable for a few minutes, so
 * a restart that keeps its data does not interrupt a campaign.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type * as BullMQ from 'bullmq';
import type { Redis } from 'ioredis';
import { printable } from '../../base/printable.ts';
import { type WhitewaterError, failure, reasonOf, usageError } from '../../io/exit.ts';

export type { Redis } from 'ioredis';

/** A new connection must be ready, and answer the first commands, within this time. */
export const CONNECT_MS = 5000;
/** The longest time that Redis can be unavailable after the first connection. */
export const AWAY_MS = 300_000;
/** The longest time that the end of a campaign or a worker waits for Redis. */
export const FAREWELL_MS = 3000;

export interface Libraries {
  readonly bullmq: Pick<typeof BullMQ, 'Queue' | 'Worker'>;
  readonly ioredis: { readonly Redis: typeof Redis };
}

export async function libraries(): Promise<Libraries> {
  try {
    return { bullmq: await import('bullmq'), ioredis: await import('ioredis') };
  } catch (error) {
    throw usageError(
      '--queue needs two packages that are not installed: ' +
        `npm install bullmq@6 ioredis@5 (${printable(reasonOf(error))})`,
    );
  }
}

/** Opens two connections, so that one can wait for data while the other one is used. */
export async function connectTwice(url: string, all: Libraries): Promise<readonly [Redis, Redis]> {
  const first = await connect(url, all);
  try {
    return [first, await connect(url, all)];
  } catch (error) {
    first.disconnect();
    throw error;
  }
}

/**
 * Connects, and checks that Redis accepts the commands that a campaign needs. Otherwise it throws an error
 * that says what to do.
 */
export async function connect(url: string, { ioredis }: Libraries): Promise<Redis> {
  checkUrl(url);
  let isReady = false;
  const redis = new ioredis.Redis(url, {
    // ioredis repeats commands without an answer after it has connected again.
    maxRetriesPerRequest: null,
    lazyConnect: true,
    connectTimeout: CONNECT_MS,
    retryStrategy: (times) => (isReady ? Math.min(100 * times, 2000) : null),
  });
  // Only this event contains the reason of a failed connection. Later errors are followed by a new
  // connection.
  let reason: unknown;
  redis.on('error', (error) => {
    if (!isReady) reason ??= error;
  });
  try {
    const isThere = await within(
      CONNECT_MS,
      redis.connect().then(async () => probe(redis)),
    );
    if (isThere === null) throw new Error('the connection was accepted, but no command was answered');
    isReady = true;
    return redis;
  } catch (error) {
    redis.disconnect();
    throw redisError(url, reason ?? error);
  }
}

/** Tests the necessary commands. One of them uses two keys, which a Redis cluster refuses. */
async function probe(redis: Redis): Promise<true> {
  const keys = [`${PREFIX}:probe:1`, `${PREFIX}:probe:2`] as const;
  await redis.set(keys[0], '1', 'EX', 1);
  await redis.time();
  await redis.del(...keys);
  return true;
}

/** Returns the result, or null if it takes longer than `limitMs`. */
export async function within<Value>(limitMs: number, result: Promise<Value>): Promise<Value | null> {
  const over = new AbortController();
  const limit = sleep(limitMs, null, { signal: over.signal }).catch(() => null);
  try {
    return await Promise.race([result, limit]);
  } finally {
    over.abort();
  }
}

/** The prefix of all keys of this program in Redis. */
export const PREFIX = 'whitewater';

function checkUrl(url: string): void {
  const isRight =
    URL.canParse(url) && ['redis:', 'rediss:'].includes(new URL(url).protocol) && new URL(url).hostname !== '';
  if (!isRight) {
    throw usageError(
      '--queue must be the address of a Redis server, ' +
        `such as redis://127.0.0.1:6379 or rediss://user:password@host:6380; found ${shownUrl(url)} ` +
        '(in a password, write / as %2F, @ as %40 and # as %23)',
    );
  }
}

/**
 * Returns the address without its password. A single name before the @ can be a password without its colon,
 * so it is hidden too.
 */
export function shownUrl(url: string): string {
  if (!URL.canParse(url)) return "an address that can't be read (not shown, as it may contain a password)";
  const { protocol, username, password, host } = new URL(url);
  const user = username + password === '' ? '' : password === '' ? '***@' : `${username}:***@`;
  return printable(`${protocol}//${user}${host}`);
}

/** Errors while Redis is starting or busy, and errors of a lost connection. */
const PASSING = /^(LOADING|BUSY|TRYAGAIN|MASTERDOWN|UNBLOCKED|NOSCRIPT)\b|connection (is closed|close)/i;

/** Whether the same command may succeed later. */
export function isPassing(error: unknown): boolean {
  return PASSING.test(reasonOf(error));
}

/** Whether Redis refused a command, and would refuse it again. */
export function isRefusal(error: unknown): boolean {
  return (
    error instanceof Error &&
    !isPassing(error) &&
    (error.name === 'ReplyError' || error.message.startsWith('Redis version needs'))
  );
}

const ADVICE: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [
    /NOAUTH|WRONGPASS/,
    'it requires a valid user name and password; add them to the address: redis://user:password@host',
  ],
  [
    /NOPERM|ACL failure/,
    'this user may not run a command that is needed; docs/guides/distributed.md has the permissions',
  ],
  [/READONLY/, 'it is a read-only replica; use the address of the primary'],
  [
    /CROSSSLOT|MOVED|CLUSTERDOWN/,
    'it runs in cluster mode, which is not supported; use a Redis server without cluster mode',
  ],
  [/OOM/, 'its memory is full; raise maxmemory, or free some'],
  [/MISCONF/, "it accepts no writes, because it can't save its data; check its disk and its log"],
  [
    /certificate|SSL|TLS|ssl/,
    'its certificate was not accepted; use rediss:// for a server with TLS, and redis:// for one without',
  ],
];

/** Returns an error that says what is wrong and what to do, and ends with the original message. */
export function redisError(url: string, error: unknown): WhitewaterError {
  const reason = reasonOf(error);
  const usual = isRefusal(error)
    ? 'it refused a command'
    : 'no Redis server answers at this address; start one, or check the address';
  const advice = ADVICE.find(([pattern]) => pattern.test(reason))?.[1] ?? usual;
  return failure(`--queue ${shownUrl(url)}: ${advice} (${printable(reason)})`);
}
