/**
 * The categories that the user can hide: messages by family (a request with its reply), heartbeats, timers,
 * disks and clients.
 */
import type { Travel } from '../../report/recording/run-view.ts';

/** The categories of events other than messages. Events outside all categories are never hidden. */
export const TIMERS = 'timers';
export const DISKS = 'disks';
export const CLIENTS = 'clients';
/** Messages that only show that their sender is alive. */
export const HEARTBEATS = 'heartbeats';

/** Returns `appendEntries` for both `appendEntries` and `appendEntriesReply`. */
export function familyOfType(type: string): string {
  return type.replace(/(Reply|Response|Result|Ack)$/, '') || type;
}

export function isAnswer(type: string): boolean {
  return familyOfType(type) !== type;
}

export function familyOf({ type, background }: Travel): string {
  return background ? HEARTBEATS : familyOfType(type);
}

/** Returns the name for users: "append entries" for `appendEntries`. */
export function nameOfFamily(family: string): string {
  return family.replaceAll(
    /([a-z\d])([A-Z])/g,
    (_, before: string, after: string) => `${before} ${after.toLowerCase()}`,
  );
}
