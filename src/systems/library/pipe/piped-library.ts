/**
 * A library behind a program that reads events and writes answers, one line of JSON each (`--system "pipe:COMMAND"`).
 * This is the slowest way, and works for every language.
 */
import type { z } from 'zod';
import { mapValues } from '../../../base/objects.ts';
import { firstCall, LibraryFailure, located } from '../../../runtimes/binary-interface/channel.ts';
import { EVENTS } from '../../../runtimes/binary-interface/codes.ts';
import { METHOD_EFFECTS } from '../../../runtimes/binary-interface/table.ts';
import { Lines } from '../../../runtimes/process/lines.ts';
import { startSubprocess, type Subprocess } from '../../../runtimes/process/subprocess.ts';
import type { System } from '../../../system-interface/system.ts';
import { ContractError } from '../host/proposals.ts';
import type { LibraryHost, RaftLibrary } from '../library.ts';
import { callHost, FIRST_STATUS, fixedSettings, remoteNode, type Transport } from '../remote-node.ts';
import { raftLibrary } from '../system.ts';
import { answerSchema, descriptionSchema, type PipedEffect, stoppedSchema } from './piped-schema.ts';

/** The names of the fields, in the order of the arguments. */
const EVENT_FIELDS = mapValues(EVENTS, ({ fields }) => Object.keys(fields));
const EFFECT_FIELDS = mapValues(METHOD_EFFECTS, ({ fields }) => Object.keys(fields));

/** Throws a `LoadFailure` if the program does not describe itself. Its process ends when `ended` is aborted. */
export function pipedLibrary(command: string, ended?: AbortSignal): System {
  return raftLibrary(pipedDefinition(command, ended));
}

export function pipedDefinition(command: string, ended?: AbortSignal): RaftLibrary {
  const program = new Program(command, ended);
  const answer = firstCall(() => program.ask(descriptionSchema, { event: 'describe' }));
  program.name = answer.name;
  const { ticks, repeatable, fixed, ...description } = answer;
  let nodes = 0;
  return {
    ...description,
    isRepeatable: repeatable,
    fixed: fixedSettings(fixed.preVote, fixed.checkQuorum),
    start: (host) => remoteNode(new PipedNode(program, host, ++nodes), ticks),
  };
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

class PipedNode implements Transport {
  status = FIRST_STATUS;
  private readonly program: Program;
  private readonly host: LibraryHost;
  private readonly node: number;
  private readonly life: number;

  constructor(program: Program, host: LibraryHost, node: number) {
    this.program = program;
    this.host = host;
    this.node = node;
    const { id, voters, members, settings, disk, seed } = host;
    this.perform('start', { id, voters, members, settings, disk, seed, random: host.random() });
    this.life = program.life;
  }

  send(event: keyof typeof EVENTS, values: readonly unknown[]): boolean {
    return this.perform(event, Object.fromEntries(EVENT_FIELDS[event].map((name, i) => [name, values[i]])));
  }

  stop(): void {
    if (this.program.life === this.life) this.program.ask(stoppedSchema, { event: 'stop', node: this.node });
  }

  /** Sends an event, and carries out the answer. Returns false if the node refused. */
  private perform(event: string, fields: object): boolean {
    const { program, host, node } = this;
    try {
      const answer = program.ask(answerSchema, { event, node, now: host.now(), ...fields });
      if ('error' in answer) throw new LibraryFailure(answer.error);
      this.status = answer.status;
      for (const effect of answer.do) this.carryOut(effect);
      return !answer.refused;
    } catch (error) {
      throw located(error, program.name, event);
    }
  }

  private carryOut(effect: PipedEffect): void {
    const { host } = this;
    if (effect.type === 'send') {
      const { snapshot, ...about } = effect.about;
      host.send(effect.to, effect.body, { ...about, ...(snapshot === null ? {} : { snapshot }) });
    } else if (effect.type === 'write') {
      if (effect.id === 0) host.write(effect.records);
      else host.write(effect.records, () => void this.send('stored', [effect.id]));
    } else if (effect.type === 'writeAndWait') {
      host.writeAndWait(effect.records);
    } else {
      const values = EFFECT_FIELDS[effect.type].map((name): unknown => Reflect.get(effect, name));
      callHost(host, effect.type, values);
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
