/**
 * All types of faults, by the `type` of their actions. The order is that of error messages and of random
 * plans.
 */
import { assert } from '../../base/assert.ts';
import { bitRot } from './bit-rot.ts';
import { blockingDisk } from './blocking-disk.ts';
import { clog } from './clog.ts';
import { clogNode } from './clog-node.ts';
import { crash } from './crash.ts';
import { cut } from './cut.ts';
import { deliver } from './deliver.ts';
import { drift } from './drift.ts';
import { drop } from './drop.ts';
import type { FaultDraws, FaultType } from './fault-type.ts';
import { fireTimer } from './fire-timer.ts';
import { fullDisk } from './full-disk.ts';
import { heal } from './heal.ts';
import { isolate } from './isolate.ts';
import { jump } from './jump.ts';
import { lag } from './lag.ts';
import { loseDisk } from './lose-disk.ts';
import { lyingSync } from './lying-sync.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';
import { request } from './request.ts';
import { restart } from './restart.ts';
import { retire } from './retire.ts';
import { silentCorruption } from './silent-corruption.ts';
import { slowDisk } from './slow-disk.ts';
import { stallDisk } from './stall-disk.ts';
import { syncError } from './sync-error.ts';

export const faultTypes = {
  crash,
  restart,
  retire,
  pause,
  partition,
  cut,
  isolate,
  heal,
  clog,
  clogNode,
  lag,
  slowDisk,
  stallDisk,
  blockingDisk,
  fullDisk,
  syncError,
  bitRot,
  lyingSync,
  loseDisk,
  silentCorruption,
  drift,
  jump,
  fireTimer,
  request,
  deliver,
  drop,
};

/** One of these types of faults, without its time. The file of each type says what it does. */
export type FaultAction = {
  [Type in keyof typeof faultTypes]: Readonly<{ type: Type } & FieldsOf<(typeof faultTypes)[Type]>>;
}[keyof typeof faultTypes];

type FieldsOf<Type extends { describe(fault: never, words: never): string }> = Parameters<Type['describe']>[0];

/** A list of types, with the fields of each left open. */
export interface FaultTypes {
  readonly [type: string]: Omit<FaultType, keyof FaultDraws> & FaultDraws<string, FaultAction>;
}

export function typeOf(fault: { readonly type: string }, types: FaultTypes = faultTypes): FaultTypes[string] {
  const type = types[fault.type];
  assert(type !== undefined, 'no such type of fault', fault.type);
  return type;
}

/** The names under which profiles turn faults on and off. */
export type DrawnKind = NonNullable<(typeof faultTypes)[keyof typeof faultTypes]['draw']>[0];
