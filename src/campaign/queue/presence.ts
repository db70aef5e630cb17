/**
 * Tracks which campaigns and workers are running. Each one renews its registration about every second, and
 * counts as gone if it stops doing so. All times come from the clock of Redis.
 */
import { PREFIX, type Redis } from './redis.ts';

/** A member without a renewal for this time counts as gone. */
const GONE_SECONDS = 10;
/** Redis deletes a group without renewals after this time. */
const KEPT_SECONDS = 60;
/** The interval between two renewals. */
export const SIGN_MS = 1000;

export type Presence = ReturnType<typeof presenceIn>;

/** `group` is the name of the group in which members register and see each other. */
export function presenceIn(redis: Redis, group: string) {
  const key = `${PREFIX}:${group}`;
  const now = async (): Promise<number> => Number((await redis.time())[0]);
  return {
    sign: async (member: string): Promise<void> => {
      await redis.zadd(key, await now(), member);
      await redis.expire(key, KEPT_SECONDS);
    },
    leave: async (member: string): Promise<void> => {
      await redis.zrem(key, member);
    },
    members: async (): Promise<readonly string[]> => {
      await redis.zremrangebyscore(key, 0, (await now()) - GONE_SECONDS);
      return redis.zrange(key, 0, -1);
    },
  };
}
