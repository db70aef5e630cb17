/**
 * The machine of a node that is a process of its own. It has the clock of the simulated node. What a crash must not
 * lose is stored by the simulator, so files are only for the time until then, and writing them takes no time.
 */
import { Stream } from '../../base/random.ts';
import type { Micros } from '../../protocol.ts';
import { MemoryFiles } from '../files/memory-files.ts';
import type { Machine } from '../program.ts';

const NS_PER_US = 1000;
/** The wall clock of all nodes at the start of a run: 14 November 2023. */
const START_NS = 1_700_000_000_000_000_000n;

/** The maximum length of what is kept of the output in one event. */
const KEPT_CHARACTERS = 4000;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export class NodeMachine implements Machine {
  readonly args: readonly string[] = [];
  readonly environment = { WHITEWATER: '1' };
  readonly files = new MemoryFiles([]);
  /** The last write to the standard output in this event. */
  lastOutput: Uint8Array | null = null;
  /** What the process has written to its error output in this event. */
  printed = '';
  private nowNs: number;
  private readonly stream: Stream;

  constructor(nowUs: Micros, seed: number) {
    this.nowNs = nowUs * NS_PER_US;
    this.stream = new Stream(`process/${seed}`);
  }

  begin(): void {
    this.lastOutput = null;
    this.printed = '';
  }

  /** The clock does not go back if the process has asked for the time very often. */
  advance(nowUs: Micros): void {
    this.nowNs = Math.max(this.nowNs, nowUs * NS_PER_US);
  }

  monotonicNs(): number {
    return ++this.nowNs;
  }

  wallNs(): bigint {
    return START_NS + BigInt(this.monotonicNs());
  }

  random(): number {
    return this.stream.next();
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    if (stream === 1) this.lastOutput = bytes.slice();
    else if (this.printed.length < KEPT_CHARACTERS) this.printed += decoder.decode(bytes);
  }

  sync(done: () => void): void {
    done();
  }

  syncAndWait(): void {}
}
