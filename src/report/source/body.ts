/**
 * Writes the statements of a script: the cluster, each fault at its time with comments about its effects, and the
 * final checks.
 */
import {
  type ClusterOptions,
  DEFAULT_STEP_MS,
  type LogContent,
  type TriggeredFault,
} from '../../debug/scenario/cluster-plan.ts';
import type { Violation } from '../../facts/checker.ts';
import { describeDecision } from '../../kernel/decisions/decisions.ts';
import type { Kept } from '../../kernel/faults/fault-type.ts';
import type { Plan, TimedFault } from '../../kernel/plan.ts';
import { duration, nth } from '../../kernel/words.ts';
import type { NodeId } from '../../protocol.ts';
import type { System } from '../../system-interface/system.ts';
import type { FaultContext } from '../runs/fault-words.ts';
import { actionCode, faultSentence } from './actions.ts';
import {
  call,
  capitalised,
  Code,
  comment,
  inMs,
  literal,
  numeral,
  quoted,
  quotedLines,
  Remarked,
  shortened,
  tame,
} from './code.ts';
import { commandCode, type Imports } from './command-code.ts';
import { type Seen, describeStretches } from './news.ts';

interface Parts {
  /** Its faults with a fixed time are sorted by time. */
  readonly plan: Plan;
  readonly options: ClusterOptions;
  /** For each fault with a fixed time, what remains on disk if it is a crash. */
  readonly kept: readonly Kept[];
  readonly target: Violation;
  readonly system: System;
  readonly broken: Seen;
  readonly correct: Seen | null;
  /** `bodyOf` adds the functions that the script calls. */
  readonly imports: Imports;
}

const INDENT = '    ';

export function bodyOf(parts: Parts): readonly string[] {
  const clients = clientsOf(parts.plan);
  const steps = stepLines(parts, clients);
  const text = steps.join('\n');
  const cluster = `${INDENT}const cluster = world.cluster(${literal(optionsCode(parts), INDENT, 31)});`;
  const used = clients.filter(({ name }) => text.includes(`${name}.ask(`));
  return [
    cluster,
    ...used.map(({ name, code }) => `${INDENT}const ${name} = ${code};`),
    ...steps,
    '',
    ...checkLines(parts),
  ];
}

/** Adds comments that describe the decisions and the triggered faults. */
function optionsCode({ options, imports, system, plan }: Parts): object {
  const { decisions, triggers, log, logs } = options;
  return {
    ...options,
    ...(log === undefined ? {} : { log: contentCode(log, imports) }),
    ...(logs === undefined
      ? {}
      : {
          logs: Object.fromEntries(
            Object.entries(logs).map(([node, content]) => [node, contentCode(content, imports)]),
          ),
        }),
    ...(decisions === undefined
      ? {}
      : {
          decisions: Object.fromEntries(
            Object.entries(decisions).map(([id, value]) => [
              id,
              new Remarked(`${capitalised(describeDecision(id, value))}.`, value),
            ]),
          ),
        }),
    ...(triggers === undefined
      ? {}
      : { triggers: triggers.map((fault) => new Remarked(describeTrigger(fault, plan, system), fault)) }),
  };
}

function contentCode(log: LogContent, imports: Imports): readonly unknown[] {
  return log.map((entry) => {
    if (typeof entry === 'number' || entry.command === null) return entry;
    return { term: entry.term, command: commandCode(entry.command, imports) ?? entry.command };
  });
}

function describeTrigger(fault: TriggeredFault, { nodes }: Plan, system: System): string {
  const {
    when: { point, node, nth: count, side },
    afterUs = 0,
    ...action
  } = fault;
  const who = node === undefined ? 'any node' : `node ${node}`;
  const how = side === 'before' ? 'Just before' : side === 'after' ? 'Just after' : 'After';
  const durable = side === 'durable' ? ', once that write is on disk' : '';
  const later = afterUs === 0 ? '' : `, and ${duration(afterUs)} later`;
  const what = faultSentence(action, contextOf(nodes, system)) ?? '';
  return `${how} ${who} reaches "${point}" for the ${nth(count)} time${durable}${later}: ${what}`;
}

function contextOf(nodes: readonly NodeId[], system: System): FaultContext {
  return { subject: null, nodes, command: (command) => system.narrate.command(command) };
}

interface ClientName {
  readonly client: number;
  readonly name: string;
  /** The call that creates it. */
  readonly code: string;
}

function clientsOf({ faults }: Plan): readonly ClientName[] {
  const numbers = new Set(
    faults.flatMap((fault) => (fault.type === 'request' && fault.client !== undefined ? [fault.client] : [])),
  );
  const ordered = [...numbers].sort((a, b) => a - b);
  return ordered.map((client, i) => ({
    client,
    name: `client${client}`,
    code: client === (ordered[i - 1] ?? 0) + 1 ? 'cluster.client()' : `cluster.client(${client})`,
  }));
}

/** Writes the statements up to the end of the run. */
function stepLines(parts: Parts, clients: readonly ClientName[]): readonly string[] {
  const { plan, kept, target, system, broken, imports } = parts;
  const stepUs = plan.network.held ? (parts.options.stepMs ?? DEFAULT_STEP_MS) * 1000 : 0;
  const described = describeStretches(broken.trace, system, broken.outcome.violations, target);
  const timed = plan.faults.filter((fault) => 'at' in fault);
  const style = {
    indent: INDENT,
    imports,
    clientName: (client: number): string => clients.find((known) => known.client === client)?.name ?? 'cluster',
  };
  const lines: string[] = [];
  let nowUs = 0;
  const pass = (untilUs: number, stretch: number): void => {
    if (untilUs > nowUs) lines.push(`${INDENT}cluster.run(${inMs(untilUs - nowUs)});`);
    nowUs = Math.max(nowUs, untilUs);
    for (const sentence of described[stretch] ?? []) lines.push(...comment(sentence, INDENT));
  };
  const isOpening = openings(timed, described, plan, system);
  timed.forEach((fault, i) => {
    const { at, ...action } = fault;
    pass(at - stepUs, i);
    const opening = isOpening[i];
    if (typeof opening === 'string') lines.push('', `${INDENT}world.tell(${quotedLines(opening, INDENT, 11)});`);
    lines.push(actionCode(action, kept[i] ?? {}, style));
    nowUs = at;
  });
  const { chaosUs, calmUs } = plan.phases;
  const rest = described[timed.length] ?? [];
  if (calmUs === 0) pass(chaosUs, timed.length);
  else lines.push('', ...recoverLines(parts, nowUs), ...rest.flatMap((sentence) => comment(sentence, INDENT)));
  return lines;
}

/**
 * Returns the text that introduces each group of faults, at the position of the group's first fault. A new group
 * starts after news, because the comments about them separate the statements.
 */
function openings(
  timed: readonly TimedFault[],
  described: readonly (readonly string[])[],
  { nodes }: Plan,
  system: System,
): readonly (string | null)[] {
  const opened: (string | null)[] = timed.map(() => null);
  let first: number | null = null;
  let sentences: string[] = [];
  timed.forEach((fault, i) => {
    if ((described[i] ?? []).length > 0 || sentences.length >= MOST_SENTENCES) first = null;
    const sentence = faultSentence(fault, contextOf(nodes, system));
    if (sentence === null) return;
    if (first === null) {
      first = i;
      sentences = [];
    }
    sentences.push(shortened(tame(sentence)));
    opened[first] = sentences.join(' ');
  });
  return opened;
}

const MOST_SENTENCES = 3;

/** The script expects the cluster to recover if it does so without the mutant. */
function recoverLines({ plan, correct }: Parts, nowUs: number): readonly string[] {
  const { chaosUs, calmUs } = plan.phases;
  const options = { afterMs: new Code(inMs(chaosUs - nowUs)), withinMs: new Code(inMs(calmUs)) };
  const recover = call('cluster.recover', [options], INDENT);
  const isStated = correct === null || correct.recovered;
  return [
    `${INDENT}world.tell('All faults end: the network heals, and crashed nodes restart.');`,
    `${INDENT}${isStated ? `world.expect('the cluster recovers', ${recover})` : recover};`,
  ];
}

/** Writes the final checks. They pass without the mutant. */
function checkLines({ target, broken }: Parts): readonly string[] {
  const lines: string[] = [];
  const { twoLeadersOf: term } = broken;
  if (target.checker === 'election-safety' && term !== null) {
    const what = quoted(`term ${term} has at most one leader`);
    lines.push(`${INDENT}world.expect(${what}, cluster.leadersOf(${numeral(term)}).length <= 1);`);
  }
  return [...lines, `${INDENT}world.expectNoViolation(cluster);`];
}
