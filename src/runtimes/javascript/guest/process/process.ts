/** The global `process`. */
import { EventEmitter } from '../modules/emitter.ts';
import { used } from '../globals/console.ts';
import { addTick, exitSignal } from '../event-loop/event-loop.ts';
import { end, NODE_VERSION } from '../event-loop/failures.ts';
import { host } from '../host.ts';
import { makeFullInput, SmallInput } from './standard-input.ts';
import { StandardOutput } from './standard-output.ts';

const MEMORY = { rss: 50e6, heapTotal: 20e6, heapUsed: 10e6, external: 1e6, arrayBuffers: 1e5 };

export const process = new EventEmitter() as EventEmitter & { exitCode?: number | string | null | undefined };

/** `usesStreams`: the program needs the standard input as a full stream. */
export function setUpProcess(usesStreams: boolean): void {
  const hrtime = (previous?: readonly [number, number]): [number, number] => {
    const ns = host.monotonicNs() - (previous === undefined ? 0 : 1e9 * previous[0] + previous[1]);
    return [Math.floor(ns / 1e9), ns - 1e9 * Math.floor(ns / 1e9)];
  };
  let folder = '/';
  Object.assign(process, {
    title: 'node',
    version: NODE_VERSION,
    versions: { node: NODE_VERSION.slice(1), v8: '0' },
    release: { name: 'node' },
    arch: 'x64',
    platform: 'linux',
    ppid: 1,
    execPath: '/usr/bin/node',
    execArgv: [],
    argv0: 'node',
    argv: ['/usr/bin/node', host.path, ...host.args],
    env: { ...host.environment },
    exitCode: undefined,
    features: {},
    config: {},
    cwd: () => folder,
    chdir: (path: string) => {
      folder = path;
    },
    umask: () => 0o022,
    getuid: () => 0,
    geteuid: () => 0,
    getgid: () => 0,
    getegid: () => 0,
    nextTick: (callback: (...given: unknown[]) => void, ...given: unknown[]) => {
      addTick(
        given.length === 0
          ? callback
          : () => {
              callback(...given);
            },
      );
    },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(Math.floor(host.monotonicNs())) }),
    uptime: () => host.monotonicNs() / 1e9,
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    resourceUsage: () => ({}),
    emitWarning: (warning: unknown) => {
      host.print(
        2,
        `(node:${ownPid()}) ${warning instanceof Error ? String(warning) : `Warning: ${String(warning)}`}\n`,
      );
    },
    exit: (code?: unknown) => {
      exit(code);
    },
    reallyExit: (code?: unknown) => {
      exit(code);
    },
    abort: () => {
      exit(134);
    },
    kill: (pid: unknown, signal: unknown = 'SIGTERM') => {
      if (pid !== ownPid()) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH', errno: -3, syscall: 'kill' });
      if (signal !== 0 && !process.emit(String(signal), signal)) exit(143);
      return true;
    },
  });
  addLazily('pid', ownPid);
  addStreams(usesStreams);
}

let drawn: number | null = null;

/**
 * Programs make unique names with this number, because the nodes of a test usually run on one computer. Linux has
 * numbers up to 2^22.
 */
function ownPid(): number {
  return (drawn ??= 1 + (host.random() >>> 10));
}

function exit(code: unknown): never {
  end(process, code);
  // eslint-disable-next-line @typescript-eslint/only-throw-error -- Handlers of errors must not take this for one.
  throw exitSignal;
}

function addLazily(name: string, make: () => unknown): void {
  let value: unknown;
  Object.defineProperty(process, name, { enumerable: true, configurable: true, get: () => (value ??= make()) });
}

function addStreams(usesStreams: boolean): void {
  addLazily('stdin', () => (usesStreams ? makeFullInput() : new SmallInput()));
  addLazily('stdout', () => (used.stdout = new StandardOutput(1)));
  addLazily('stderr', () => (used.stderr = new StandardOutput(2)));
}
