/**
 * Finds the stored campaign that an argument names: by its number, as `last`, or by the folder of another
 * store.
 */
import { printable } from '../../../base/printable.ts';
import { usageError } from '../../../io/exit.ts';
import { type CommandLine, shown } from '../../../io/invocation.ts';
import { Store, type StoredPart } from '../../store/store.ts';
import type { StoreOptions } from '../request.ts';

export interface Reference extends StoredPart {
  /** Whether the argument names one campaign, and not only a folder. */
  readonly isExact: boolean;
}

/**
 * `7` and `last` are campaigns of the store in `out`. `DIR` is the latest campaign of another store, and
 * `DIR#7` is any campaign of that store.
 */
export function findCampaign(given: string, { out, commandLine }: StoreOptions): Reference {
  if (given === 'last') return referenceTo(out, undefined, commandLine);
  if (/^\d+$/.test(given)) return referenceTo(out, given, commandLine);
  const [, folder = given, id] = /^(.+)#(\d+)$/.exec(given) ?? [];
  return referenceTo(folder, id, commandLine);
}

function referenceTo(folder: string, id: string | undefined, commandLine: CommandLine): Reference {
  const store = new Store(folder, 'read', commandLine);
  return { store, id: id === undefined ? store.last() : numberOf(id), isExact: id !== undefined };
}

function numberOf(text: string): number {
  const id = Number(text);
  if (Number.isSafeInteger(id) && id > 0) return id;
  throw usageError(`${text} is not a campaign number`);
}

/** Returns a description of the campaign for messages. */
export function campaignName({ store, id }: StoredPart): string {
  return `campaign ${id} in ${printable(shown(store.folder))}`;
}
