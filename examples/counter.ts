/**
 * A protocol of your own in one file. docs/guides/own-protocol.md explains it step by step. Run it with
 *
 *     whitewater campaign --system examples/counter.ts
 *
 * Every node accepts additions, without a leader. Each node keeps its own tally on its disk and regularly
 * sends it to the others (`gossip`). The count is the sum of all tallies that a node knows. A tally only
 * grows, so lost, duplicated and reordered messages do no harm. The protocol guarantees to its clients that
 * an acknowledged addition is never lost, and that every node finally counts it.
 */
import {
  type CheckerInfo,
  defineSystem,
  digestJson,
  type Effect,
  type Inspection,
  type Moment,
  type NodeId,
  type Parsed,
  type Protocol,
  ViolationCollector,
} from 'whitewater';

interface Settings {
  readonly gossipUs: number;
}

interface State {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly settings: Settings;
  readonly tallies: Map<NodeId, number>;
}

/** The types of the protocol. */
interface Counter {
  readonly state: State;
  readonly message: { readonly type: 'gossip'; readonly tally: number };
  /** One record of a node's journal: its own tally after an addition. */
  readonly record: number;
  readonly command: 'add' | 'count';
  readonly result: number;
  readonly signal: null;
  readonly settings: Settings;
}

const protocol: Protocol<Counter> = {
  boot({ id, nodes, settings, recovered }) {
    // A crash can leave a damaged record at the end (an object). It was never durable, so no client knows of
    // it.
    const tally = recovered.filter((record) => typeof record === 'number').at(-1) ?? 0;
    const state: State = { id, nodes, settings, tallies: new Map([[id, tally]]) };
    return { ok: true, state, effects: [gossipTimer(settings)] };
  },
  step(state, event): readonly Effect<Counter>[] {
    const own = state.tallies.get(state.id) ?? 0;
    switch (event.type) {
      case 'request': {
        const { request, command } = event;
        if (command === 'count') return [{ type: 'reply', request, answer: { type: 'ok', result: sum(state) } }];
        state.tallies.set(state.id, own + 1);
        // The reply is attached to the write: it is sent only after the new tally is durable.
        const reply: Effect<Counter> = { type: 'reply', request, answer: { type: 'ok', result: sum(state) } };
        return [{ type: 'persist', delta: [own + 1], then: [reply] }];
      }
      case 'message':
        state.tallies.set(event.from, Math.max(state.tallies.get(event.from) ?? 0, event.message.tally));
        return [];
      case 'timer': {
        // An empty write is durable as soon as all earlier writes are. So no node receives a tally that can
        // still be lost.
        const others = state.nodes.filter((node) => node !== state.id);
        const then = others.map((to): Effect<Counter> => ({
          type: 'send',
          to,
          message: { type: 'gossip', tally: own },
        }));
        return [{ type: 'persist', delta: [], then }, gossipTimer(state.settings)];
      }
      case 'resumed':
        return [];
    }
  },
  bytes: () => 8,
  fingerprint: (message, sink) => {
    sink.word(message.tally);
  },
  fingerprintRecord: digestJson,
};

function gossipTimer({ gossipUs }: Settings): Effect<Counter> {
  return { type: 'setTimer', timer: 'gossip', minUs: gossipUs, maxUs: 2 * gossipUs };
}

function sum(state: State): number {
  let count = 0;
  for (const tally of state.tallies.values()) count += tally;
  return count;
}

/** A planted bug: replies and messages do not wait for the disk. */
const hasty: Protocol<Counter> = {
  ...protocol,
  step: (state, event) =>
    protocol
      .step(state, event)
      .flatMap((effect) => (effect.type === 'persist' ? [{ ...effect, then: [] }, ...effect.then] : [effect])),
};

const checker: CheckerInfo = { name: 'nothing-forgotten', class: 'client', source: 'the promise of the counter' };

/** The checker compares the number of acknowledged additions with the count of each node at the end. */
function inspect(_settings: Settings, moment: Moment): Inspection {
  const collector = new ViolationCollector(moment);
  const up = new Map<NodeId, State>();
  const adding = new Set<string>();
  let added = 0;
  let crashes = 0;
  const least = (): number => Math.min(...Array.from(up.values(), sum));
  return {
    violations: collector.violations,
    unknowns: collector.unknowns,
    goals: () => ({ 'an addition was acknowledged': added, 'a node crashed': crashes }),
    observer: {
      booted: (id, state: State) => {
        up.set(id, state);
      },
      crashed: () => {
        crashes++;
      },
      retired: (id) => {
        up.delete(id);
      },
      invoked: (client, operation, command) => {
        if (command === 'add') adding.add(`${client}/${operation}`);
      },
      returned: (client, operation, answer) => {
        if (adding.delete(`${client}/${operation}`) && answer.type === 'ok') added++;
      },
      settled: () => least() >= added,
      ended: (calm) => {
        if (!calm || least() >= added) return;
        const message = `${added} additions were acknowledged, but in the end a node counts only ${least()}.`;
        collector.report(checker, { clause: 'forgotten', message });
      },
    },
  };
}

function parseSettings(value: unknown): Parsed<Settings> {
  const gossipUs: unknown = typeof value === 'object' && value !== null ? Reflect.get(value, 'gossipUs') : undefined;
  if (typeof gossipUs === 'number' && Number.isSafeInteger(gossipUs) && gossipUs > 0) {
    return { ok: true, value: { gossipUs } };
  }
  return { ok: false, problems: [{ path: 'gossipUs', problem: 'must be a positive whole number', value: gossipUs }] };
}

/** A tally grows by one with each record. */
function parseJournal(records: readonly unknown[]): Parsed<readonly number[]> {
  const wrong = records.findIndex((record, i) => record !== i + 1);
  if (wrong < 0) return { ok: true, value: records.map((_record, i) => i + 1) };
  return { ok: false, problems: [{ path: `[${wrong}]`, problem: `must be ${wrong + 1}`, value: records[wrong] }] };
}

export const system = defineSystem<Counter>({
  name: 'counter',
  protocol,
  mutants: [
    {
      id: 'ack-before-sync',
      area: 'durability',
      difficulty: 'easy',
      protocol: hasty,
      source: 'the promise of the counter',
      explanation: 'A node replies before its tally is durable, and can restart with a smaller one.',
    },
  ],
  workload: () => ({
    ok: true,
    value: {
      client: () => ({ operation: (_ordinal, draw) => (draw.chance(700_000) ? 'add' : 'count') }),
      probes: ['count', 'add'],
    },
  }),
  points: { write: { effect: 'persist', matches: (effect) => effect.type === 'persist' && effect.delta.length > 0 } },
  messages: ['gossip'],
  timers: ['gossip'],
  parseSettings,
  parseCommand: (value) =>
    value === 'add' || value === 'count'
      ? { ok: true, value }
      : { ok: false, problems: [{ path: '', problem: 'must be "add" or "count"', value }] },
  parseJournal,
  inspect,
  swarm: {
    settings: (stream, { oneWayUs }) => ({ gossipUs: oneWayUs * stream.pick([2, 5, 20]) }),
    mix: () => null,
    reactionUs: ({ gossipUs }) => 4 * gossipUs,
    recoveryUs: ({ gossipUs }) => 1000 * gossipUs,
    // Crashes aimed at the moment after a write has begun: a hasty node has already replied.
    attacks: (stream, _nodes, _settings, { syncUs }) =>
      Array.from({ length: stream.between(1, 5) }, () => ({
        type: 'crash',
        node: 'subject',
        downUs: syncUs,
        afterUs: stream.below(syncUs),
        when: { point: 'write', nth: stream.between(1, 50), side: 'after' },
      })),
  },
  profiles: [
    {
      name: 'default',
      description: 'Three or five nodes and all kinds of faults.',
      sizes: [3, 5],
      chaos: [20, 60],
      faults: [
        'crash',
        'pause',
        'partition',
        'clog',
        'slow-disk',
        'loss',
        'duplication',
        'heavy-tail',
        'torn-write',
        'attack',
      ],
    },
  ],
  narrate: {
    message: ({ tally }) => `reports a tally of ${tally}`,
    event: (event) =>
      event.type === 'request' ? `receives the command "${event.command}"` : `handles a ${event.type}`,
    effect: (effect) =>
      effect.type === 'persist' && effect.delta.length > 0 ? `writes its tally, ${effect.delta.join()}` : null,
    changes: () => ({ tell: () => [] }),
    command: (command) => command,
    record: (tally) => `tally ${tally}`,
    state: (state) => [
      `counts ${sum(state)}: ${Array.from(state.tallies, ([node, tally]) => `${tally} of node ${node}`).join(', ')}`,
    ],
  },
});
