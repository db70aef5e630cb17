/**
 * The key-value store of etcd, as its robustness tests record it. Requests are transactions of reads, puts
 * and deletions. Each response contains the revision of the store, which tells how many writes came before.
 */
import { z } from 'zod';
import { canonicalText } from '../judge/identity.ts';
import { IMPOSSIBLE } from '../judge/model.ts';
import type { RequestModel } from './request.ts';

const Text = z.string().default('');
const Whole = z.number().default(0);
const Stored = z
  .looseObject({ Value: Text, Hash: Whole })
  .transform(({ Value, Hash }) => (Hash === 0 ? Value : `#${Hash}`))
  .default('');
const RangeOptions = z.looseObject({ Start: Text, End: Text, Limit: Whole, Revision: Whole });
const Step = z.looseObject({
  Type: z.string(),
  Range: RangeOptions.nullish(),
  Put: z.looseObject({ Key: Text, Value: Stored, LeaseID: Whole }).nullish(),
  Delete: z.looseObject({ Key: Text }).nullish(),
});
const Steps = z
  .array(Step)
  .nullish()
  .transform((steps) => steps ?? []);
const EtcdRequest = z.looseObject({
  Type: z.enum(['range', 'txn', 'leaseGrant', 'leaseRevoke', 'defragment', 'compact']),
  Range: RangeOptions.nullish(),
  Txn: z
    .looseObject({
      Conditions: z.array(z.looseObject({ Key: Text, ExpectedRevision: Whole, ExpectedVersion: Whole })).nullish(),
      OperationsOnSuccess: Steps,
      OperationsOnFailure: Steps,
    })
    .nullish(),
  LeaseGrant: z.looseObject({ LeaseID: Whole }).nullish(),
  LeaseRevoke: z.looseObject({ LeaseID: Whole }).nullish(),
});
type EtcdRequest = z.infer<typeof EtcdRequest>;

const Pairs = z.array(z.looseObject({ Key: Text, Value: Stored, ModRevision: Whole })).nullish();
const EtcdResponse = z.looseObject({
  Txn: z
    .looseObject({
      Failure: z.boolean().default(false),
      Results: z.array(z.looseObject({ KVs: Pairs, Deleted: Whole })).nullish(),
    })
    .nullish(),
  Range: z.looseObject({ KVs: Pairs }).nullish(),
  Revision: Whole,
});

interface Entry {
  readonly value: string;
  readonly revision: number;
  readonly version: number;
  readonly lease: number;
}

interface Store {
  /** The revision of the last write. An empty store has revision 1. */
  readonly revision: number;
  readonly entries: ReadonlyMap<string, Entry>;
  readonly leases: readonly number[];
}

/** The result of executing a request: the new state of the store, and what the response must contain. */
interface Executed {
  readonly store: Store;
  readonly failure: boolean;
  /** For each step, the pairs that it read or the number of keys that it deleted. */
  readonly results: readonly (readonly (readonly [string, Entry])[] | number | null)[];
}

export const etcd: RequestModel<Store> = {
  name: 'etcd',
  initial: { revision: 1, entries: new Map(), leases: [] },
  step(store, { value }, output, isOpen) {
    const request = EtcdRequest.parse(value);
    const executed = execute(store, request);
    return isOpen || fits(executed, request, output) ? executed.store : IMPOSSIBLE;
  },
  identifyState: ({ revision, entries, leases }) =>
    canonicalText([revision, [...entries].sort(([a], [b]) => (a < b ? -1 : 1)), leases]),
  describe({ value }, output, isOpen) {
    const result = EtcdResponse.safeParse(output);
    const request = describeRequest(EtcdRequest.parse(value));
    if (isOpen || !result.success) return request;
    const { Txn: txn, Range: range, Revision: revision } = result.data;
    const pairs = [range, ...(txn?.Results ?? [])]
      .flatMap((each) => each?.KVs ?? [])
      .map(({ Key, Value }) => `${Key} = ${JSON.stringify(Value)}`);
    return (
      `${request} -> ` +
      [...pairs, ...(txn?.Failure === true ? ['condition failed'] : []), `revision ${revision}`].join(', ')
    );
  },
};

/** Returns what is wrong with a request or its response, or null if both are valid. */
export function etcdMistake(value: unknown, output: unknown): string | null {
  const issue =
    EtcdRequest.safeParse(value).error?.issues[0] ?? EtcdResponse.nullable().safeParse(output).error?.issues[0];
  return issue === undefined ? null : `${issue.path.join('.')}: ${issue.message}`;
}

function execute(store: Store, request: EtcdRequest): Executed {
  const nothing = { store, failure: false, results: [] };
  switch (request.Type) {
    case 'range':
      return { ...nothing, results: [readRange(store.entries, request.Range)] };
    case 'leaseGrant':
      return {
        ...nothing,
        store: { ...store, leases: [...store.leases, request.LeaseGrant?.LeaseID ?? 0].sort((a, b) => a - b) },
      };
    case 'leaseRevoke':
      return { ...nothing, store: withoutLease(store, request.LeaseRevoke?.LeaseID ?? 0) };
    case 'txn':
      return executeSteps(store, request);
    case 'defragment':
    case 'compact':
      return nothing;
  }
}

function executeSteps(store: Store, { Txn: txn }: EtcdRequest): Executed {
  const failure = (txn?.Conditions ?? []).some(({ Key, ExpectedRevision, ExpectedVersion }) => {
    const entry = store.entries.get(Key);
    return ExpectedVersion > 0 ? entry?.version !== ExpectedVersion : (entry?.revision ?? 0) !== ExpectedRevision;
  });
  const entries = new Map(store.entries);
  const revision = store.revision + 1;
  let writes = 0;
  const results =
    (failure ? txn?.OperationsOnFailure : txn?.OperationsOnSuccess)?.map((step) => {
      if (step.Put !== undefined && step.Put !== null && step.Type.startsWith('put')) {
        const { Key, Value, LeaseID } = step.Put;
        if (LeaseID !== 0 && !store.leases.includes(LeaseID)) return null;
        entries.set(Key, { value: Value, revision, version: (entries.get(Key)?.version ?? 0) + 1, lease: LeaseID });
        writes += 1;
        return null;
      }
      if (step.Type.startsWith('range')) return readRange(entries, step.Range);
      const isDeleted = entries.delete(step.Delete?.Key ?? '');
      writes += Number(isDeleted);
      return isDeleted ? 1 : 0;
    }) ?? [];
  return { store: writes > 0 ? { ...store, revision, entries } : store, failure, results };
}

function withoutLease(store: Store, lease: number): Store {
  const entries = new Map([...store.entries].filter(([, entry]) => entry.lease !== lease));
  const isChanged = entries.size < store.entries.size;
  return {
    revision: store.revision + Number(isChanged),
    entries,
    leases: store.leases.filter((each) => each !== lease),
  };
}

function readRange(
  entries: ReadonlyMap<string, Entry>,
  options: EtcdRequest['Range'],
): readonly (readonly [string, Entry])[] {
  const { Start: start = '', End: end = '', Limit: limit = 0 } = options ?? {};
  const found = [...entries]
    .filter(([key]) => (end === '' ? key === start : key >= start && key < end))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return limit > 0 ? found.slice(0, limit) : found;
}

/** Whether the response matches the result. Missing parts of a response cannot contradict anything. */
function fits({ store, failure, results }: Executed, request: EtcdRequest, output: unknown): boolean {
  const response = EtcdResponse.parse(output);
  // A read of an old revision says nothing about the current state.
  const isHistorical = request.Type === 'range' && (request.Range?.Revision ?? 0) > 0;
  if (isHistorical || response.Revision === -1) return true;
  if (response.Revision !== 0 && response.Revision !== store.revision) return false;
  if (response.Txn !== undefined && response.Txn !== null) {
    const { Failure, Results } = response.Txn;
    return (
      Failure === failure &&
      (Results ?? []).every(({ KVs, Deleted }, place) => {
        const result = results[place] ?? null;
        return typeof result === 'number' ? Deleted === result : result === null || samePairs(KVs, result);
      })
    );
  }
  const [result] = results;
  return (
    !Array.isArray(result) ||
    response.Range === undefined ||
    response.Range === null ||
    samePairs(response.Range.KVs, result)
  );
}

function samePairs(pairs: z.infer<typeof Pairs>, found: readonly (readonly [string, Entry])[]): boolean {
  const given = pairs ?? [];
  return (
    given.length === found.length &&
    given.every(({ Key, Value, ModRevision }, place) => {
      const [key, entry] = found[place] ?? ['', undefined];
      return Key === key && Value === entry?.value && (ModRevision === 0 || ModRevision === entry.revision);
    })
  );
}

function describeRequest({ Type, Range, Txn }: EtcdRequest): string {
  if (Type === 'range') return `range ${Range?.Start ?? ''}`;
  if (Type !== 'txn') return Type;
  const steps = Txn?.OperationsOnSuccess.map((step) => {
    if (step.Type.startsWith('put')) return `put ${step.Put?.Key ?? ''} ${JSON.stringify(step.Put?.Value ?? '')}`;
    return step.Type.startsWith('range') ? `get ${step.Range?.Start ?? ''}` : `delete ${step.Delete?.Key ?? ''}`;
  });
  const conditions = (Txn?.Conditions ?? []).map(({ Key }) => Key);
  return `${conditions.length === 0 ? '' : `if ${conditions.join(', ')} unchanged: `}${(steps ?? []).join(', ')}`;
}
