/**
 * What a variant of Raft is: rules replaced, or a hook around each step or around reading the journal. The
 * node itself contains no flag for any of them. A mutant has a bug that some implementation really had. A
 * control is correct, although it looks wrong.
 */
import { isEqual } from '../../../base/equal.ts';
import type { ConsensusFeature } from '../../../consensus/log/features.ts';
import type { ConsensusSettings } from '../../../consensus/log/settings.ts';
import type { Damaged, Effect, NodeEvent, Protocol } from '../../../protocol.ts';
import type { JournalRecord } from '../node/journal.ts';
import { createRaft } from '../node/node.ts';
import { type Rules, rules } from '../node/rules.ts';
import type { Raft, RaftState } from '../node/state.ts';

/** Raft with one thing changed. */
export interface RaftVariant {
  readonly id: string;
  /** One sentence that a learner understands. */
  readonly explanation: string;
  /** The place in the literature that states the correct behaviour. */
  readonly source: string;
  /** Rules that decide differently. */
  readonly rules?: Partial<Rules>;
  /** Runs in place of each step. */
  readonly around?: Around;
  /** Runs on the journal when a node boots, before the node reads it. */
  readonly recall?: (journal: Journal) => Recalled;
  /**
   * Settings that it overrides because the usual ones would hide the bug. They do not count as taking effect.
   */
  readonly settings?: Partial<ConsensusSettings>;
  /** The profile whose runs show it best. Default: the first profile. */
  readonly profile?: string;
  /** What a run must have for the bug to show. */
  readonly needs?: RaftNeeds;
}

/**
 * A hook around a step. It returns the effects of the whole step, and may change the state before and after it.
 * `step` runs the node's own step on an event, usually on `event`: once, several times or not at all. The hook
 * must call `tookEffect` when it makes a difference. The functions in `common-bugs.ts` do this themselves.
 */
export type Around = (state: RaftState, event: RaftEvent, step: Step, tookEffect: () => void) => readonly RaftEffect[];
export type Step = (event: RaftEvent) => readonly RaftEffect[];

export type RaftEvent = NodeEvent<Raft>;
export type RaftEffect = Effect<Raft>;
export type Journal = readonly (JournalRecord | Damaged)[];

export interface Recalled {
  /** The journal as the node reads it. */
  readonly journal: Journal;
  /** Records that the node appends when it boots, so that the next boot reads the same. */
  readonly repair?: readonly JournalRecord[];
}

export interface RaftMutant extends RaftVariant {
  readonly area: Area;
  readonly difficulty: 'easy' | 'medium' | 'hard' | 'very hard';
}

type Area = 'election' | 'replication' | 'membership' | 'snapshot-and-storage' | 'reads-clients-transfer';
type MutantInArea = Omit<RaftMutant, 'area'> & { readonly area?: Area };

/** Mutants of one area, and perhaps of one profile. A mutant can override what it shares with the others. */
export function sharing(
  shared: Pick<RaftMutant, 'area' | 'profile'>,
  mutants: readonly MutantInArea[],
): readonly RaftMutant[] {
  return mutants.map((mutant) => ({ ...shared, ...mutant }));
}

/** At least one of the faults, all of the features, and one of the cluster sizes. */
export interface RaftNeeds {
  readonly faults?: readonly FaultName[];
  readonly features?: readonly ConsensusFeature[];
  readonly sizes?: readonly number[];
}

/** The kinds of faults that some bug needs. */
export type FaultName =
  | 'crash'
  | 'pause'
  | 'partition'
  | 'one-way-cut'
  | 'clog'
  | 'slow-disk'
  | 'drift'
  | 'fire-timer'
  | 'loss'
  | 'duplication'
  | 'heavy-tail'
  | 'torn-write'
  | 'lost-write'
  | 'blocking-disk'
  | 'client-duplication';

/** Raft with this one thing changed. Calls `tookEffect` each time that the change makes a difference. */
export function variantProtocol(
  { rules: changed = {}, around, recall }: RaftVariant,
  tookEffect: () => void = () => {},
): Protocol<Raft> {
  const raft = createRaft({ ...rules, ...countedRules(changed, tookEffect) });
  return {
    ...raft,
    ...(around === undefined ? {} : { step: stepAround(raft, around, tookEffect) }),
    ...(recall === undefined ? {} : { boot: bootWith(raft, recall, tookEffect) }),
  };
}

type Rule = (...given: never[]) => unknown;

/**
 * A rule takes effect when its answer differs from the correct one. Rules change nothing, so both can be
 * asked.
 */
function countedRules(changed: Partial<Rules>, tookEffect: () => void): { readonly [name: string]: Rule } {
  const correct: { readonly [name: string]: Rule } = rules;
  const counted = ([name, rule]: [string, Rule]): [string, Rule] => [
    name,
    (...given) => {
      const answer = rule(...given);
      if (!isEqual(answer, answerOf(correct[name], given))) tookEffect();
      return answer;
    },
  ];
  return Object.fromEntries(Object.entries(changed).map(counted));
}

/** Undefined if the correct rule throws: it may, in a state that only the mutant can reach. */
function answerOf(rule: Rule | undefined, given: never[]): unknown {
  try {
    return rule?.(...given);
  } catch {
    return undefined;
  }
}

function stepAround(raft: Protocol<Raft>, around: Around, tookEffect: () => void): Protocol<Raft>['step'] {
  return (state, event) => {
    const { log } = state;
    // Observers read here what a step did to the log. This must also hold if the hook skips or repeats the
    // node's own step.
    log.beginStep();
    return around(
      state,
      event,
      (seen) => {
        const { lowestChange } = log;
        const effects = raft.step(state, seen);
        log.lowestChange = Math.min(log.lowestChange, lowestChange);
        return effects;
      },
      tookEffect,
    );
  };
}

function bootWith(
  raft: Protocol<Raft>,
  recall: NonNullable<RaftVariant['recall']>,
  tookEffect: () => void,
): Protocol<Raft>['boot'] {
  return (context) => {
    const { journal, repair = [] } = recall(context.recovered);
    if (repair.length > 0 || !isEqual(journal, context.recovered)) tookEffect();
    const booted = raft.boot({ ...context, recovered: journal });
    if (!booted.ok || repair.length === 0) return booted;
    return { ...booted, effects: [{ type: 'persist', delta: repair, then: [] }, ...booted.effects] };
  };
}
