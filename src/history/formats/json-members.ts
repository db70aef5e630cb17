/** Finds the members of a JSON object that describe an operation. Tools use different names for them. */
import { getOrAdd } from '../../base/maps.ts';
import { type Data, dataOfJson } from './data.ts';
import { isoMicros } from './iso-time.ts';

type Role =
  'process' | 'type' | 'name' | 'key' | 'value' | 'output' | 'time' | 'start' | 'end' | 'error' | 'status' | 'final';

/** The role of each member, by its name in lower case without `_`, `-` and `?`. */
const ROLES: ReadonlyMap<string, Role> = new Map([
  ['process', 'process'],
  ['client', 'process'],
  ['clientid', 'process'],
  ['thread', 'process'],
  ['worker', 'process'],
  ['type', 'type'],
  ['event', 'type'],
  ['operation', 'name'],
  ['op', 'name'],
  ['f', 'name'],
  ['key', 'key'],
  ['value', 'value'],
  ['input', 'value'],
  ['output', 'output'],
  ['result', 'output'],
  ['time', 'time'],
  ['timestamp', 'time'],
  ['start', 'start'],
  ['call', 'start'],
  ['end', 'end'],
  ['return', 'end'],
  ['error', 'error'],
  ['status', 'status'],
  ['ok', 'status'],
  ['success', 'status'],
  ['final', 'final'],
]);

/** The value for each role, or undefined if there is none. */
export type Members = { readonly [role in Role]: Data | undefined };

/** Remembers the role of each name, and the numbers of clients. */
export class MemberReader {
  private readonly roles = new Map<string, Role | null>();
  private readonly clients = new Map<string, number>();

  read(content: Readonly<Record<string, unknown>>): Members {
    const members: { [role in Role]: Data | undefined } = {
      process: undefined,
      type: undefined,
      name: undefined,
      key: undefined,
      value: undefined,
      output: undefined,
      time: undefined,
      start: undefined,
      end: undefined,
      error: undefined,
      status: undefined,
      final: undefined,
    };
    for (const name of Object.keys(content)) {
      let role = this.roles.get(name);
      if (role === undefined) {
        role = ROLES.get(name.toLowerCase().replaceAll(/[_?-]/g, '')) ?? null;
        this.roles.set(name, role);
      }
      if (role !== null && members[role] === undefined) members[role] = dataOfJson(content[name]);
    }
    if (typeof members.process === 'string') members.process = this.clientNamed(members.process);
    return members;
  }

  /** Clients with names get numbers in the order in which they occur. The nemesis is not a client. */
  private clientNamed(name: string): Data {
    if (name === 'nemesis' || /^\d+$/.test(name)) return name === 'nemesis' ? name : Number(name);
    return getOrAdd(this.clients, name, () => this.clients.size);
  }
}

/** Converts a time to a number. Some tools write it as text. */
export function timeOf(data: Data | undefined): Data | undefined {
  if (typeof data !== 'string') return data;
  return /^\d+(?:\.\d+)?$/.test(data) ? Number(data) : (isoMicros(data) ?? data);
}

/** Returns an integer that JavaScript may have rounded, or null if there is none. */
export function inexactIn(value: Data | undefined): number | null {
  if (typeof value === 'number') return Number.isInteger(value) && !Number.isSafeInteger(value) ? value : null;
  if (!Array.isArray(value)) return null;
  for (const item of value) if (typeof item === 'number' && inexactIn(item) !== null) return item;
  return null;
}
