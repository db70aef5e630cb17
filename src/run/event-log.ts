/**
 * Logs everything that a run does, event by event. It keeps a hash of each event and a description of the
 * first events. Comparing the logs of two runs of the same case finds the first event that differs
 * (`replay --verify`).
 */
import { hashText, hashWords } from '../base/digest.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import type { Effect, Micros, NodeEvent, NodeId } from '../protocol.ts';
import type { Narrator } from '../system-interface/system.ts';
import type { Outcome } from './run.ts';

/** The number of events that are described. Later events have only a hash. */
const WORDED_EVENTS = 50_000;
const MOST_WORDS = 2000;

/** The first event at which two runs of the same case differ. */
export interface Difference {
  readonly event: number;
  readonly virtualUs: Micros;
  /** Descriptions of this event in the first and in the second run. */
  readonly first: string;
  readonly second: string;
}

export class EventLog {
  private readonly narrate: Narrator;
  private readonly hashes: number[] = [];
  private readonly times: Micros[] = [];
  private readonly words: string[] = [];

  constructor(narrate: Narrator) {
    this.narrate = narrate;
  }

  /** A `Watcher` that logs one run. */
  readonly watch = (moment: Moment): Observer => {
    const note = (what: string, ...details: readonly unknown[]): void => {
      this.note(moment, `${what} ${details.map(exact).join(' ')}`);
    };
    return {
      phase: (name) => {
        note(`the ${name} phase begins`);
      },
      fault: (action, subject) => {
        note('fault', action, subject);
      },
      booted: (node, _state, recovered) => {
        note(`node ${node} boots on`, recovered);
      },
      refused: (node, reason) => {
        note(`node ${node} refuses to run:`, reason);
      },
      crashed: (node, kept) => {
        note(`node ${node} crashes`, kept);
      },
      paused: (node, untilUs) => {
        note(`node ${node} pauses until`, untilUs);
      },
      retired: (node) => {
        note(`node ${node} is switched off for good`);
      },
      stepped: (node, event, effects) => {
        this.step(moment, node, event, effects);
      },
      persisted: (node, _delta, _then, length) => {
        note(`node ${node} writes, its journal now has the length`, length);
      },
      durable: (node, length) => {
        note(`node ${node} has made durable`, length);
      },
      sent: (from, to, message) => {
        note(`node ${from} sends to node ${to}`, message);
      },
      undelivered: (from, to, message, reason) => {
        note(`from node ${from} to node ${to} is ${reason}`, message);
      },
      duplicated: (from, to, message) => {
        note(`from node ${from} to node ${to} is duplicated`, message);
      },
      applied: (node, index, command, stateHash, tookEffect) => {
        note(`node ${node} applies${tookEffect ? '' : ' without effect'}`, index, command, stateHash);
      },
      invoked: (client, operation, command) => {
        note(`client ${client} invokes`, operation, command);
      },
      attempted: (client, operation, request, node) => {
        note(`client ${client} asks node ${node}`, operation, request);
      },
      replied: (node, request, answer) => {
        note(`node ${node} answers`, request, answer);
      },
      returned: (client, operation, answer) => {
        note(`client ${client} has its answer`, operation, answer);
      },
      ended: (calm) => {
        note('the run ends', calm);
      },
    };
  };

  /** Returns the first event that differs, or null if all events are equal. */
  difference(other: EventLog): Difference | null {
    const events = Math.max(this.hashes.length, other.hashes.length);
    for (let event = 0; event < events; event++) {
      if (this.hashes[event] === other.hashes[event]) continue;
      const virtualUs = this.times[event] ?? other.times[event] ?? 0;
      return { event, virtualUs, ...apart(this.wordsAt(event), other.wordsAt(event)) };
    }
    return null;
  }

  /**
   * Compares the outcomes of two runs whose logs are equal. Returns a difference that no event shows, or
   * null.
   */
  hiddenDifference(first: Outcome, second: Outcome): Difference | null {
    const { digest, events, virtualUs } = first;
    if (digest === second.digest && events === second.events && exact(first) === exact(second)) return null;
    const described = (outcome: Outcome): string =>
      `in a way that no event shows: ${outcome.verdict}, digest ${outcome.digest}`;
    return { event: events, virtualUs, first: described(first), second: described(second) };
  }

  private step(moment: Moment, node: NodeId, event: NodeEvent, effects: readonly Effect[]): void {
    const described = effects.map((effect) => this.narrate.effect(effect)).filter((words) => words !== null);
    const done = described.length === 0 ? '' : `, and ${described.join(', ')}`;
    const words = `node ${node} ${this.narrate.event(event)}${done}`;
    this.note(moment, `${words} ${exact(event)} ${exact(effects)}`);
  }

  private note(moment: Moment, words: string): void {
    const { event } = moment;
    while (this.hashes.length <= event) {
      this.hashes.push(0);
      this.times.push(moment.nowUs);
    }
    this.hashes[event] = hashWords(this.hashes[event] ?? 0, hashWords(hashText(words), moment.nowUs | 0));
    if (event >= WORDED_EVENTS) return;
    const before = this.words[event];
    if (before === undefined) this.words[event] = words.slice(0, MOST_WORDS);
    else if (before.length < MOST_WORDS) this.words[event] = `${before}; ${words}`.slice(0, MOST_WORDS);
  }

  private wordsAt(event: number): string {
    if (event >= this.hashes.length) return 'nothing: the run was over';
    const unseen = event < WORDED_EVENTS ? 'nothing that can be seen' : 'too late in the run to be kept in words';
    return this.words[event] ?? unseen;
  }
}

/** Shortens two texts to the part around their first difference. */
function apart(first: string, second: string): { readonly first: string; readonly second: string } {
  let same = 0;
  while (same < first.length && first[same] === second[same]) same++;
  if (same < 160) return { first: first.slice(0, 400), second: second.slice(0, 400) };
  const cut = (text: string): string => `${text.slice(0, 100)} ... ${text.slice(same - 40, same + 260)}`;
  return { first: cut(first), second: cut(second) };
}

function exact(value: unknown): string {
  if (value === undefined) return '';
  return JSON.stringify(value, (_key, member: unknown) => (typeof member === 'bigint' ? `${member}n` : member));
}
