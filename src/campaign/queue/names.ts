/** The names of keys and queues in Redis. */
import { programVersion } from '../../run/version.ts';
import { PREFIX } from './redis.ts';

/** The queue that all campaigns of the same program share. BullMQ adds the prefix. */
export function queueName(fingerprint: string): string {
  return `seeds-${programVersion}-${fingerprint}`;
}

/** The key of the settings that all jobs of a campaign share. */
export function specKey(campaign: string): string {
  return `${PREFIX}:campaign:${campaign}`;
}

/** The key of the list that receives the results of a campaign. */
export function answersKey(campaign: string): string {
  return `${PREFIX}:answers:${campaign}`;
}

/** The group in which campaigns register. Its members have the form `ID QUEUE`. */
export const CAMPAIGNS = 'campaigns';

/** The group in which the workers of a queue register. Its members have the form `ID THREADS`. */
export function workersOf(queue: string): string {
  return `workers:${queue}`;
}
