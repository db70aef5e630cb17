/**
 * `process.stdin`. The full streams of Node.js take longer to load than everything else, and a program that only reads
 * lines does not need them. So this is a small one. Programs that import the module `stream` get a full one.
 */
import { EventEmitter } from '../modules/emitter.ts';
import { addTick, state } from '../event-loop/event-loop.ts';
import { host } from '../host.ts';
import { buffer, stream } from '../modules/packages.cjs';

type Listener = Parameters<EventEmitter['on']>[1];
type Decoder = (bytes: Uint8Array, isStream: boolean) => string | null;

/** What arrived and was not read. Null: the input has ended. */
const arrived: (Uint8Array | null)[] = [];
let onArrival = (): void => {};

export function receive(chunk: Uint8Array | null): void {
  arrived.push(chunk);
  onArrival();
}

/** Returns everything that has arrived, for `fs.readFileSync(0)`. The end stays. */
export function takeInput(): { readonly chunks: Uint8Array[]; readonly isOver: boolean } {
  const isOver = arrived.at(-1) === null;
  const chunks = arrived.splice(0, isOver ? arrived.length - 1 : arrived.length);
  return { chunks: chunks.filter((chunk) => chunk !== null), isOver };
}

/** While the program reads, it does not end by itself. */
const interest = { isSet: false };

function setInterest(isSet: boolean): void {
  if (interest.isSet === isSet) return;
  interest.isSet = isSet;
  state.pending += isSet ? 1 : -1;
}

export function copyOf(bytes: Uint8Array): Buffer {
  const copy = buffer().Buffer.allocUnsafe(bytes.length);
  copy.set(bytes);
  return copy;
}

export function makeFullInput(): unknown {
  const { Readable } = stream();
  const input = new Readable({
    read() {
      if (!input.isPaused()) setInterest(true);
      proceed();
    },
  });
  const proceed = (): void => {
    if (!interest.isSet) return;
    while (arrived.length > 0) {
      const chunk = arrived.shift() ?? null;
      input.push(chunk === null ? null : copyOf(chunk));
      if (chunk === null) setInterest(false);
    }
  };
  onArrival = proceed;
  input.on('pause', () => {
    setInterest(false);
  });
  input.on('resume', () => {
    if (!input.readableEnded) setInterest(true);
    proceed();
  });
  return Object.assign(input, {
    fd: 0,
    ref: () => input,
    unref: () => {
      setInterest(false);
      return input;
    },
  });
}

/** Methods that need the full stream. */
const FULL = [
  'compose',
  'drop',
  'every',
  'filter',
  'find',
  'flatMap',
  'forEach',
  'map',
  'reduce',
  'some',
  'take',
  'toArray',
];

export class SmallInput extends EventEmitter {
  readonly fd = 0;
  readable = true;
  readableEnded = false;
  destroyed = false;
  readableFlowing: boolean | null = null;
  private decoder: Decoder | null = null;
  /** `readline` takes text, so that no buffers are made for it. */
  private readonly readers = new Set<(text: string) => void>();
  private textDecoder: Decoder | null = null;

  constructor() {
    super();
    onArrival = () => {
      this.proceed();
    };
    for (const name of FULL) {
      Object.defineProperty(this, name, {
        enumerable: false,
        value: (...given: unknown[]): unknown => {
          const full = stream().Readable.from(this);
          const method: unknown = Reflect.get(full, name);
          return typeof method === 'function' ? Reflect.apply(method, full, given) : undefined;
        },
      });
    }
  }

  override on(event: string | symbol, listener: Listener): this {
    super.on(event, listener);
    if (event === 'data' && this.readableFlowing !== false) this.resume();
    if (event === 'readable') {
      this.readableFlowing = false;
      setInterest(!this.readableEnded);
      if (arrived.length > 0) {
        addTick(() => {
          this.proceed();
        });
      }
    }
    return this;
  }

  override addListener(event: string | symbol, listener: Listener): this {
    return this.on(event, listener);
  }

  readText(reader: (text: string) => void): void {
    this.readers.add(reader);
  }

  stopReadingText(reader: (text: string) => void): void {
    this.readers.delete(reader);
  }

  setEncoding(encoding = 'utf8'): this {
    this.decoder = host.decoder(encoding, false, true);
    return this;
  }

  resume(): this {
    if (this.readableEnded) return this;
    this.readableFlowing = true;
    setInterest(true);
    if (arrived.length > 0) {
      addTick(() => {
        this.proceed();
      });
    }
    return this;
  }

  pause(): this {
    this.readableFlowing = false;
    setInterest(false);
    return this;
  }

  isPaused(): boolean {
    return this.readableFlowing === false;
  }

  /** Returns everything that has arrived, or null. */
  read(): unknown {
    const chunks = arrived.filter((chunk) => chunk !== null);
    if (chunks.length === 0) return null;
    arrived.splice(0, chunks.length);
    if (arrived.length > 0) {
      addTick(() => {
        this.proceed();
      });
    }
    const bytes = buffer().Buffer.concat(chunks.map(copyOf));
    return this.decoder === null ? bytes : this.decoder(bytes, true);
  }

  pipe<T extends NodeJS.WritableStream>(target: T, options: { readonly end?: boolean } = {}): T {
    this.on('data', (chunk: string) => {
      target.write(chunk);
    });
    if (options.end !== false) {
      this.on('end', () => {
        target.end();
      });
    }
    target.emit('pipe', this);
    return target;
  }

  unpipe(): this {
    return this.pause();
  }

  destroy(): this {
    this.destroyed = true;
    this.finish();
    return this;
  }

  ref(): this {
    setInterest(!this.readableEnded);
    return this;
  }

  unref(): this {
    setInterest(false);
    return this;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator {
    let wake = (): void => {};
    this.on('readable', () => {
      wake();
    });
    this.on('end', () => {
      wake();
    });
    while (!this.readableEnded) {
      const chunk = this.read();
      if (chunk !== null) yield chunk;
      else {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  }

  private proceed(): void {
    if (this.readableFlowing === null) return;
    if (this.readableFlowing) {
      while (arrived.length > 0 && arrived[0] !== null && this.isFlowing()) this.deliver(arrived.shift() ?? null);
    } else if (this.listenerCount('readable') === 0) return;
    else if (arrived.length > 0) this.emit('readable');
    if (arrived[0] === null) this.finish();
  }

  /** A listener can pause the input. */
  private isFlowing(): boolean {
    return this.readableFlowing === true;
  }

  private deliver(chunk: Uint8Array | null): void {
    if (chunk === null) return;
    if (this.readers.size > 0) {
      this.textDecoder ??= host.decoder('utf-8', false, true);
      const text = this.textDecoder?.(chunk, true) ?? '';
      for (const reader of this.readers) reader(text);
    }
    if (this.listenerCount('data') > 0) {
      this.emit('data', this.decoder === null ? copyOf(chunk) : this.decoder(chunk, true));
    }
  }

  private finish(): void {
    if (this.readableEnded) return;
    this.readableEnded = true;
    this.readable = false;
    addTick(() => {
      setInterest(false);
      this.emit('end');
      this.emit('close');
    });
  }
}
