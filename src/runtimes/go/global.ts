/** The global object of a Go program: what Go's standard library asks for. */
import type { Machine } from '../program.ts';
import { fileFunctions, type FileHost } from './file-functions.ts';
import { encoded } from './go-memory.ts';
import { FunctionValue, type ObjectValue, PlainObject, textOf, ThrownValue, type Value } from './values.ts';

export function globalObject(host: FileHost, folder: WorkingFolder): PlainObject {
  const { machine } = host;
  return new PlainObject({
    Object: new FunctionValue(
      () => new PlainObject(),
      (value) => typeof value === 'object' && value !== null,
    ),
    Array: new FunctionValue(([length]) => new Array<Value>(Number(length ?? 0)).fill(undefined), Array.isArray),
    Uint8Array: new FunctionValue(
      ([from]) => newBytes(from),
      (value) => value instanceof Uint8Array,
    ),
    Date: new FunctionValue(() => date(machine)),
    console: new PlainObject({ log: printer(machine, 1), warn: printer(machine, 2), error: printer(machine, 2) }),
    crypto: new PlainObject({
      getRandomValues: new FunctionValue(([bytes]) => {
        if (bytes instanceof Uint8Array) fillRandomly(machine, bytes);
        return bytes;
      }),
    }),
    fs: fileFunctions(host),
    path: new PlainObject({ resolve: new FunctionValue(([path]) => folder.resolve(textOf(path))) }),
    process: processObject(machine, folder),
  });
}

/** Paths of the program start here, unless they are absolute. */
export class WorkingFolder {
  path = '/';

  resolve(path: string): string {
    const names: string[] = [];
    for (const name of `${path.startsWith('/') ? '' : this.path}/${path}`.split('/')) {
      if (name === '..') names.pop();
      else if (name !== '' && name !== '.') names.push(name);
    }
    return `/${names.join('/')}`;
  }
}

function processObject(machine: Machine, folder: WorkingFolder): ObjectValue {
  const user = new FunctionValue(() => 0);
  const members = new PlainObject({
    ppid: 1,
    getuid: user,
    getgid: user,
    geteuid: user,
    getegid: user,
    getgroups: new FunctionValue(() => []),
    umask: new FunctionValue(() => 0o22),
    cwd: new FunctionValue(() => folder.path),
    chdir: new FunctionValue(([path]) => {
      const resolved = folder.resolve(textOf(path));
      try {
        machine.files.list(resolved);
      } catch {
        throw new ThrownValue(`there is no folder ${resolved}`, 'ENOENT');
      }
      folder.path = resolved;
      return undefined;
    }),
  });
  // Programs make unique names with this number, because the nodes of a test usually run on one computer.
  let pid: number | undefined;
  return {
    get: (name) => (name === 'pid' ? (pid ??= 1 + (machine.random() >>> 10)) : members.get(name)),
    set: (name, value) => {
      members.set(name, value);
    },
  };
}

function newBytes(from: Value): Uint8Array {
  if (from instanceof Uint8Array) return from.slice();
  if (Array.isArray(from)) return Uint8Array.from(from, Number);
  return new Uint8Array(Number(from ?? 0));
}

/** The time zone is UTC. */
function date(machine: Machine): ObjectValue {
  const milliseconds = Number(machine.wallNs() / 1_000_000n);
  return new PlainObject({
    getTimezoneOffset: new FunctionValue(() => 0),
    getTime: new FunctionValue(() => milliseconds),
  });
}

function printer(machine: Machine, stream: 1 | 2): FunctionValue {
  return new FunctionValue((args) => {
    machine.print(stream, encoded(`${args.map(textOf).join(' ')}\n`));
    return undefined;
  });
}

export function fillRandomly(machine: Machine, bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length; at += 4) {
    const random = machine.random();
    for (let i = 0; i < 4 && at + i < bytes.length; i++) bytes[at + i] = random >>> (8 * i);
  }
}
