/**
 * Calls a library in Go that has goroutines and timers of its own. It is a program for JavaScript, and each node is a
 * process with its own memory and clock, so a node can crash alone. It reads requests from its standard input, each
 * after its length. When it waits again, a request without content asks for the answer, which it writes to its standard
 * output: the status of the node, and everything that the node has requested since the last answer.
 */
import { present } from '../../base/assert.ts';
import { Stream } from '../../base/random.ts';
import type { Micros } from '../../protocol.ts';
import { type Answered, type Channel, LibraryFailure, LoadFailure } from '../binary-interface/channel.ts';
import { EFFECT, EVENT, PLACE } from '../binary-interface/codes.ts';
import { firstLines } from '../binary-interface/first-lines.ts';
import { LIBRARY_EPOCH_NS, type MachineClock, type MachineOwner, VirtualMachine } from '../machine.ts';
import type { Process, Program } from '../program.ts';
import { goProgram } from './go-program.ts';

/** Before each request. */
const LENGTH_BYTES = 4;
const ASK_FOR_ANSWER = new Uint8Array(LENGTH_BYTES);
const CLOCK: MachineClock = { epochNs: LIBRARY_EPOCH_NS, stepNs: 1, firstStepNs: 1 };
/** The maximum length of what is kept of the error output in one event. */
const KEPT_CHARACTERS = 4000;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export class GoLibrary implements Channel {
  /** Nodes do not share anything, so the others remain when one fails. */
  readonly life = 1;
  private readonly program: Program;
  private readonly nodes = new Map<number, GoNode>();

  /** Throws a `LoadFailure` if the module is no Go program for JavaScript. */
  constructor(module: WebAssembly.Module) {
    try {
      this.program = goProgram(module);
    } catch (error) {
      throw new LoadFailure(error instanceof Error ? error.message : String(error));
    }
  }

  call(request: Uint8Array, length: number): Answered {
    const header = new DataView(request.buffer, request.byteOffset, length);
    const [event, number] = [header.getUint8(0), header.getUint32(PLACE.node, true)];
    const bytes = request.slice(0, length);
    if (event === EVENT.describe) {
      const node = new GoNode(this.program, 0, 0);
      const answer = node.handle(bytes);
      node.stop();
      return answer;
    }
    if (event === EVENT.stop) {
      this.nodes.get(number)?.stop();
      this.nodes.delete(number);
      return { bytes, length: 0 };
    }
    const nowUs = Number(header.getBigUint64(PLACE.now, true));
    if (event === EVENT.start) {
      this.nodes.set(number, new GoNode(this.program, nowUs, header.getUint32(PLACE.seed, true)));
    }
    const node = present(this.nodes.get(number), 'the node is running');
    node.machine.setTime(nowUs);
    return event === EVENT.wake ? node.wake() : node.handle(bytes);
  }
}

/** The simulator stores what a crash must not lose, so the machine has no disk. */
class GoNode implements MachineOwner {
  readonly machine: VirtualMachine;
  private readonly process: Process;
  /** The simulator wakes the node at this time. */
  private wakeAtUs: Micros = Infinity;
  /** The last write to the standard output in this event. */
  private lastOutput: Uint8Array | null = null;
  /** What the process has written to its error output in this event. */
  private errors = '';

  constructor(program: Program, nowUs: Micros, seed: number) {
    const stream = new Stream(`process/${seed}`);
    this.machine = new VirtualMachine(
      { clock: CLOCK, random: () => stream.next(), environment: { WHITEWATER: '1' } },
      this,
    );
    this.machine.setTime(nowUs);
    this.process = program.start(this.machine);
    this.checkIsRunning();
  }

  handle(request: Uint8Array): Answered {
    this.forgetOutput();
    const frame = new Uint8Array(LENGTH_BYTES + request.length);
    new DataView(frame.buffer).setUint32(0, request.length, true);
    frame.set(request, LENGTH_BYTES);
    this.process.read(frame);
    return this.answered(request[0] !== EVENT.describe);
  }

  wake(): Answered {
    this.forgetOutput();
    this.wakeAtUs = Infinity;
    this.process.wake();
    return this.answered(true);
  }

  stop(): void {
    this.process.stop?.();
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    if (stream === 1) this.lastOutput = bytes.slice();
    else if (this.errors.length < KEPT_CHARACTERS) this.errors += decoder.decode(bytes);
  }

  private forgetOutput(): void {
    this.lastOutput = null;
    this.errors = '';
  }

  private answered(canWake: boolean): Answered {
    this.checkIsRunning();
    this.process.read(ASK_FOR_ANSWER);
    this.checkIsRunning();
    const bytes = this.lastOutput;
    if (bytes === null) throw new LibraryFailure('it does not answer; does its function main call whitewater.Serve?');
    const { wakeAtUs } = this.process;
    if (!canWake || wakeAtUs === this.wakeAtUs || wakeAtUs === Infinity) return { bytes, length: bytes.length };
    this.wakeAtUs = wakeAtUs;
    return withWake(bytes, wakeAtUs);
  }

  private checkIsRunning(): void {
    const { exitCode } = this.process;
    if (exitCode === null) return;
    const printed = firstLines(this.errors);
    const reason = exitCode === 0 && printed === '' ? 'does its function main call whitewater.Serve?' : printed;
    throw new LibraryFailure(`its program ended with exit code ${exitCode}${reason === '' ? '' : `: ${reason}`}`);
  }
}

/** Appends to the requests of the node that the simulator wakes it up. */
function withWake(answer: Uint8Array, us: Micros): Answered {
  const bytes = new Uint8Array(answer.length + 9);
  bytes.set(answer);
  const view = new DataView(bytes.buffer);
  view.setUint8(answer.length, EFFECT.wakeAt);
  view.setBigUint64(answer.length + 1, BigInt(us), true);
  return { bytes, length: bytes.length };
}
