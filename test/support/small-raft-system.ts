// The small Raft as a system under test.

import { type ConsensusSystem, defineConsensusSystem } from '../../src/consensus/define.ts';
import type { NodeContract } from '../../src/facts/contract.ts';
import type { NodeEvent } from '../../src/protocol.ts';
import type { System } from '../../src/system-interface/system.ts';
import { type Command, type Message, type Small, smallContract, smallRaft } from './small-raft.ts';

const say = (command: Command | null): string =>
  command === null ? 'no-op' : command.type === 'get' ? `get ${command.key}` : `put ${command.key}=${command.value}`;

const sayMessage = (message: Message): string => `${message.type} (term ${message.term})`;

function sayEvent(event: NodeEvent<Small>): string {
  if (event.type === 'message') return `receives ${sayMessage(event.message)} from node ${event.from}`;
  if (event.type === 'request') return `is asked to ${say(event.command)}`;
  return event.type === 'timer' ? `has a ${event.timer} timeout` : 'has a record on disk';
}

const accept = (value: unknown): never => ({ ok: true, value }) as never;

const PROBES: readonly Command[] = [
  { type: 'get', key: 'a' },
  { type: 'put', key: 'a', value: 'probe' },
];

const workloadWith = (probes: readonly Command[]): ReturnType<System['workload']> => ({
  ok: true,
  value: {
    client: (client) => ({
      operation: (number, draw): Command => {
        const key = 'abc'.charAt(draw.below(3));
        return draw.chance(500_000) ? { type: 'put', key, value: `${client}.${number}` } : { type: 'get', key };
      },
    }),
    probes,
  },
});

const smallRaftParts: ConsensusSystem<Small> = {
  name: 'small-raft',
  protocol: smallRaft(),
  contract: smallContract,
  timing: ({ timeoutUs }) => ({
    heartbeatUs: timeoutUs / 5,
    electionTimeoutMinUs: timeoutUs,
    electionTimeoutMaxUs: 2 * timeoutUs,
    preVote: false,
    checkQuorum: false,
  }),
  mutants: [
    {
      id: 'votes-twice',
      area: 'election',
      difficulty: 'easy',
      explanation: 'A node votes for every candidate.',
      source: 'Raft §5.2',
      protocol: smallRaft(false),
    },
  ],
  workload: () => workloadWith(PROBES),
  points: {},
  messages: ['ask', 'vote', 'append', 'stored'],
  timers: ['election', 'heartbeat'],
  parseSettings: accept,
  parseCommand: accept,
  parseJournal: accept,
  swarm: {
    settings: (_stream, { oneWayUs, syncUs }) => ({ timeoutUs: 50 * (oneWayUs + syncUs) }),
    mix: () => null,
    reactionUs: ({ timeoutUs }) => 3 * timeoutUs,
    recoveryUs: ({ timeoutUs }) => 200 * timeoutUs,
    attacks: () => [],
  },
  profiles: [
    {
      name: 'default',
      description: 'Three or five nodes.',
      sizes: [3, 5],
      chaos: [10, 20],
      faults: [
        'crash',
        'pause',
        'partition',
        'one-way-cut',
        'clog',
        'slow-disk',
        'fire-timer',
        'loss',
        'duplication',
        'heavy-tail',
        'torn-write',
      ],
    },
  ],
  narrate: {
    message: sayMessage,
    event: sayEvent,
    command: say,
    effect: (effect) =>
      effect.type === 'send' && effect.message.type !== 'append'
        ? `sends ${sayMessage(effect.message)} to node ${effect.to}`
        : effect.type === 'reply'
          ? `answers request ${effect.request}`
          : null,
    record: (record) => JSON.stringify(record),
    state: ({ role, term, log }) => [`${role} of term ${term}, ${log.length} entries`],
  },
};

export const smallRaftSystem = defineConsensusSystem(smallRaftParts);

/** The same system with another description of its nodes, or other requests at the end of a run. */
export const describedBy = (contract: NodeContract<Small>, probes = PROBES): System =>
  defineConsensusSystem({ ...smallRaftParts, contract, workload: () => workloadWith(probes) });
