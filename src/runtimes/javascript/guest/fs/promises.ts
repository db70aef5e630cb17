/** The module `fs/promises`. */
import { addCompleted } from '../event-loop/event-loop.ts';
import { buffer } from '../modules/packages.cjs';
import { constants } from './files.ts';
import { operations, read, write } from './operations.ts';
import { synchronize } from './synchronize.ts';

type AnyFunction = (...given: never[]) => unknown;

/** The operation happens at once, and its result comes as that of an operation of the disk. */
export function soon<T>(operation: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    try {
      const value = operation();
      addCompleted(() => {
        resolve(value);
      });
    } catch (error) {
      addCompleted(() => {
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- It is an error of the operation.
        reject(error);
      });
    }
  });
}

const promised =
  (operation: AnyFunction) =>
  (...given: unknown[]): Promise<unknown> =>
    soon((): unknown => Reflect.apply(operation, undefined, given));

class FileHandle {
  readonly fd: number;

  constructor(fd: number) {
    this.fd = fd;
  }

  close(): Promise<void> {
    return soon(() => {
      operations.close(this.fd);
    });
  }
  stat(): Promise<unknown> {
    return soon(() => operations.fstat(this.fd));
  }
  truncate(size?: number): Promise<void> {
    return soon(() => {
      operations.ftruncate(this.fd, size);
    });
  }
  sync(): Promise<void> {
    return synchronize();
  }
  datasync(): Promise<void> {
    return synchronize();
  }
  chmod(): Promise<void> {
    return Promise.resolve();
  }
  utimes(): Promise<void> {
    return Promise.resolve();
  }
  readFile(options?: BufferEncoding): Promise<unknown> {
    return soon(() => operations.readFile(this.fd, options));
  }

  writeFile(data: string, options?: BufferEncoding): Promise<void> {
    return soon(() => {
      operations.writeFile(this.fd, data, options);
    });
  }

  appendFile(data: string, options?: BufferEncoding): Promise<void> {
    return this.writeFile(data, options);
  }

  read(target?: unknown, offset?: unknown, length?: number, position?: unknown): Promise<unknown> {
    return soon(() => {
      if (ArrayBuffer.isView(target)) {
        return { bytesRead: read(this.fd, target, offset, length, position), buffer: target };
      }
      const given = typeof target === 'object' && target !== null && 'buffer' in target ? target.buffer : undefined;
      const bytes = ArrayBuffer.isView(given) ? given : buffer().Buffer.alloc(16384);
      return { bytesRead: read(this.fd, bytes, target), buffer: bytes };
    });
  }

  write(data: string | Uint8Array, offset?: unknown, length?: number, position?: unknown): Promise<unknown> {
    return soon(() => ({ bytesWritten: write(this.fd, data, offset, length, position), buffer: data }));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

let made: object | null = null;

export function fsPromises(): object {
  made ??= {
    ...Object.fromEntries(Object.entries(operations).map(([name, operation]) => [name, promised(operation)])),
    open: (path: unknown, flags?: string | number) => soon(() => new FileHandle(operations.open(path, flags))),
    constants,
  };
  return made;
}
