/**
 * Records a run as a list of individual incidents with their times: client requests, triggered faults, timers
 * that fired, and random decisions that differ from the `still` fallback.
 */
import { reaches } from '../../facts/severity.ts';
import { CalmChoices } from '../../kernel/calm-choices.ts';
import { PROBE } from '../../kernel/clients.ts';
import { deviationsOf } from '../../kernel/deviations.ts';
import { drive } from '../../kernel/drive.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Fault, FaultAction } from '../../kernel/plan.ts';
import type { Json, Target } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { retarget } from '../../run/plans/fault-targets.ts';
import { makeChoices, prepare } from '../../run/run.ts';
import type { System } from '../../system-interface/system.ts';

export interface Happened {
  /** Requests of clients and the operator, at the time when they reached their node. */
  readonly requests: readonly Fault[];
  /** Faults that triggers injected, and actions of the operator other than requests. */
  readonly struck: readonly Fault[];
  /** Timers that fired, but only those whose delay is drawn from a range. */
  readonly fired: readonly (Fault & { readonly type: 'fireTimer' })[];
  /** Decisions that differ from the `still` fallback (`CalmChoices`). */
  readonly decisions: { readonly [decision: string]: Json };
}

/** Runs a case up to its violation. */
export function whatHappened(testCase: Case, system: System): Happened {
  const { plan, stopAt } = testCase;
  const deviations = deviationsOf(makeChoices(plan, testCase.choices), new CalmChoices(plan.nodes, true));
  const requests: Request[] = [];
  const struck: Fault[] = [];
  const fired: (Fault & { readonly type: 'fireTimer' })[] = [];
  const inPlan = new Set<FaultAction>(plan.faults.filter((fault) => 'at' in fault));
  const asked = new Map<string, Json>();
  const attempts = new Map<number, number>();
  const pauses = new Map<NodeId, { readonly fromUs: Micros; readonly untilUs: Micros }>();
  let isHealed = false;
  const watch = (moment: Moment): Observer => ({
    phase(name) {
      isHealed ||= name === 'heal';
    },
    fault(action, subject) {
      if (!inPlan.has(action)) struck.push(timed(action, subject, moment.nowUs));
    },
    invoked(client, operation, command: Json) {
      asked.set(`${client}/${operation}`, command);
    },
    attempted(client, operation, _request, node) {
      // The probe does the same after every heal.
      if (client === PROBE && isHealed) return;
      const nth = (attempts.get(client) ?? 0) + 1;
      attempts.set(client, nth);
      if (deviations.decided(`client/${client}/request/${nth}/lost`) === true) return;
      const delayUs = Number(deviations.decided(`client/${client}/request/${nth}/delay`) ?? 0);
      const played =
        client > plan.workload.clients ? {} : { client: client === PROBE ? PLAYED_PROBE : client, operation };
      const command = asked.get(`${client}/${operation}`) ?? null;
      requests.push({ at: moment.nowUs + delayUs, type: 'request', node, command, ...played });
    },
    paused(node, untilUs) {
      pauses.set(node, { fromUs: moment.nowUs, untilUs });
    },
    stepped(node, event) {
      if (event.type !== 'timer') return;
      // A timer that expires while its node is paused fires first when the node continues. It is recorded at
      // the start of the pause.
      const pause = pauses.get(node);
      const at = pause?.untilUs === moment.nowUs ? pause.fromUs : moment.nowUs;
      fired.push({ at, type: 'fireTimer', node, timer: event.timer });
    },
  });
  const running = prepare(testCase, system, deviations.choices, [watch]);
  const { violations } = running.inspection;
  try {
    drive(running.simulator, running.protocol, Infinity, () => stopAt !== 'end' && reaches(violations, stopAt));
  } catch {
    // The error may be the violation itself. Only the incidents before it are needed.
  }
  const decisions = deviations.table();
  const ranged = new Set(
    Object.keys(decisions)
      .filter((id) => id.startsWith('timer/'))
      .map(timerOf),
  );
  return {
    requests: requests.map((request) => (isRepeated(request, requests) ? request : alone(request))),
    struck,
    fired: fired.filter(({ node, timer }) => ranged.has(`timer/${node}/${timer}`)),
    decisions,
  };
}

/** The probe reads during the chaos. A fault can't send requests as client 0. */
const PLAYED_PROBE = 1_000_000;

type Request = Fault & { readonly type: 'request' };

/** Whether the client sent this operation more than once. */
function isRepeated({ client, operation }: Request, requests: readonly Request[]): boolean {
  return requests.filter((other) => other.client === client && other.operation === operation).length > 1;
}

/** Removes the operation number, which is only needed to connect several attempts. */
function alone({ operation: _operation, ...request }: Request): Request {
  return request;
}

/** Removes the ordinal from a decision such as `timer/1/election/3`. */
function timerOf(decision: string): string {
  return decision.slice(0, decision.lastIndexOf('/'));
}

/**
 * Converts an action into a fault with a fixed time, and replaces `subject` by the node that triggered it.
 */
function timed(
  action: FaultAction & { readonly when?: unknown; readonly afterUs?: unknown },
  subject: NodeId | null,
  at: Micros,
): Fault {
  const { when: _when, afterUs: _afterUs, ...bare } = action;
  return eachOnce(retarget({ at, ...bare }, (target) => (target === 'subject' ? (subject ?? target) : target)));
}

/**
 * Keeps each node only in its first group of a partition. A node can be in two groups after `subject` was
 * replaced by it.
 */
function eachOnce(fault: Fault): Fault {
  if (!('groups' in fault)) return fault;
  const seen = new Set<Target>();
  const groups = fault.groups.map((group) =>
    group.filter((target) => {
      const isNew = !seen.has(target);
      seen.add(target);
      return isNew;
    }),
  );
  return { ...fault, groups: groups.filter((group) => group.length > 0) };
}
