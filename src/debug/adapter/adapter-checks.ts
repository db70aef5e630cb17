/**
 * Tests the adapter of a Raft library, before anybody blames the library. Each check looks for one mistake that
 * adapters often have, and says what to do about it.
 */
import { isPlain } from '../../base/equal.ts';
import { typedSettings } from '../../consensus/plans/parse.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Observer } from '../../kernel/observer.ts';
import type { Effect, NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { findProfile } from '../../run/plans/profile.ts';
import { drawCase } from '../../run/plans/swarm.ts';
import { type Outcome, run, type Watcher } from '../../run/run.ts';
import { EndlessLoop } from '../../run/time-limit.ts';
import { verify } from '../../run/verify.ts';
import type { System } from '../../system-interface/system.ts';
import { HostedNode } from '../../systems/library/host/hosted-node.ts';
import { ContractError } from '../../systems/library/host/proposals.ts';
import { librarySettings } from '../../systems/library/settings.ts';
import { LonelyNode } from './lonely-node.ts';

export interface AdapterCheck {
  readonly name: string;
  /** What the adapter does wrong, or null. */
  readonly problem: string | null;
  /** What to change. */
  readonly advice: string;
  /** A seed of the profile `profile` that shows the problem. */
  readonly seen?: { readonly seed: number; readonly profile: string };
}

type Check = Omit<AdapterCheck, 'problem' | 'seen'> & { readonly find: Find };
type Find = (system: System, seeds: number) => Found | null;
type Found = Pick<AdapterCheck, 'seen'> & { readonly problem: string };

/**
 * Runs the checks, one after the other, with this number of seeds for each. An endless loop ends them, because it takes
 * too long.
 */
export function* checkAdapter(system: System, seeds = 20): Generator<AdapterCheck, void> {
  for (const { find, ...check } of CHECKS) {
    const found = attempt(find, system, seeds);
    yield { ...check, ...(found ?? { problem: null }) };
    if (found?.problem.includes(EndlessLoop.name) === true) return;
  }
}

/** Some checks call the library without a simulated world around it, which would catch its errors. */
function attempt(find: Find, system: System, seeds: number): Found | null {
  try {
    return find(system, seeds);
  } catch (error) {
    return {
      problem:
        error instanceof Error
          ? `The library threw ${error.name}: ${error.message}`
          : 'The library threw something that is not an error.',
    };
  }
}

const CHECKS: readonly Check[] = [
  {
    name: 'a cluster without faults elects a leader and answers its clients',
    advice:
      'Look at the timeline of this run. ' +
      'Usually something that the library requested is not carried out, or a message is not passed on.',
    find: violating('calm', () => true),
  },
  {
    name: 'it keeps to the interface',
    advice: 'The message names the rule. docs/reference/api/libraries.md describes every call.',
    find: violating('default', ({ signature }) => signature.includes(ContractError.name)),
  },
  {
    name: 'equal events give equal results',
    advice:
      'Take all random numbers and times from the host, use no threads, ' +
      'and never depend on the order of a hash map. If that is impossible, declare that runs are not repeatable.',
    find: notRepeatable,
  },
  {
    name: 'it works without randomness',
    advice:
      'Shrunk cases have no randomness: ' +
      'they have no seed, and the random numbers of the host are the same in each run. Use these numbers.',
    find: needsRandomness,
  },
  {
    name: 'it does not change messages after they were sent or received',
    advice: 'Nodes share a message as long as it is on its way. Copy it before you pass it to the library.',
    find: changedMessage,
  },
  {
    name: 'it stores what a message promises before it sends the message',
    advice:
      'Send votes and acknowledgements only after the write that they depend on is durable: ' +
      'in its callback, or after writeAndWait.',
    find: violating('crashes', ({ checker }) => checker === 'persist-before-send'),
  },
  {
    name: 'its commit index stays within the log that it has written',
    advice: 'Hand the entries out for writing before you report that they are committed.',
    find: commitsAhead,
  },
  {
    name: 'it starts again from every prefix of its journal',
    advice:
      'Restore the term, the vote, the snapshot and the entries, in this order, ' +
      'and begin to apply entries after the snapshot.',
    find: cannotRestart,
  },
  {
    name: 'it waits between one and two election timeouts for a leader',
    advice: 'Pass the settings on to the library, and let it draw its timeouts with the random numbers of the host.',
    find: wrongTimeout,
  },
];

function caseOf(system: System, profile: string, seed: number): Case {
  const found = findProfile(system, profile) ?? findProfile(system, undefined);
  if (found === undefined) throw new Error('a system has at least one profile');
  return drawCase(system, found, seed, 'end', {});
}

/** Looks for a violation in runs of this profile. */
function violating(profile: string, isSought: (violation: Violation) => boolean): Find {
  return (system, seeds) => {
    for (let seed = 0; seed < seeds; seed++) {
      const found = run(caseOf(system, profile, seed), system).violations.find(
        (violation) => isSought(violation) || violation.signature.includes(EndlessLoop.name),
      );
      if (found !== undefined) return { problem: found.message, seen: { seed, profile } };
    }
    return null;
  };
}

/** Runs each seed twice, and the first one again after all others, which must leave no traces. */
function notRepeatable(system: System, seeds: number): Found | null {
  if (system.isRepeatable === false) return null;
  let first: Outcome | null = null;
  for (let seed = 0; seed < seeds; seed++) {
    const { deterministic, firstDifference, outcome } = verify(caseOf(system, 'default', seed), system);
    first ??= outcome;
    if (deterministic) continue;
    const where = firstDifference === null ? '' : ` They differ from event ${firstDifference.event} on.`;
    return { problem: `Two runs of the same case are different.${where}`, seen: { seed, profile: 'default' } };
  }
  if (first === null || run(caseOf(system, 'default', 0), system).digest === first.digest) return null;
  return {
    problem: 'A run is different after other runs: something survives from one run to the next.',
    seen: { seed: 0, profile: 'default' },
  };
}

function needsRandomness(system: System): Found | null {
  const [violation] = run(
    { ...caseOf(system, 'calm', 0), choices: { fallback: 'still', overrides: {} } },
    system,
  ).violations;
  return violation === undefined ? null : { problem: violation.message };
}

/** Messages of libraries in other languages are bytes, which the host copies. */
function changedMessage(system: System, seeds: number): Found | null {
  const frozen = (effects: readonly Effect[]): readonly Effect[] => {
    for (const effect of effects) if (effect.type === 'send') freeze(effect.message);
    return effects;
  };
  const { protocol } = system;
  const strict: System = {
    ...system,
    protocol: { ...protocol, step: (state, event) => frozen(protocol.step(state, event)) },
  };
  for (let seed = 0; seed < seeds; seed++) {
    const testCase = caseOf(system, 'default', seed);
    const thrown = run(testCase, strict).violations.find(({ checker }) => checker === 'no-exception');
    if (thrown !== undefined && run(testCase, system).violations.length === 0) {
      return { problem: thrown.message, seen: { seed, profile: 'default' } };
    }
  }
  return null;
}

function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || Object.isFrozen(value)) return;
  Object.freeze(value);
  const members: readonly unknown[] = Object.values(value);
  for (const member of members) freeze(member);
}

function commitsAhead(system: System, seeds: number): Found | null {
  const problems: string[] = [];
  const watch: Watcher = () => ({
    stepped(node, _event, _effects, state) {
      if (!(state instanceof HostedNode) || state.commitAhead === 0) return;
      const {
        log: { lastIndex },
        commitAhead,
      } = state;
      problems.push(
        `Node ${node} reported the commit index ${lastIndex + commitAhead}, ` +
          `but the log that it had written ended at index ${lastIndex}.`,
      );
    },
  });
  for (let seed = 0; seed < seeds; seed++) {
    run(caseOf(system, 'default', seed), system, [watch]);
    const [problem] = problems;
    if (problem !== undefined) return { problem, seen: { seed, profile: 'default' } };
  }
  return null;
}

/** A crash can cut the journal after any write. */
function cannotRestart(system: System, seeds: number): Found | null {
  for (let seed = 0; seed < seeds / 4; seed++) {
    const testCase = caseOf(system, 'default', seed);
    const journals = new Map<NodeId, unknown[]>();
    const watch = (): Observer => ({
      booted: (node, _state, recovered) => {
        journals.set(
          node,
          recovered.filter((record) => !isDamaged(record)),
        );
      },
      persisted: (node, delta) => {
        journals.get(node)?.push(...delta);
      },
    });
    run(testCase, system, [watch]);
    for (const [node, records] of journals) {
      // A node that never joined has written nothing.
      for (let length = 0; length <= records.length; length += Math.max(1, Math.ceil(records.length / PREFIXES))) {
        const problem = restartProblem(system, testCase, node, records.slice(0, length));
        if (problem !== null) {
          return { problem: `Node ${node} does not start from the first ${length} writes of its journal: ${problem}` };
        }
      }
    }
  }
  return null;
}

const PREFIXES = 40;

function isDamaged(record: unknown): boolean {
  return isPlain(record) && record['type'] === 'damaged';
}

function restartProblem(system: System, { plan }: Case, id: NodeId, recovered: readonly unknown[]): string | null {
  const settings = system.parseSettings(plan.settings);
  const raft = typedSettings(plan.settings);
  if (!settings.ok || raft === null) return null;
  try {
    const node = new LonelyNode(system.protocol, {
      id,
      nodes: plan.nodes,
      settings: settings.value,
      recovered,
      drawSeed: () => A_SEED,
    });
    const { state } = node;
    const problem = state instanceof HostedNode ? forgotten(state) : null;
    node.run(3 * raft.electionTimeoutMaxUs);
    node.stop();
    return problem;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Compares what the library says after its start with what was on its disk. */
function forgotten({ disk, library, log }: HostedNode): string | null {
  const { term, vote, commit } = library.status();
  if (term < disk.term) return `it is in term ${term}, but its disk says term ${disk.term}`;
  if (term === disk.term && vote !== disk.vote) {
    return `its vote is ${vote ?? 'none'}, but its disk says ${disk.vote ?? 'none'}`;
  }
  return commit > log.lastIndex ? `it has committed index ${commit} of a log that ends at ${log.lastIndex}` : null;
}

const A_SEED = 1_234_567;
const TIMEOUTS = 30;

/** Lets a single node wait for a leader again and again. */
function wrongTimeout(system: System): Found | null {
  const { plan } = caseOf(system, 'calm', 0);
  const parsed = system.parseSettings(plan.settings);
  const raft = typedSettings(plan.settings);
  if (!parsed.ok || raft === null || plan.nodes.length < 2) return null;
  const { tickUs, electionTicks } = librarySettings(raft);
  const waits = new Set<number>();
  for (let i = 0; i < TIMEOUTS; i++) {
    const settings = isPlain(parsed.value) ? { ...parsed.value } : parsed.value;
    const node = new LonelyNode(system.protocol, {
      id: 1,
      nodes: plan.nodes,
      settings,
      recovered: [],
      drawSeed: () => A_SEED * (i + 1),
    });
    const isOver = node.run(
      4 * electionTicks * tickUs,
      () => node.sent.has('requestVote') || node.sent.has('requestPreVote'),
    );
    const ticks = node.nowUs / tickUs;
    node.stop();
    if (!isOver) {
      return { problem: `A node that hears from nobody did not start an election within ${4 * electionTicks} ticks.` };
    }
    if (ticks < electionTicks - 1 || ticks > 2 * electionTicks + 1) {
      return {
        problem:
          `A node that hears from nobody started an election after ${Math.round(ticks)} ticks, ` +
          `but the election timeout is ${electionTicks} ticks.`,
      };
    }
    waits.add(node.nowUs);
  }
  return waits.size > 1
    ? null
    : { problem: 'The election timeout is always the same, whatever the random numbers of the host are.' };
}
