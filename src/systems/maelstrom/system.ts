/**
 * Makes a system under test from a program that speaks the protocol of Maelstrom. docs/guides/maelstrom.md shows how to
 * use it.
 */
import type { Plan } from '../../kernel/plan.ts';
import type { Point } from '../../kernel/triggers.ts';
import type { Effect, NodeId } from '../../protocol.ts';
import type { Program } from '../../runtimes/program.ts';
import { defineSystem, type System } from '../../system-interface/system.ts';
import { inspectMaelstrom, maelstromCheckers } from './checks/inspect.ts';
import { maelstromWorkload } from './clients.ts';
import { maelstromNarrator } from './narrate.ts';
import { ProgramNode } from './node/program-node.ts';
import { parseCommand, parseOperation, parseSettings } from './parse.ts';
import { protocolOf } from './protocol.ts';
import { maelstromProfiles, maelstromSwarm } from './swarm.ts';
import type { Maelstrom, MaelstromSettings } from './vocabulary.ts';

export interface MaelstromProgram {
  readonly program: Program;
  /** Whether equal events always give equal results. */
  readonly isRepeatable: boolean;
}

/** The moments at which attacks crash a node. */
const points: { readonly [name: string]: Point } = {
  write: { effect: 'persist', matches: isOfProgram },
  answer: { effect: 'reply', matches: isOfProgram },
  send: { effect: 'send', matches: isOfProgram },
  // For example when a Raft votes.
  seldom: {
    effect: 'send',
    matches: (effect: Effect<Maelstrom>, state) =>
      effect.type === 'send' && state instanceof ProgramNode && state.sendsSeldom(effect.message),
  },
};

export function maelstromSystem({ program, isRepeatable }: MaelstromProgram): System {
  return defineSystem<Maelstrom>({
    name: 'maelstrom',
    protocol: protocolOf(program),
    isRepeatable,
    mutants: [],
    checkers: maelstromCheckers,
    workload: maelstromWorkload,
    points,
    messages: [],
    isMessage: (type) => /^[\w-]{1,40}$/.test(type),
    // Their delays belong to the program, so no fault lets them fire early.
    timers: [],
    // Programs can rely on these names: with `--node-count`, Maelstrom calls the first node n0.
    firstNode: 0,
    services: ({ services }) => (services === null ? [] : [services]),
    parseSettings,
    parseCommand,
    parseOperation,
    parseJournal: (records) =>
      records.length === 0
        ? { ok: true, value: [] }
        : {
            ok: false,
            problems: [{ path: '', problem: 'must be empty: a program writes its files itself', value: records }],
          },
    inspect: inspectMaelstrom,
    swarm: maelstromSwarm,
    profiles: maelstromProfiles,
    without: (plan, node) => withServices(plan, (services) => (services === node ? null : services)),
    renamed: (plan, newName) => withServices(plan, newName),
    narrate: maelstromNarrator,
  });
}

function isOfProgram(_effect: Effect, state: unknown): boolean {
  return state instanceof ProgramNode;
}

/** Changes the node of the services in the settings. */
function withServices(plan: Plan, change: (services: NodeId) => NodeId | null): Plan {
  const parsed = parseSettings(plan.settings);
  if (!parsed.ok || parsed.value.services === null) return plan;
  const settings: MaelstromSettings = { ...parsed.value, services: change(parsed.value.services) };
  return { ...plan, settings: { ...settings } };
}
