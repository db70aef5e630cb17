/**
 * Makes a run explicit. Clients, triggers and timers are replaced by their individual actions, each as a
 * fault with a time. Decisions of the seed are replaced by those individual decisions that differ from the
 * fallback. The result is a list that can be shortened.
 */
import type { Fault, Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Case, ChoiceTable } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { type Conversation, type FailingCase, tryEach } from './conversation.ts';
import { type Happened, whatHappened } from './happened.ts';

/** Returns null if the violation disappears whenever the run is written out as single actions. */
export function* writeOut({ testCase }: FailingCase, system: System): Conversation<FailingCase | null> {
  const taken = yield* tryEach('listing decisions', waysToWrite(testCase, whatHappened(testCase, system)));
  return taken?.failing ?? null;
}

type Decisions = { readonly [decision: string]: Json };

/**
 * Returns explicit versions of a run, from the simplest to the most faithful. The simplest has the `still`
 * fallback and no decisions. Some runs need the later versions: a trigger can inject a fault between two
 * effects of a node, which a fault with a time cannot, and with the `calm` fallback timers also fire by
 * themselves.
 */
export function waysToWrite(testCase: Case, happened: Happened): readonly Case[] {
  const { plan } = testCase;
  const played = withoutClients(plan);
  const { requests, struck, fired, decisions } = happened;
  const isFired = (fault: Fault): boolean =>
    fault.type === 'fireTimer' && fired.some(({ timer }) => timer === fault.timer);
  const inPlan = plan.faults.filter((fault) => !isFired(fault));
  const timed = [...inPlan.filter((fault) => 'at' in fault), ...requests];
  const atTimes = [...timed, ...fired, ...struck.filter((fault) => !isFired(fault))];
  const byTriggers = [...timed, ...fired, ...inPlan.filter((fault) => 'when' in fault)];
  const ofWorld = without(decisions, 'client/', 'timer/');
  const tables = [{}, without(ofWorld, 'net/'), without(ofWorld, 'disk/'), ofWorld];
  const write = (faults: readonly Fault[], fallback: ChoiceTable['fallback'], overrides: Decisions): Case => ({
    ...testCase,
    plan: { ...played, faults: inOrder(faults) },
    choices: { fallback, overrides },
  });
  return [
    ...[atTimes, byTriggers].flatMap((faults) => tables.map((overrides) => write(faults, 'still', overrides))),
    write(
      [...plan.faults.filter((fault) => 'at' in fault), ...requests, ...struck],
      'calm',
      without(decisions, 'client/'),
    ),
    write([...plan.faults, ...requests], 'calm', without(decisions, 'client/')),
    { ...testCase, choices: { fallback: 'calm', overrides: decisions } },
  ];
}

function withoutClients(plan: Plan): Plan {
  const { operator: _operator, ...workload } = plan.workload;
  return { ...plan, workload: { ...workload, clients: 0 } };
}

function without(decisions: Decisions, ...subjects: readonly string[]): Decisions {
  return Object.fromEntries(
    Object.entries(decisions).filter(([id]) => !subjects.some((subject) => id.startsWith(subject))),
  );
}

/** Sorts faults by time, triggered ones first. Faults with the same time keep their order. */
export function inOrder(faults: readonly Fault[]): readonly Fault[] {
  const timeOf = (fault: Fault): number => ('at' in fault ? fault.at : -1);
  return [...faults].sort((one, other) => timeOf(one) - timeOf(other));
}
