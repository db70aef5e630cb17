/** The checkers and goals of the register. */
import { type CheckerInfo, ViolationCollector } from '../../facts/violation-collector.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { NodeId } from '../../protocol.ts';
import type { Inspection } from '../../system-interface/system.ts';
import type { Register, RegisterCommand, RegisterResult, RegisterSettings, RegisterState } from './node.ts';
import { registerProbes } from './workload.ts';

type Watch = Observer<Register>;

export function inspectRegister(_settings: RegisterSettings, moment: Moment): Inspection {
  const collector = new ViolationCollector(moment);
  const counts = new Map<Goal, number>(GOALS.map((goal) => [goal, 0]));
  const reached = (goal: Goal): void => {
    counts.set(goal, (counts.get(goal) ?? 0) + 1);
  };
  const watches = [
    noLostWrite(collector, moment),
    singleCopy(collector, moment),
    servesAgain(collector, moment),
    goals(reached),
  ];
  const { violations, unknowns } = collector;
  return { observer: together(watches), violations, unknowns, goals: () => Object.fromEntries(counts) };
}

/** When the primary starts, its journal must contain the newest version that was returned to any client. */
function noLostWrite(collector: ViolationCollector, moment: Moment): Watch {
  const checker: CheckerInfo = {
    name: 'no-lost-write',
    class: 'outcome',
    source: 'a write is durable before it is answered',
  };
  let newest: RegisterResult = { version: 0, value: '' };
  let answeredAt = 0;
  return {
    replied(_node, _request, answer) {
      if (answer.type !== 'ok' || answer.result.version <= newest.version) return;
      newest = answer.result;
      answeredAt = moment.event;
    },
    booted(node, state, recovered) {
      if (node !== state.primary || newest.version === 0) return;
      const found = recovered[newest.version - 1];
      if (found !== undefined && 'value' in found && found.value === newest.value) return;
      collector.report(checker, {
        clause: 'lost',
        message:
          `A client was told that version ${newest.version} is "${newest.value}". Node ${node} came ` +
          `up with a journal of ${recovered.length} records, and there it held ${JSON.stringify(found ?? null)}.`,
        node,
        involves: [answeredAt],
      });
    },
  };
}

/**
 * To its clients, the register must behave like a single copy: each version has one value, and each value has
 * one version. An operation must not return an older version than one that had been returned before the
 * operation started.
 */
function singleCopy(collector: ViolationCollector, moment: Moment): Watch {
  const checker: CheckerInfo = {
    name: 'single-copy',
    class: 'client',
    source: 'one register holds one value at a time',
  };
  const valueOf = new Map<number, string>([[0, '']]);
  const versionOf = new Map<string, number>([['', 0]]);
  /**
   * The newest version that any client has seen, and the event in which it was returned. `newestAtStart`
   * contains the same for the time at which each pending operation started.
   */
  let newest = { version: 0, event: 0 };
  const newestAtStart = new Map<string, typeof newest>();
  /** The event in which a version was first returned, by version and by value. */
  const returnedAt = new Map<number | string, number>();
  return {
    invoked(client, operation) {
      newestAtStart.set(`${client}/${operation}`, newest);
    },
    returned(client, operation, answer) {
      const name = `${client}/${operation}`;
      const least = newestAtStart.get(name);
      newestAtStart.delete(name);
      if (answer.type !== 'ok') return;
      const { version, value } = answer.result;
      const otherValue = valueOf.get(version) ?? value;
      const otherVersion = versionOf.get(value) ?? version;
      if (least !== undefined && version < least.version) {
        collector.report(checker, {
          clause: 'went-back',
          message:
            `Operation ${name} saw version ${version}, ` +
            `but version ${least.version} had been seen before it began.`,
          involves: [least.event],
        });
      }
      if (otherValue !== value) {
        collector.report(checker, {
          clause: 'two-values',
          message: `Operation ${name} saw version ${version} as "${value}"; it was "${otherValue}".`,
          involves: [returnedAt.get(version) ?? 0],
        });
      }
      if (otherVersion !== version) {
        collector.report(checker, {
          clause: 'two-versions',
          message: `Operation ${name} saw "${value}" as version ${version}; it was ${otherVersion}.`,
          involves: [returnedAt.get(value) ?? 0],
        });
      }
      valueOf.set(version, value);
      versionOf.set(value, version);
      for (const seen of [version, value]) if (!returnedAt.has(seen)) returnedAt.set(seen, moment.event);
      if (version > newest.version) newest = { version, event: moment.event };
    },
  };
}

/** After the heal, the test requests must succeed, and no request may remain unanswered. */
function servesAgain(collector: ViolationCollector, moment: Moment): Watch {
  const checker: CheckerInfo = { name: 'serves-again', class: 'outcome', source: 'no fault lasts for ever' };
  const states = new Map<NodeId, RegisterState>();
  let answered = 0;
  let healedAt = 0;
  const waiting = (): number => {
    let sum = 0;
    for (const state of states.values()) sum += state.forwarded.size + state.waiting.size;
    return sum;
  };
  return {
    booted(node, state) {
      states.set(node, state);
    },
    // Clients that waited for this node have asked another one in the meantime.
    retired(node) {
      states.delete(node);
    },
    returned(client, _operation, answer) {
      if (client === 0 && answer.type === 'ok') answered++;
    },
    phase(name) {
      if (name === 'heal') healedAt = moment.event;
    },
    settled: () => waiting() === 0,
    ended(calm) {
      if (!calm) return;
      const probes = registerProbes.length;
      if (answered < probes) {
        collector.report(checker, {
          clause: 'probe-unanswered',
          message: `All was healed, but ${answered} of ${probes} probes were answered.`,
          awaitedSince: healedAt,
        });
      }
      if (waiting() > 0) {
        collector.report(checker, {
          clause: 'left-waiting',
          message: `All was healed, but ${waiting()} requests were left waiting.`,
          awaitedSince: healedAt,
        });
      }
    },
  };
}

const GOALS = [
  'a write was acknowledged',
  'a read was answered',
  'a client was redirected',
  'a forward was answered',
  'a forward was sent again',
  'a write was asked for twice',
  'the primary restarted',
  'a crash lost a write',
  'a torn record was recovered',
] as const;
type Goal = (typeof GOALS)[number];

function goals(reached: (goal: Goal) => void): Watch {
  const commands = new Map<string, RegisterCommand>();
  return {
    invoked(client, operation, command) {
      commands.set(`${client}/${operation}`, command);
    },
    returned(client, operation, answer) {
      const command = commands.get(`${client}/${operation}`);
      commands.delete(`${client}/${operation}`);
      if (answer.type === 'ok') reached(command?.type === 'write' ? 'a write was acknowledged' : 'a read was answered');
    },
    replied(_node, _request, answer) {
      if (answer.type === 'redirect') reached('a client was redirected');
    },
    stepped(_node, event, effects) {
      if (event.type === 'timer' && effects.length > 0) reached('a forward was sent again');
      if (event.type !== 'message') return;
      const { message } = event;
      if (message.type === 'answer') {
        if (effects.length > 0) reached('a forward was answered');
      } else if (message.command.type === 'write' && !effects.some((effect) => effect.type === 'persist')) {
        reached('a write was asked for twice');
      }
    },
    crashed(_node, damage) {
      if (damage.kept < damage.unsynced) reached('a crash lost a write');
    },
    booted(node, state, recovered) {
      if (node === state.primary && recovered.length > 0) reached('the primary restarted');
      if (recovered.some((record) => 'type' in record)) reached('a torn record was recovered');
    },
  };
}

/** Combines several observers into one. */
function together(watches: readonly Watch[]): Watch {
  return {
    invoked: (...given) => {
      for (const watch of watches) watch.invoked?.(...given);
    },
    returned: (...given) => {
      for (const watch of watches) watch.returned?.(...given);
    },
    replied: (...given) => {
      for (const watch of watches) watch.replied?.(...given);
    },
    stepped: (...given) => {
      for (const watch of watches) watch.stepped?.(...given);
    },
    crashed: (...given) => {
      for (const watch of watches) watch.crashed?.(...given);
    },
    booted: (...given) => {
      for (const watch of watches) watch.booted?.(...given);
    },
    phase: (name) => {
      for (const watch of watches) watch.phase?.(name);
    },
    retired: (node) => {
      for (const watch of watches) watch.retired?.(node);
    },
    settled: () => watches.every((watch) => watch.settled?.() ?? true),
    ended: (calm) => {
      for (const watch of watches) watch.ended?.(calm);
    },
  };
}
