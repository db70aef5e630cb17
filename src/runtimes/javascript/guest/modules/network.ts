/** Errors of connections. A virtual machine has no network: its programs talk by their standard streams. */
import { EventEmitter } from './emitter.ts';
import { addCompleted } from '../event-loop/event-loop.ts';

export function refused(target: string): Error {
  const error = new Error(`connect ECONNREFUSED ${target}`);
  return Object.assign(error, { errno: -111, code: 'ECONNREFUSED', syscall: 'connect' });
}

/** What functions such as `http.request` and `net.connect` return: the connection is refused soon. */
export function refusedConnection(target: unknown): unknown {
  const connection = new EventEmitter();
  const same = (): unknown => connection;
  addCompleted(() => {
    connection.emit(
      'error',
      refused(typeof target === 'string' || typeof target === 'number' ? String(target) : 'localhost'),
    );
    connection.emit('close');
  });
  return Object.assign(connection, {
    write: () => false,
    end: same,
    destroy: same,
    setTimeout: same,
    setNoDelay: same,
    setKeepAlive: same,
    setEncoding: same,
    ref: same,
    unref: same,
    setHeader: same,
    abort: same,
    pipe: (to: unknown) => to,
  });
}
