/**
 * A running Go program. It runs until all goroutines wait, and continues with input, a timer or a completed file
 * operation.
 */
import type { Micros } from '../../protocol.ts';
import { type Machine, type Process, ProgramError } from '../program.ts';
import { Bridge } from './bridge.ts';
import type { OpenFile } from './direct-host.ts';
import type { FileHost } from './file-functions.ts';
import { globalObject, WorkingFolder } from './global.ts';
import type { GoInstance, GoInstances } from './go-instance.ts';
import { encoded } from './go-memory.ts';
import { References } from './references.ts';
import { type RuntimeHost, runtimeFunctions } from './runtime-functions.ts';
import { StandardInput } from './standard-input.ts';
import { Timers } from './timers.ts';
import { valueFunctions } from './value-functions.ts';
import { callValue, type Value } from './values.ts';

/** Where arguments and environment variables are in the memory of the program. */
const WORDS = { start: 4096, end: 4096 + 8192 } as const;
const EXIT_OF_PANIC = 2;

interface LaterCall {
  readonly callback: Value;
  readonly args: readonly Value[];
}

export class GoProcess implements Process, FileHost, RuntimeHost {
  exitCode: number | null = null;
  readonly machine: Machine;
  readonly input = new StandardInput();
  readonly timers = new Timers();
  readonly openFiles = new Map<number, OpenFile>();
  private readonly folder = new WorkingFolder();
  private readonly bridge = new Bridge(() => this.resume());
  private readonly instances: GoInstances;
  private readonly instance: GoInstance;
  private readonly calls: LaterCall[] = [];
  private isRunning = false;
  private isStopped = false;
  /** How many calls of the instance have not returned. */
  private depth = 0;
  private syncs = 0;

  constructor(instances: GoInstances, machine: Machine) {
    this.machine = machine;
    const references = new References(globalObject(this, this.folder), this.bridge);
    this.instances = instances;
    this.instance = instances.take();
    const { memory, stackPointer } = this.instance;
    this.instance.connect({
      ...named('runtime', runtimeFunctions(memory, this)),
      ...named('syscall/js', valueFunctions(memory, references, stackPointer)),
    });
    const words = ['program', ...machine.args];
    const variables = Object.entries(machine.environment).map(([name, value]) => `${name}=${value}`);
    const list = this.writeWords(words, variables.sort());
    this.run(() => {
      this.enter(() => this.instance.run(words.length, list));
    });
  }

  get wakeAtUs(): Micros {
    return this.canRun ? this.timers.nextUs : Infinity;
  }

  private get canRun(): boolean {
    return this.exitCode === null && !this.isStopped;
  }

  private get canContinue(): boolean {
    return !this.timers.isEmpty || this.input.isAwaited || this.syncs > 0;
  }

  read(input: Uint8Array | null): void {
    this.input.append(input);
    this.continue();
  }

  wake(): void {
    if (this.canRun && this.timers.expire(this.machine.monotonicNs())) this.run(() => this.resume());
  }

  stop(): void {
    if (this.isStopped) return;
    this.isStopped = true;
    // After an exception, calls have not returned, and the state of the instance is unknown.
    if (this.depth === 0) this.instances.giveBack(this.instance);
  }

  get isNested(): boolean {
    return this.depth > 1;
  }

  private resume(): void {
    this.enter(this.instance.resume);
  }

  private enter(call: () => void): void {
    this.depth++;
    call();
    this.depth--;
  }

  resolve(path: string): string {
    return this.folder.resolve(path);
  }

  callLater(callback: Value, args: readonly Value[]): void {
    this.calls.push({ callback, args });
    this.continue();
  }

  callAfterSync(callback: Value): void {
    this.syncs++;
    this.machine.sync(() => {
      this.syncs--;
      this.callLater(callback, [null]);
    });
  }

  /** The host can have called from within the program. Then it continues later. */
  private continue(): void {
    if (this.canRun && !this.isRunning) this.run(() => {});
  }

  /** Runs the program until it waits for something from outside. */
  private run(begin: () => void): void {
    this.isRunning = true;
    try {
      begin();
      while (this.canRun) {
        // Input comes first, because a program that waits for it takes no calls when there is some.
        const next = this.input.canResume ? undefined : this.calls.shift();
        if (this.input.canResume) this.resume();
        else if (next !== undefined) callValue(next.callback, next.args, undefined, 'the callback');
        else if (this.canContinue) break;
        else this.bridge.call(0, [], undefined);
      }
    } catch (error) {
      // For example, the stack of the engine is full. Other errors are those of the machine.
      if (!(error instanceof WebAssembly.RuntimeError || error instanceof RangeError)) {
        this.isStopped = true;
        throw error;
      }
      this.machine.print(2, encoded(`fatal error: ${error.message}\n`));
      this.exitCode = EXIT_OF_PANIC;
    } finally {
      this.isRunning = false;
    }
  }

  /** Writes two lists of addresses of texts. Each ends with 0. Returns the address of the first one. */
  private writeWords(words: readonly string[], variables: readonly string[]): number {
    const texts = [...words, null, ...variables, null].map((text) => (text === null ? null : encoded(`${text}\0`)));
    const size = texts.reduce((sum, text) => sum + 8 + (text?.length ?? 0), 0);
    if (size > WORDS.end - WORDS.start) {
      throw new ProgramError(
        `the arguments and environment variables of a Go program can have ${WORDS.end - WORDS.start} bytes, ` +
          `but these need ${size}`,
      );
    }
    const { memory } = this.instance;
    let at = WORDS.start + 8 * texts.length;
    for (const [index, text] of texts.entries()) {
      memory.setI64(WORDS.start + 8 * index, text === null ? 0 : at);
      if (text !== null) memory.bytes.set(text, at);
      at += text?.length ?? 0;
    }
    return WORDS.start;
  }
}

function named<T>(packageName: string, functions: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(functions).map(([name, value]) => [`${packageName}.${name}`, value]));
}
