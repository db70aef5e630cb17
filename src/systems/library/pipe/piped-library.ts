/**
 * A library behind a program that reads events and writes answers, one line of JSON each (`--system "pipe:COMMAND"`).
 * This is the slowest way, and works for every language.
 */
import { z } from 'zod';
import type { NodeId } from '../../../protocol.ts';
import { firstCall, LibraryFailure, located } from '../../../runtimes/binary-interface/channel.ts';
import { Lines } from '../../../runtimes/process/lines.ts';
import { startSubprocess, type Subprocess } from '../../../runtimes/process/subprocess.ts';
import type { System } from '../../../system-interface/system.ts';
import { ContractError } from '../host/proposals.ts';
import type { LibraryHost, LibraryMembers, LibraryNode, LibrarySnapshot, LibraryStatus } from '../library.ts';
import { raftLibrary } from '../system.ts';
import { answerSchema, descriptionSchema, type PipedRequest, stoppedSchema } from './piped-schema.ts';

/** Throws a `LoadFailure` if the program does not describe itself. Its process ends when `ended` is aborted. */
export function pipedLibrary(command: string, ended?: AbortSignal): System {
  const program = new Program(command, ended);
  const answer = firstCall(() => program.ask(descriptionSchema, { event: 'describe' }));
  program.name = answer.name;
  const {
    ticks,
    repeatable,
    fixed: { preVote, checkQuorum },
    ...description
  } = answer;
  let nodes = 0;
  return raftLibrary({
    ...description,
    isRepeatable: repeatable,
    fixed: { ...(preVote === undefined ? {} : { preVote }), ...(checkQuorum === undefined ? {} : { checkQuorum }) },
    start: (host) => new PipedNode(program, host, ++nodes, ticks),
  });
}

/** The process, which is started when it is needed. If it has ended, the next run gets a new one. */
class Program {
  /** Counts the processes that have ended. Their nodes do not exist any more. */
  life = 0;
  /** The name of the library, for messages. */
  name = '';
  private readonly command: string;
  private readonly ended: AbortSignal | undefined;
  private running: { readonly process: Subprocess; readonly lines: Lines } | null = null;

  constructor(command: string, ended: AbortSignal | undefined) {
    this.command = command;
    this.ended = ended;
  }

  ask<Schema extends z.ZodType>(schema: Schema, question: object): z.output<Schema> {
    const { process: child, lines } = (this.running ??= this.start());
    try {
      return read(
        schema,
        child.ask(() => {
          lines.send(JSON.stringify(question));
          return lines.receive();
        }),
      );
    } catch (error) {
      // After a wrong line, nobody knows which event the next one answers.
      child.end();
      this.running = null;
      this.life++;
      throw error;
    }
  }

  private start(): { readonly process: Subprocess; readonly lines: Lines } {
    const child = startSubprocess(['sh', '-c', `exec ${this.command}`], this.ended);
    return { process: child, lines: new Lines(child.output, child.input) };
  }
}

class PipedNode implements LibraryNode {
  private readonly program: Program;
  private readonly host: LibraryHost;
  private readonly node: number;
  private readonly life: number;
  private now: LibraryStatus = { term: 0, vote: null, role: 'follower', leader: null, commit: 0 };
  readonly tick?: () => void;

  constructor(program: Program, host: LibraryHost, node: number, hasTicks: boolean) {
    this.program = program;
    this.host = host;
    this.node = node;
    if (hasTicks)
      this.tick = () => {
        this.sendEvent('tick');
      };
    const { id, voters, members, settings, disk, seed } = host;
    this.sendEvent('start', { id, voters, members, settings, disk, seed, random: host.random() });
    this.life = program.life;
  }

  status(): LibraryStatus {
    return this.now;
  }

  wake(): void {
    this.sendEvent('wake');
  }

  receive(from: NodeId, body: unknown): void {
    this.sendEvent('receive', { from, body });
  }

  propose(data: string): boolean {
    return this.sendEvent('propose', { data });
  }

  read(id: number): void {
    this.sendEvent('read', { id });
  }

  campaign(): void {
    this.sendEvent('campaign');
  }

  transfer(to: NodeId): void {
    this.sendEvent('transfer', { to });
  }

  changeMembers(members: LibraryMembers): boolean {
    return this.sendEvent('changeMembers', { members });
  }

  compact(snapshot: LibrarySnapshot): void {
    this.sendEvent('compact', { snapshot });
  }

  stop(): void {
    if (this.program.life === this.life) this.program.ask(stoppedSchema, { event: 'stop', node: this.node });
  }

  /** Returns false if the library refused a proposal. */
  private sendEvent(event: string, details: object = {}): boolean {
    try {
      return this.handle(event, details);
    } catch (error) {
      throw located(error, this.program.name, event);
    }
  }

  private handle(event: string, details: object): boolean {
    const { program, host, node } = this;
    const answer = program.ask(answerSchema, { event, node, now: host.now(), ...details });
    if ('error' in answer) throw new LibraryFailure(answer.error);
    this.now = answer.status;
    for (const request of answer.do) this.carryOut(request);
    return !answer.refused;
  }

  private carryOut(request: PipedRequest): void {
    const { host } = this;
    switch (request.type) {
      case 'send': {
        const { snapshot, ...about } = request.about;
        host.send(request.to, request.body, { ...about, ...(snapshot === null ? {} : { snapshot }) });
        return;
      }
      case 'write':
        if (request.id === 0) host.write(request.records);
        else
          host.write(request.records, () => {
            this.sendEvent('stored', { id: request.id });
          });
        return;
      case 'writeAndWait':
        host.writeAndWait(request.records);
        return;
      case 'apply':
        host.apply(request.index, request.data);
        return;
      case 'useMembers':
        host.useMembers(request.index, request.members);
        return;
      case 'confirmRead':
        host.confirmRead(request.id, request.index);
        return;
      case 'wakeAt':
        host.wakeAt(request.us);
        return;
      case 'note':
        host.note(request.line);
    }
  }
}

const SHOWN = 200;

function read<Schema extends z.ZodType>(schema: Schema, line: string): z.output<Schema> {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    throw new ContractError(`its answer is not JSON: ${line.slice(0, SHOWN)}`);
  }
  const parsed = schema.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new ContractError(`its answer is wrong${problemOf(parsed.error.issues)}: ${line.slice(0, SHOWN)}`);
}

/** If an answer matches none of several forms, the problem with the last one is shown, which is the usual one. */
function problemOf([issue]: readonly z.core.$ZodIssue[]): string {
  if (issue === undefined) return '';
  const usual = issue.code === 'invalid_union' ? issue.errors.at(-1) : undefined;
  if (usual !== undefined) return problemOf(usual);
  return `${issue.path.length === 0 ? '' : ` at ${issue.path.join('.')}`} (${issue.message})`;
}
