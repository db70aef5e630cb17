/**
 * Describes faults, lost messages and crashes. The simulator causes them, so the words are the same for every system.
 */
import { unreachable } from '../../base/assert.ts';
import type { CrashDamage } from '../../kernel/disk.ts';
import type { FaultWords } from '../../kernel/faults/fault-type.ts';
import { type FaultTypes, typeOf } from '../../kernel/faults/fault-types.ts';
import type { LossReason } from '../../kernel/network.ts';
import type { DiskFailure } from '../../kernel/observer.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { Target } from '../../kernel/plan-parts.ts';

/** What the description of a fault depends on, in addition to the fault itself. */
export type FaultContext = Omit<FaultWords, 'node'>;

/**
 * Returns a phrase such as "cut the link from node 1 to node 2 for 50 ms" or "network partition: nodes 1, 2 | node 3".
 */
export function describeFault(fault: FaultAction, context: FaultContext, types?: FaultTypes): string {
  return typeOf(fault, types).describe(fault, wordsFor(context));
}

export function wordsFor(context: FaultContext): FaultWords {
  const node = (target: Target): string => {
    const known = target === 'subject' ? context.subject : target;
    return known === null ? 'that node' : `node ${known}`;
  };
  return { ...context, node };
}

/** Why a disk makes its node crash. */
export function describeDiskFailure(failure: DiskFailure): string {
  switch (failure) {
    case 'no-room':
      return 'cannot write because its disk is full';
    case 'sync-error':
      return 'gets an error from a disk sync';
    default:
      return unreachable(failure);
  }
}

/** What a crash did to the disk. */
export function describeCrash({ unsynced, kept, torn, lied = 0 }: CrashDamage): string {
  if (unsynced === 0) return 'crashes (all its writes were on disk)';
  if (lied > 0) {
    const later = lied === unsynced ? '' : ', and all later records';
    const records = lied === 1 ? 'a record' : `${lied} records`;
    return `crashes (loses ${records} that its disk had reported as synced${later})`;
  }
  const last = torn ? '; a torn record remains on disk' : '';
  if (kept === unsynced) {
    return `crashes (keeps ${unsynced === 1 ? 'its unsynced record' : `all ${unsynced} unsynced records`})`;
  }
  if (kept === 0) {
    return `crashes (loses ${unsynced === 1 ? 'its unsynced record' : `all ${unsynced} unsynced records`}${last})`;
  }
  return `crashes (keeps ${kept} of ${unsynced} unsynced records${last})`;
}

/** Why a message did not arrive. */
export function describeLoss(reason: LossReason): string {
  switch (reason) {
    case 'lost':
      return 'the network lost it';
    case 'cut':
      return 'the link is cut';
    case 'down':
      return 'the node is down';
    case 'dropped':
      return 'it was dropped';
    default:
      return unreachable(reason);
  }
}
