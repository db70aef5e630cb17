/**
 * Reads histories in JSON: an array, or one object after the other. In Whitewater's own format and in
 * Jepsen's JSON, a call and its result are separate objects. Other tools write one object for each operation,
 * with the times of its start and its end.
 */
import { type Data, dataText, isList, isMap, memberOf } from './data.ts';
import { isType } from './edn.ts';
import { type Entry, OTHER, problemEntry, type RecordedEvent, type Result } from './event.ts';
import { inexactIn, MemberReader, type Members, timeOf } from './json-members.ts';
import { jsonObjects } from './json-objects.ts';

const TYPES: ReadonlyMap<string, RecordedEvent['type']> = new Map([
  ['call', 'invoke'],
  ['return', 'ok'],
]);
/** Operations whose result only confirms that they took effect. */
const WRITES: ReadonlySet<string> = new Set(['write', 'put', 'append', 'delete']);

export function* jsonEntries(text: string): Generator<Entry> {
  const reader = new MemberReader();
  for (const object of jsonObjects(text)) {
    if (!object.ok) {
      yield { type: 'problem', problem: object.problem };
      return;
    }
    yield entryOf(reader.read(object.content), object.line);
  }
}

function entryOf(members: Members, line: number): Entry {
  const { process, value, output } = members;
  if (process === 'nemesis') return OTHER;
  if (process !== undefined && !(typeof process === 'number' && Number.isSafeInteger(process))) {
    return problemEntry(line, 'process must be a whole number or a name', dataText(process));
  }
  const inexact = inexactIn(value) ?? inexactIn(output);
  if (inexact !== null) {
    return problemEntry(
      line,
      'the value must be at most 2^53, which JSON can represent exactly (write a larger number as a string)',
      String(inexact),
    );
  }
  return members.start === undefined
    ? eventEntry(members, line, process ?? null)
    : operationEntry(members, line, process ?? null);
}

function eventEntry(members: Members, line: number, process: number | null): Entry {
  const { type: given, key, value, output, final } = members;
  const word = typeof given === 'string' ? given.trim().toLowerCase() : '';
  const type = TYPES.get(word) ?? word;
  if (!isType(type)) return problemEntry(line, 'type must be "invoke", "ok", "fail" or "info"', shown(given));
  const name = nameOf(members);
  if (name === null) {
    return problemEntry(line, 'operation must be a name such as "read" or "write"', shown(members.name));
  }
  const time = timeOf(members.time) ?? null;
  if (time !== null && typeof time !== 'number') return problemEntry(line, 'time must be a number', shown(time));
  return {
    line,
    time,
    process,
    type,
    name,
    key: key ?? undefined,
    value: type === 'invoke' ? value : (output ?? value),
    isFinal: final === true,
  };
}

/**
 * Reads an object with a start time, such as
 * `{"client_id":0,"op":"put","key":"x","value":"1","start":100,"end":180}`.
 */
function operationEntry(members: Members, line: number, process: number | null): Entry {
  const { type, key, value, output, final } = members;
  const start = timeOf(members.start);
  const end = timeOf(members.end) ?? null;
  // Some tools use `type` for the name of the operation.
  const name = nameOf(members) ?? (typeof type === 'string' && !isType(type) ? type : null);
  if (name === null) {
    return problemEntry(line, 'operation must be a name such as "read" or "write"', shown(members.name));
  }
  if (typeof start !== 'number') return problemEntry(line, 'start must be a number', shown(start));
  if (end !== null && typeof end !== 'number') {
    return problemEntry(line, 'end must be a number, or null for an operation without a result', shown(end));
  }
  if (end !== null && end < start) return problemEntry(line, `end must not be before start (${start})`, shown(end));
  const isRead = name === 'read' || name === 'get';
  const common = { line, process, key: key ?? undefined, isFinal: final === true };
  const call = { ...common, time: start, type: 'invoke', name, value: isRead ? undefined : value } as const;
  const returned = WRITES.has(name.toLowerCase()) ? value : (output ?? value);
  const answer =
    end === null ? null : ({ ...common, time: end, type: resultOf(members), name, value: returned } as const);
  return { type: 'operation', call, answer };
}

/** If the result reports anything but success, the operation may have taken effect or not. */
function resultOf({ type, error, status, output }: Members): Result {
  if (type === 'ok' || type === 'fail' || type === 'info') return type;
  const reported = error ?? (isMap(output) ? memberOf(output, 'Error') : undefined) ?? '';
  const isGood =
    status === undefined ||
    status === null ||
    status === true ||
    (typeof status === 'string' && /^(?:ok|success|succeeded|done)$/i.test(status));
  return isGood && (reported === '' || reported === false) ? 'ok' : 'info';
}

/** Returns null if there is no name, or if it is not a text. */
function nameOf({ name, value }: Members): string | null {
  if (typeof name === 'string' && name !== '') return name;
  if (name !== undefined) return null;
  if (isList(value)) return 'txn';
  // Requests of etcd's robustness tests have this form.
  return isMap(value) && typeof memberOf(value, 'Type') === 'string' ? 'etcd' : null;
}

function shown(data: Data | undefined): string {
  return data === undefined ? 'none' : dataText(data);
}
