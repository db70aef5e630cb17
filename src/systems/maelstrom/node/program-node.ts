/**
 * A node that runs a program. Messages and requests become lines on its standard input, and each line that it prints
 * becomes a message, an answer to a client, or a mistake.
 */
import type { BootContext, Damaged, Micros, NodeId } from '../../../protocol.ts';
import type { FileRecord } from '../../../runtimes/files/files.ts';
import type { MachineOwner, VirtualMachine } from '../../../runtimes/machine.ts';
import type { Process, Program } from '../../../runtimes/program.ts';
import { ProgramError } from '../../../runtimes/program.ts';
import { Counts } from '../checks/counts.ts';
import { FIRST_REQUEST_ID, FirstMessages } from '../checks/first-messages.ts';
import { clientName, nodeName } from '../names.ts';
import type {
  Maelstrom,
  MaelstromEffect,
  MaelstromEvent,
  MaelstromNode,
  NodeMessage,
  PrintedAnswer,
} from '../vocabulary.ts';
import { Interpreter } from './interpreter.ts';
import { LastErrors } from './last-errors.ts';
import { LineReader } from './line-reader.ts';
import { type Mistake, quoted } from './mistake.ts';
import { NodeEffects } from './node-effects.ts';
import { nodeMachine } from './node-machine.ts';
import { NodeTimers } from './node-timers.ts';
import { lineOf } from './protocol-message.ts';

const encoder = new TextEncoder();

export class ProgramNode implements MaelstromNode, MachineOwner {
  readonly id: NodeId;
  mistakes: readonly Mistake[] = [];
  answers: PrintedAnswer[] = [];
  logged: string[] = [];
  private readonly first: FirstMessages;
  private readonly interpreter: Interpreter;
  private readonly machine: VirtualMachine;
  private readonly process: Process;
  private readonly output = new LineReader();
  private readonly errors = new LineReader();
  private readonly lastErrors = new LastErrors();
  private readonly effects = new NodeEffects();
  private readonly timers = new NodeTimers();
  private readonly firstEffects: readonly MaelstromEffect[];
  /** Lines that the process receives as soon as it has handled the previous one. */
  private next: string[] = [];
  /** Events that have come up while the process was blocked. */
  private deferred: MaelstromEvent[] = [];
  private hasExited = false;
  private readonly sent = new Counts();

  constructor(program: Program, context: BootContext<Maelstrom>) {
    const { id, settings, recovered, nowUs, wallUs } = context;
    const nodes = context.nodes.filter((node) => node !== settings.services);
    this.id = id;
    this.first = new FirstMessages(settings, id, nodes);
    this.interpreter = new Interpreter(id, nodes, settings);
    this.machine = nodeMachine(recovered.filter(isIntact), context.drawSeed?.() ?? 0, this);
    this.machine.setTime(nowUs, wallUs);
    this.process = program.start(this.machine);
    this.next.push(...this.first.start());
    this.feedNext();
    this.firstEffects = this.finish(nowUs);
  }

  started(): readonly MaelstromEffect[] {
    return this.firstEffects;
  }

  describe(): readonly string[] {
    if (this.process.exitCode !== null) return [`exited with code ${this.process.exitCode}`];
    const { awaited } = this.first;
    const { unfinished } = this.output;
    const state = awaited === null ? 'running' : `has not answered "${awaited}"`;
    return unfinished === '' ? [state] : [state, `has printed no line break after ${quoted(unfinished)}`];
  }

  step(event: MaelstromEvent): readonly MaelstromEffect[] {
    if (this.mistakes.length > 0) this.mistakes = [];
    if (this.answers.length > 0) this.answers = [];
    if (this.logged.length > 0) this.logged = [];
    this.machine.setTime(event.nowUs, event.wallUs);
    if (event.type === 'resumed' && event.signal.type === 'continue') this.resume();
    else this.handleOrDefer(event);
    return this.finish(event.nowUs);
  }

  /** Whether the program seldom sends such messages, as a Raft does when it votes. */
  sendsSeldom({ type }: NodeMessage): boolean {
    return this.sent.isSeldom(type);
  }

  /** How many changes of its files have not been written to the disk. */
  get unwritten(): number {
    return this.machine.files.recordCount;
  }

  stop(): void {
    this.process.stop?.();
  }

  // ---- The machine calls these methods ----

  print(stream: 1 | 2, bytes: Uint8Array): void {
    if (stream === 2) this.log(this.errors.read(bytes));
    else for (const line of this.output.read(bytes)) this.send(line);
  }

  private log(lines: readonly string[]): void {
    if (lines.length === 0) return;
    for (const line of lines) this.logged.push(line);
    this.lastErrors.add(lines);
  }

  persist(records: readonly FileRecord[], done: () => void): void {
    this.effects.persist(records, done);
  }

  persistAndWait(records: readonly FileRecord[]): void {
    this.effects.persistAndWait(records);
  }

  // ---- Events ----

  private handleOrDefer(event: MaelstromEvent): void {
    if (this.effects.isBlocked) this.deferred.push(event);
    else this.handle(event);
  }

  private handle(event: MaelstromEvent): void {
    switch (event.type) {
      case 'message':
        this.next.push(...this.first.admitMessage(event.message));
        break;
      case 'request': {
        const { client, body } = event.command;
        const request = { ...body, msg_id: event.request + FIRST_REQUEST_ID };
        const line = lineOf(event.request, clientName(client), nodeName(this.id), request);
        this.next.push(...this.first.admitRequest(line));
        break;
      }
      case 'timer':
        this.timers.fired(event.timer);
        if (event.timer === 'wake') {
          this.run(() => {
            this.process.wake();
          });
        } else this.writeBack();
        break;
      case 'resumed': {
        const { signal } = event;
        if (signal.type === 'local') this.next.push(signal.text);
        else if (signal.type === 'synced') this.run(this.effects.synced(signal.sync));
      }
    }
    this.feedNext();
  }

  /** The write that the process waited for is durable. It handles what has come up meanwhile, until it waits again. */
  private resume(): void {
    this.effects.isBlocked = false;
    this.feedNext();
    const { deferred } = this;
    this.deferred = [];
    for (const event of deferred) this.handleOrDefer(event);
  }

  private writeBack(): void {
    const delta = this.machine.files.takeRecords();
    if (delta.length > 0) this.effects.add({ type: 'persist', delta, then: [] });
  }

  private feedNext(): void {
    while (!this.effects.isBlocked && this.next.length > 0) {
      const lines = this.next;
      this.next = [];
      this.run(() => {
        this.process.read(encoder.encode(`${lines.join('\n')}\n`));
      });
    }
  }

  private run(part: () => void): void {
    if (this.process.exitCode !== null) return;
    try {
      part();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.accuse({ clause: 'failed', text: error.message });
    }
  }

  /** After each step: sets the timers, and notices that the program has ended. Returns the effects of the step. */
  private finish(nowUs: Micros): readonly MaelstromEffect[] {
    const { process, effects, timers } = this;
    if (process.exitCode !== null && !this.hasExited) this.exited(process.exitCode);
    effects.continueAfterWrite();
    effects.add(timers.wakeAt(process.wakeAtUs, nowUs));
    if (this.unwritten > 0) effects.add(timers.writeBack());
    return effects.take();
  }

  private exited(code: number): void {
    this.hasExited = true;
    this.log([this.errors.unfinished]);
    const lines = [this.output.unfinished, ...this.lastErrors.shown()].filter((line) => line.trim() !== '');
    this.accuse({ clause: 'exited', text: `exited with code ${code}, but a node must run until it is stopped`, lines });
  }

  private accuse(mistake: Mistake): void {
    this.mistakes = [...this.mistakes, mistake];
  }

  /** The program has printed a line. */
  private send(line: string): void {
    if (line.trim() === '') return;
    const printed = this.interpreter.interpret(line);
    switch (printed.type) {
      case 'mistake':
        this.accuse(printed.mistake);
        break;
      case 'answer':
        this.answers.push(printed.source);
        this.effects.add({ type: 'reply', request: printed.source.request, answer: printed.answer });
        break;
      case 'message':
        if (printed.to === this.id) {
          this.effects.add({ type: 'resume', signal: { type: 'local', text: line } });
          break;
        }
        this.sent.add(printed.message.type);
        this.effects.add({
          type: 'send',
          to: printed.to,
          message: this.first.awaited === null ? printed.message : { ...printed.message, isSenderStarting: true },
        });
        break;
      case 'ready': {
        const next = this.first.answered(printed.id, printed.body, line);
        if ('clause' in next) this.accuse(next);
        else this.next.push(...next);
      }
    }
  }
}

function isIntact(record: FileRecord | Damaged): record is FileRecord {
  return record.type !== 'damaged';
}
