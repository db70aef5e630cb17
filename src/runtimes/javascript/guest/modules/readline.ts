/** The module `readline`, for input that is not a terminal. */
import { EventEmitter } from './emitter.ts';
import { host } from '../host.ts';
import { SmallInput } from '../process/standard-input.ts';

interface Options {
  readonly input?: NodeJS.ReadableStream;
  readonly output?: NodeJS.WritableStream | null;
  readonly prompt?: string;
  readonly signal?: AbortSignal;
}

type Answered = (answer: string) => void;

export class Interface extends EventEmitter {
  readonly terminal = false;
  readonly input: NodeJS.ReadableStream | undefined;
  readonly output: NodeJS.WritableStream | null;
  readonly line = '';
  readonly cursor = 0;
  closed = false;
  private promptText: string;
  private rest = '';
  private answered: Answered | null = null;

  constructor(first: Options | NodeJS.ReadableStream = {}, output?: NodeJS.WritableStream) {
    super();
    const options: Options = isStream(first) ? { input: first, ...(output === undefined ? {} : { output }) } : first;
    this.input = options.input;
    this.output = options.output ?? null;
    this.promptText = options.prompt ?? '> ';
    const { input } = options;
    if (input === undefined) return;
    if (input instanceof SmallInput) input.readText(this.accept);
    else this.readChunks(input);
    input.on('end', this.finish);
    input.resume();
  }

  private readChunks(input: NodeJS.ReadableStream): void {
    const decoder = host.decoder('utf-8', false, true);
    const onData = (chunk: string | Uint8Array): void => {
      this.accept(typeof chunk === 'string' ? chunk : (decoder?.(chunk, true) ?? ''));
    };
    input.on('data', onData);
    this.once('close', () => {
      input.removeListener('data', onData);
    });
  }

  private readonly accept = (text: string): void => {
    let start = 0;
    for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n', start)) {
      const line = this.rest + text.slice(start, end);
      this.rest = '';
      start = end + 1;
      this.emitLine(line.endsWith('\r') ? line.slice(0, -1) : line);
    }
    this.rest += text.slice(start);
  };

  private emitLine(line: string): void {
    const { answered } = this;
    this.answered = null;
    if (answered === null) this.emit('line', line);
    else answered(line);
  }

  private readonly finish = (): void => {
    if (this.rest !== '') this.emitLine(this.rest);
    this.rest = '';
    this.close();
  };

  close(): void {
    if (this.closed) return;
    this.pause();
    this.closed = true;
    if (this.input instanceof SmallInput) this.input.stopReadingText(this.accept);
    this.input?.removeListener('end', this.finish);
    this.emit('close');
  }

  [Symbol.dispose](): void {
    this.close();
  }

  pause(): this {
    if (this.closed) return this;
    this.input?.pause();
    this.emit('pause');
    return this;
  }

  resume(): this {
    if (this.closed) return this;
    this.input?.resume();
    this.emit('resume');
    return this;
  }

  setPrompt(text: string): void {
    this.promptText = text;
  }

  getPrompt(): string {
    return this.promptText;
  }

  prompt(): void {
    this.output?.write(this.promptText);
    this.resume();
  }

  question(query: string, options: Answered | Readonly<Record<string, unknown>>, answered?: Answered): void {
    if (this.closed) throw Object.assign(new Error('readline was closed'), { code: 'ERR_USE_AFTER_CLOSE' });
    this.output?.write(query);
    this.answered = isAnswered(options) ? options : (answered ?? null);
  }

  write(): void {}

  /** A loop that ends early closes the interface, as in Node.js. */
  [Symbol.asyncIterator](): AsyncIterableIterator<string> {
    const lines: string[] = [];
    const waiting: ((result: IteratorResult<string, undefined>) => void)[] = [];
    const over = { value: undefined, done: true } as const;
    this.on('line', (line: string) => {
      const resolve = waiting.shift();
      if (resolve === undefined) lines.push(line);
      else resolve({ value: line, done: false });
    });
    this.once('close', () => {
      for (const resolve of waiting.splice(0)) resolve(over);
    });
    const next = (): Promise<IteratorResult<string, undefined>> => {
      const line = lines.shift();
      if (line !== undefined) return Promise.resolve({ value: line, done: false });
      return this.closed
        ? Promise.resolve(over)
        : new Promise((resolve) => {
            waiting.push(resolve);
          });
    };
    const iterator = {
      next,
      return: () => {
        this.close();
        return Promise.resolve(over);
      },
      [Symbol.asyncIterator]: () => iterator,
    };
    return iterator as AsyncIterableIterator<string>;
  }
}

/** The interface of `readline/promises`. */
function promisesInterface(first?: Options | NodeJS.ReadableStream, output?: NodeJS.WritableStream): object {
  const made = new Interface(first, output);
  const ask = made.question.bind(made);
  return Object.assign(made, {
    question: (query: string) =>
      new Promise<string>((resolve) => {
        ask(query, {}, resolve);
      }),
  });
}

function isAnswered(value: unknown): value is Answered {
  return typeof value === 'function';
}

function isStream(value: object): value is NodeJS.ReadableStream {
  return 'on' in value && typeof value.on === 'function';
}

const terminalFunctions = {
  clearLine: () => true,
  clearScreenDown: () => true,
  cursorTo: () => true,
  moveCursor: () => true,
  emitKeypressEvents: () => {},
};

export const readlinePromises = { Interface, createInterface: promisesInterface };

export const readline = {
  Interface,
  createInterface: (first?: Options | NodeJS.ReadableStream, output?: NodeJS.WritableStream) =>
    new Interface(first, output),
  promises: readlinePromises,
  ...terminalFunctions,
};
