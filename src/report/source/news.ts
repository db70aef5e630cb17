/**
 * Selects the news of a run that a generated script mentions in its comments: the most important events after
 * each fault, and those of the whole run for the head of the script.
 */
import { assert } from '../../base/assert.ts';
import { firstConfiguration } from '../../debug/scenario/cluster-plan.ts';
import { Observed } from '../../debug/scenario/observed.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Observer } from '../../kernel/observer.ts';
import { type Happening, Trace, type TracedEvent } from '../../kernel/trace.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { type Outcome, run } from '../../run/run.ts';
import type { System } from '../../system-interface/system.ts';
import { enumerated } from '../../system-interface/words.ts';
import { Causes } from '../runs/timeline-causes.ts';
import { describeEvent } from '../runs/timeline-lines.ts';
import { capitalised, shortened } from './code.ts';

/** The outcome of a run with what its observers recorded. */
export interface Seen {
  readonly outcome: Outcome;
  readonly trace: Trace;
  /** Whether all observers agreed that the system had recovered. */
  readonly recovered: boolean;
  /** The first term that had two leaders. */
  readonly twoLeadersOf: number | null;
}

/** A piece of news. `text` is a sentence without the full stop. */
interface News {
  readonly event: number;
  readonly timeUs: Micros;
  readonly text: string;
  /** 0 is the most important. */
  readonly rank: number;
}

/** The maximum number of sentences after a fault. */
const MOST = 4;
/** The maximum number of sentences in the head of a script, without the violation. */
const MOST_AT_HEAD = 6;

export function seeRun(testCase: Case, system: System): Seen {
  const trace = new Trace(system.narrate.changes());
  const observed = new Observed(firstConfiguration({ nodes: testCase.plan.nodes.length }));
  let recovered = false;
  const last: Observer = { settled: () => (recovered = true) };
  const outcome = run(testCase, system, [trace.watch, observed.watch, () => last]);
  const twice = observed.elections.find(({ term, node }) =>
    observed.elections.some((other) => other.term === term && other.node !== node),
  );
  return { outcome, trace, recovered, twoLeadersOf: twice?.term ?? null };
}

/**
 * Divides a run at its faults with a fixed time. The first part contains the events before the first of these
 * faults.
 */
export function stretches(trace: Trace): readonly (readonly TracedEvent[])[] {
  const found: TracedEvent[][] = [[]];
  for (const traced of trace.events) {
    if (traced.happenings.some(isTimedFault)) found.push([]);
    const last = found.at(-1);
    assert(last !== undefined, 'there is a first stretch');
    last.push(traced);
  }
  return found;
}

function isTimedFault(happening: Happening): boolean {
  return happening.type === 'fault' && happening.subject === null && 'at' in happening.action;
}

/** A crash that a fault with a fixed time caused. `ordinal` counts the crashes of its node from 1. */
export interface CrashOf {
  readonly node: NodeId;
  readonly ordinal: number;
}

/** Returns the crash at the start of each part of the run, or null if the part starts with something else. */
export function crashesOf(trace: Trace): readonly (CrashOf | null)[] {
  const crashes = new Map<NodeId, number>();
  return stretches(trace).map((events) => {
    let first: CrashOf | null = null;
    events.forEach(({ happenings }, i) => {
      for (const happening of happenings) {
        if (happening.type !== 'crashed') continue;
        const { node } = happening;
        const ordinal = (crashes.get(node) ?? 0) + 1;
        crashes.set(node, ordinal);
        if (i === 0 && happenings.some(isTimedCrash)) first ??= { node, ordinal };
      }
    });
    return first;
  });
}

function isTimedCrash(happening: Happening): boolean {
  return isTimedFault(happening) && happening.type === 'fault' && happening.action.type === 'crash';
}

/** Returns for each part of the run the sentences about its news and about its violations. */
export function describeStretches(
  trace: Trace,
  system: System,
  violations: readonly Violation[],
  target: Violation,
): readonly (readonly string[])[] {
  const causes = new Causes(trace.events);
  return stretches(trace).map((events, i, all) => {
    const news = events
      .flatMap((traced) => newsOf(traced, causes, system))
      .filter(({ text }) => !isShown(text, i))
      // The event of the violation is always mentioned.
      .map((each) => (each.event === target.event ? { ...each, rank: -1 } : each));
    const upTo = all[i + 1]?.[0]?.event ?? Infinity;
    const from = events[0]?.event ?? Infinity;
    const seen = violations.filter(({ event, checker }) => event >= from && event < upTo && checker === target.checker);
    return [...chosen(news, MOST).map(({ text }) => `${text}.`), ...seen.map(describeViolation)];
  });
}

/** Whether the script shows this already: in the statement of a crash, or in the options of the cluster. */
function isShown(text: string, stretch: number): boolean {
  return stretch === 0
    ? /^Node \d+ starts as/.test(text)
    : /^Node \d+ crashes \(all its writes were on disk\)$/.test(text);
}

function describeViolation({ checker, message }: Violation): string {
  return `Here ${checker} reports a violation: ${shortened(message)}`;
}

/** Describes in a few sentences what led to the violation, with the last few events of each important kind. */
export function describeBriefly(trace: Trace, system: System, target: Violation): readonly string[] {
  const causes = new Causes(trace.events);
  const all = trace.events
    .filter(({ event }) => event <= target.event)
    .flatMap((traced) => newsOf(traced, causes, system));
  const best = AT_HEAD.flatMap(({ kind, most }) => all.filter(({ text }) => kind.test(text)).slice(-most));
  const atLast = all.filter(({ event }) => event === target.event);
  const described = new Set([...atLast, ...best].slice(0, MOST_AT_HEAD));
  return all.filter((news) => described.has(news)).map(({ text }) => `${text}.`);
}

const AT_HEAD: readonly { readonly kind: RegExp; readonly most: number }[] = [
  { kind: /becomes leader/, most: 2 },
  { kind: /crashes/, most: 2 },
  { kind: /truncates|installs|refuses to run/, most: 1 },
  { kind: /votes for node/, most: 2 },
  { kind: /commits up to|answers request/, most: 1 },
  { kind: /switches to|steps down|becomes candidate/, most: 1 },
];

/** Selects the most important news, in their order. Of equally important ones, it selects the latest. */
function chosen(news: readonly News[], most: number): readonly News[] {
  const best = news.toSorted((a, b) => a.rank - b.rank || b.event - a.event).slice(0, most);
  return news.filter((each) => best.includes(each));
}

function newsOf(traced: TracedEvent, causes: Causes, system: System): readonly News[] {
  const lines = describeEvent(traced, causes, system.narrate).filter(({ weight }) => weight === 'news');
  return lines.flatMap(({ subject, clauses: done }) => {
    const clauses = isParticipant(subject) ? noteworthy(done) : [];
    if (clauses.length === 0) return [];
    const described = enumerated(clauses);
    const { event, timeUs } = traced;
    return [{ event, timeUs, text: capitalised(shortened(`${subject} ${described}`)), rank: rankOf(described) }];
  });
}

/** Whether the subject is a node or a client. Faults are statements of the script, so they need no comment. */
function isParticipant(subject: string): boolean {
  return /^(?:node|client) /.test(subject);
}

/** Removes clauses about messages, and clauses that follow from another clause. */
function noteworthy(done: readonly string[]): readonly string[] {
  const clauses = done.filter((clause) => !SMALL_TALK.test(clause));
  return clauses.filter(
    (clause) => !FOLLOWS.some(({ what, from }) => what.test(clause) && clauses.some((other) => from.test(other))),
  );
}

const SMALL_TALK = new RegExp(
  `^(?:${[
    'sends',
    'does not receive',
    'now has',
    'starts operation',
    'tries operation',
    'network ',
    'fault: ',
    'client \\d+ (?:starts|sends|tries)',
  ].join('|')})`,
);

const FOLLOWS: readonly { readonly what: RegExp; readonly from: RegExp }[] = [
  { what: /^applies /, from: /^commits up to / },
  { what: /^client \d+ finishes /, from: /^answers request / },
];

const RANKS: readonly RegExp[] = [
  /becomes leader|crashes|truncates|refuses to run|installs|steps down/,
  /votes for node|becomes candidate|commits up to|switches to|answers request|appends entr/,
  /starts as|recognizes|applies|moves to term/,
];

function rankOf(text: string): number {
  const rank = RANKS.findIndex((pattern) => pattern.test(text));
  return rank < 0 ? RANKS.length : rank;
}
