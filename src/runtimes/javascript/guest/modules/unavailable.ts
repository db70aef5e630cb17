/** Modules that need more than a virtual machine has. They can be loaded, and their functions throw an error. */
import { host } from '../host.ts';
import { refusedConnection } from './network.ts';

/** There are no other processes, so nothing ever happens. */
function listen<T>(this: T): T {
  return this;
}

/** Members that do something useful. */
const MEMBERS: { readonly [module: string]: object } = {
  cluster: {
    isMaster: true,
    isPrimary: true,
    isWorker: false,
    workers: {},
    on: listen,
    once: listen,
    addListener: listen,
    off: listen,
    removeListener: listen,
  },
  net: {
    connect: refusedConnection,
    createConnection: refusedConnection,
    isIP: ipVersion,
    isIPv4: (text: string) => ipVersion(text) === 4,
    isIPv6: (text: string) => ipVersion(text) === 6,
  },
  tls: { connect: refusedConnection },
  http: {
    request: refusedConnection,
    get: refusedConnection,
    METHODS: ['GET', 'POST', 'PUT', 'DELETE'],
    STATUS_CODES: {},
  },
  https: { request: refusedConnection, get: refusedConnection },
  tty: { isatty: () => false },
  worker_threads: { isMainThread: true, parentPort: null, workerData: null, threadId: 0, resourceLimits: {} },
};

function ipVersion(text: string): 0 | 4 | 6 {
  if (/^(\d{1,3}\.){3}\d{1,3}$/.test(text) && text.split('.').every((part) => Number(part) < 256)) return 4;
  return /^[\da-f:.]*:[\da-f:.]*$/i.test(text) ? 6 : 0;
}

export function unavailable(module: string): object {
  const result: Record<string, unknown> = {};
  for (const name of host.exportNames(module).split(' ')) {
    if (name !== '' && name !== 'default') result[name] = notAvailable(module, name);
  }
  return Object.assign(result, MEMBERS[module]);
}

export function notAvailable(module: string, name: string): unknown {
  return function unavailableFunction(): never {
    const error = new Error(`${module}.${name} is not available on a virtual machine`);
    throw Object.assign(error, { code: 'ERR_FEATURE_UNAVAILABLE_ON_PLATFORM' });
  };
}
