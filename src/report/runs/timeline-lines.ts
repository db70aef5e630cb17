/**
 * Describes one event of a trace as lines of a timeline: who did what and why, and how important it is.
 */
import { at, unreachable } from '../../base/assert.ts';
import { printable } from '../../base/printable.ts';
import { PROBE } from '../../kernel/clients.ts';
import { typeOf } from '../../kernel/faults/fault-types.ts';
import type { Happening, TracedEvent } from '../../kernel/trace.ts';
import type { Micros, NodeEvent } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { listOf } from '../../system-interface/words.ts';
import { describeCrash, describeDiskFailure, describeFault, describeLoss } from './fault-words.ts';
import { Sentence } from './sentence.ts';
import { type Causes, describeCause, type NameOf } from './timeline-causes.ts';

export interface Line {
  readonly timeUs: Micros;
  /** Null if it happened between two events, such as the loss of a message on a cut link. */
  readonly event: number | null;
  /** A node, a client, `network` or `fault:`. Followed by `text`, it forms a sentence. */
  readonly subject: string;
  readonly text: string;
  /** The same as `text`, with one sentence for each action. */
  readonly sentences: readonly string[];
  /** The actions without the event that caused them, such as "becomes leader of term 2". */
  readonly clauses: readonly string[];
  /** The cause in a few words. */
  readonly cause: string | null;
  /** `news` gets a line in the timeline, `folded` events are only counted, and `nothing` is left out. */
  readonly weight: 'news' | 'folded' | 'nothing';
}

type Of<T extends Happening['type']> = Happening & { readonly type: T };

/** `operator` is the client number of the operator. */
export function describeEvent(
  traced: TracedEvent,
  causes: Causes,
  narrator: Narrator,
  operator?: number,
): readonly Line[] {
  const nameOf = (client: number): string =>
    client === PROBE ? 'probe' : client === operator ? 'operator' : `client ${client}`;
  const sentence = new Sentence();
  const losses: Line[] = [];
  const happenings: ShownHappening[] = [];
  for (const happening of traced.happenings) {
    if (happening.type === 'undelivered') losses.push(lossLine(traced, happening, narrator));
    else if (happening.type !== 'fault' || !isShownElsewhere(happening, traced, causes)) happenings.push(happening);
  }
  for (let i = 0; i < happenings.length; i++) {
    const happening = at(happenings, i);
    if (happening.type === 'sent') i = describeSent(sentence, happening, happenings, i, narrator);
    else if (happening.type === 'did') i = describeDone(sentence, happening, happenings, i, narrator);
    else describeHappening(sentence, happening, traced, narrator, nameOf);
  }
  const { subject, text, sentences, clauses } = sentence;
  if (subject === null) return losses;
  const { timeUs, event } = traced;
  const weight = !sentence.isQuiet ? 'news' : isWorkOfDisk(traced) ? 'nothing' : 'folded';
  const cause = describeCause(traced, causes, nameOf);
  return [{ timeUs, event, subject, text, sentences, clauses, cause, weight }, ...losses];
}

type ShownHappening = Exclude<Happening, Of<'undelivered'>>;

/** Every write ends with such events: the sync is complete, and its node learns of it. */
function isWorkOfDisk({ happenings: [first] }: TracedEvent): boolean {
  return first?.type === 'durable' || (first?.type === 'stepped' && first.event.type === 'resumed');
}

/** The subject of `network partition: ...` is the network. Other faults follow after `fault:`. */
function addFault(sentence: Sentence, { action, subject, nodes = [] }: Of<'fault'>, narrator: Narrator): void {
  const text = describeFault(action, { subject, nodes, command: (command) => narrator.command(command) });
  const [first = '', ...rest] = text.split(' ');
  if (first === 'network') sentence.add(first, rest.join(' '));
  else sentence.add('fault:', text);
}

function describeHappening(
  sentence: Sentence,
  happening: Exclude<ShownHappening, Of<'sent' | 'did'>>,
  traced: TracedEvent,
  narrator: Narrator,
  nameOf: NameOf,
): void {
  switch (happening.type) {
    case 'phase':
      if (happening.name === 'heal') sentence.open('network', 'heals, all faults end and crashed nodes restart', true);
      break;
    case 'fault':
      addFault(sentence, happening, narrator);
      break;
    case 'booted':
      addChanges(sentence, happening);
      if (happening.torn) sentence.add(`node ${happening.node}`, 'discards the torn record at the end of its journal');
      break;
    case 'refused':
      sentence.add(`node ${happening.node}`, `refuses to run (${happening.reason})`);
      break;
    case 'crashed':
      sentence.add(`node ${happening.node}`, describeCrash(happening.damage));
      break;
    case 'diskFailed':
      sentence.add(`node ${happening.node}`, describeDiskFailure(happening.failure));
      break;
    case 'paused':
      sentence.add(`node ${happening.node}`, 'pauses');
      break;
    case 'retired':
      sentence.add(`node ${happening.node}`, 'is shut down for good');
      break;
    case 'stepped': {
      const { node, event } = happening;
      sentence.open(`node ${node}`, narrator.event(event), isNewsInItself(event, node, narrator));
      addChanges(sentence, happening);
      break;
    }
    // The line about the original message mentions the copy.
    case 'duplicated':
      break;
    case 'durable':
      sentence.open(`node ${happening.node}`, 'finishes writing to disk', false);
      break;
    case 'invoked':
      sentence.add(
        nameOf(happening.client),
        `starts operation ${happening.operation} to ${narrator.command(happening.command)}`,
      );
      break;
    case 'attempted':
      sentence.add(nameOf(happening.client), describeAttempt(happening, traced));
      break;
    case 'returned':
      sentence.add(nameOf(happening.client), `finishes operation ${happening.operation} (${happening.answer.type})`);
      break;
    default:
      unreachable(happening);
  }
}

function addChanges(sentence: Sentence, { node, changes }: Of<'booted' | 'stepped'>): void {
  for (const { text } of changes) if (text !== null) sentence.add(`node ${node}`, text);
}

/** Whether other lines of the timeline show the fault, so that it needs no line of its own. */
function isShownElsewhere({ action }: Of<'fault'>, { event, happenings }: TracedEvent, causes: Causes): boolean {
  const { shownBy } = typeOf(action);
  if (shownBy === undefined || shownBy === 'always') return shownBy === 'always';
  return shownBy === 'consequences' ? causes.has(event) : happenings.some(({ type }) => type === shownBy);
}

/**
 * Requests are always news, and messages are if the timeline also mentions that they were sent. Timers and writes
 * are news only if they have effects.
 */
function isNewsInItself(event: NodeEvent, node: number, narrator: Narrator): boolean {
  if (event.type === 'request') return true;
  return event.type === 'message' && narrator.effect({ type: 'send', to: node, message: event.message }) !== null;
}

/**
 * Describes equal messages to several nodes in one clause. Returns the position of the last happening that this
 * clause covers.
 */
function describeSent(
  sentence: Sentence,
  first: Of<'sent'>,
  happenings: readonly ShownHappening[],
  from: number,
  narrator: Narrator,
): number {
  const words = narrator.message(first.message);
  const receivers: number[] = [];
  const doubled: number[] = [];
  let last = from;
  for (let i = from; i < happenings.length; i++) {
    const next = happenings[i];
    if ((next?.type !== 'sent' && next?.type !== 'duplicated') || next.node !== first.node) break;
    if (narrator.message(next.message) !== words) break;
    (next.type === 'sent' ? receivers : doubled).push(next.to);
    last = i;
  }
  const alone = narrator.effect({ type: 'send', to: first.to, message: first.message });
  if (alone === null) return last;
  const subject = `node ${first.node}`;
  const distinct = receivers.filter((receiver, i) => receivers.indexOf(receiver) === i);
  if (distinct.length > 1) sentence.add(subject, `sends ${words} to ${listOf('node', distinct)}`);
  else sentence.add(subject, receivers.length === 1 ? alone : `${alone} ${receivers.length} times`);
  if (doubled.length > 0) sentence.add('network', `duplicates the message to ${listOf('node', doubled)}`);
  return last;
}

/**
 * Describes consecutive applied commands in one clause. Returns the position of the last happening that this
 * clause covers.
 */
function describeDone(
  sentence: Sentence,
  first: Of<'did'>,
  happenings: readonly ShownHappening[],
  from: number,
  narrator: Narrator,
): number {
  const described = narrator.effect(first.effect);
  let last = from;
  let lastIndex = 0;
  for (let i = from; i < happenings.length; i++) {
    const next = happenings[i];
    if (next?.type !== 'did' || next.effect.type !== 'apply') break;
    last = i;
    lastIndex = next.effect.index;
  }
  if (first.effect.type === 'apply' && last > from) {
    sentence.add(`node ${first.node}`, `applies entries ${first.effect.index} to ${lastIndex}`);
  } else if (described !== null) {
    sentence.add(`node ${first.node}`, described);
  }
  return last;
}

function describeAttempt({ client, operation, request, node }: Of<'attempted'>, { happenings }: TracedEvent): string {
  const isFirst = happenings.some(
    (other) => other.type === 'invoked' && other.client === client && other.operation === operation,
  );
  return isFirst
    ? `sends request ${request} to node ${node}`
    : `tries operation ${operation} again with request ${request} to node ${node}`;
}

function lossLine(
  { timeUs, event }: TracedEvent,
  { from, node, message, reason }: Of<'undelivered'>,
  narrator: Narrator,
): Line {
  const isWorthIt = narrator.effect({ type: 'send', to: node, message }) !== null;
  const subject = `node ${node}`;
  const text = printable(
    `does not receive ${narrator.message(message)} from node ${from} because ${describeLoss(reason)}`,
  );
  return {
    timeUs,
    event: reason === 'lost' || reason === 'dropped' ? event : null,
    subject,
    text,
    sentences: [`${subject} ${text}`],
    clauses: [text],
    cause: null,
    weight: isWorthIt ? 'news' : 'folded',
  };
}
