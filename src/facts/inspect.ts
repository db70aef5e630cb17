/**
 * Inspects a run of any system that has a `NodeContract`: with all checkers and goals that its contract allows.
 * Checkers that need parts that the system does not describe are off, and `checkersOf` lists them.
 */
import type { Moment, Observer } from '../kernel/observer.ts';
import type { Micros } from '../protocol.ts';
import type { CheckContext, Checker, CheckerClass, Unknown, Violation } from './checker.ts';
import { AnswersAfterHeal } from './checkers/answers-after-heal.ts';
import { ChangesTakeEffect } from './checkers/changes-take-effect.ts';
import { CommitIsJustified } from './checkers/commit-is-justified.ts';
import { CommittedIsForEver } from './checkers/committed-is-for-ever.ts';
import { CommittedOnQuorum } from './checkers/committed-on-quorum.ts';
import { ConfigurationRules } from './checkers/configuration-rules.ts';
import { DefiniteAnswers } from './checkers/definite-answers.ts';
import { ElectionSafety } from './checkers/election-safety.ts';
import { ExactlyOnce } from './checkers/exactly-once.ts';
import { IndexOrder } from './checkers/index-order.ts';
import { LeaderAppendOnly } from './checkers/leader-append-only.ts';
import { LeaderCompleteness } from './checkers/leader-completeness.ts';
import { LeadershipTransfer } from './checkers/leadership-transfer.ts';
import { Linearizability } from './checkers/linearizability.ts';
import { LinearizabilityOnline } from './checkers/linearizability-online.ts';
import { LivenessAfterHeal } from './checkers/liveness-after-heal.ts';
import { LivenessUnderPartitions } from './checkers/liveness-under-partitions.ts';
import { LogMatching } from './checkers/log-matching.ts';
import { MonotonicLogTerms } from './checkers/monotonic-log-terms.ts';
import { NoAcknowledgedWriteLost } from './checkers/no-acknowledged-write-lost.ts';
import { OneVotePerTerm } from './checkers/one-vote-per-term.ts';
import { PersistBeforeSend } from './checkers/persist-before-send.ts';
import { ReadIndexes } from './checkers/read-indexes.ts';
import { ReplicationProgress } from './checkers/replication-progress.ts';
import { RequestsAreAnswered } from './checkers/requests-are-answered.ts';
import { RoleChanges } from './checkers/role-changes.ts';
import { SessionOrder } from './checkers/session-order.ts';
import { StandsForElection } from './checkers/stands-for-election.ts';
import { StartsAfterACrash } from './checkers/starts-after-a-crash.ts';
import { StateMachineSafety } from './checkers/state-machine-safety.ts';
import { TransfersSucceed } from './checkers/transfers-succeed.ts';
import { Checks } from './checks.ts';
import type { NodeContract, StatePart } from './contract.ts';
import type { Facts } from './facts.ts';
import { allGoals, goals } from './goals.ts';
import { LeadershipGauge } from './leadership-gauge.ts';
import type { Measure } from './measure.ts';
import { observe } from './observe/observe.ts';
import { membersOf } from './quorum.ts';

/** How fast the nodes react to the failure of a leader: liveness checkers derive their limits from it. */
export interface Timing {
  readonly heartbeatUs: Micros;
  readonly electionTimeoutMinUs: Micros;
  readonly electionTimeoutMaxUs: Micros;
  /** Whether nodes ask for pre-votes before an election (dissertation §9.6). */
  readonly preVote: boolean;
  /** Whether a leader steps down that does not hear from a majority (dissertation §6.2). */
  readonly checkQuorum: boolean;
  /**
   * How soon there is a leader again if the last one can reach a majority. Absent: after very many election timeouts.
   */
  readonly leaderWithinUs?: Micros;
}

export interface ConsensusInspection {
  readonly observer: Observer;
  readonly violations: readonly Violation[];
  readonly unknowns: readonly Unknown[];
  readonly goals: () => { readonly [goal: string]: number };
  readonly measures: () => readonly Measure[];
  /** Tells the facts of the run to `listener` too. */
  readonly listen: (owner: string, listener: Partial<Facts>) => void;
}

export function inspect(contract: NodeContract, timing: Timing, moment: Moment): ConsensusInspection {
  const checks = checksOf(contract, timing, moment);
  return {
    observer: observe(contract, {
      facts: checks.facts,
      prefixHashOf: (index, term) => checks.ghosts.prefixHash(index, term),
      settled: () => checks.settled(),
      mayProbe: () => checks.mayProbe(),
      members: () => {
        const { configuration } = checks.ghosts;
        return configuration === undefined ? [] : membersOf(configuration);
      },
    }),
    violations: checks.violations,
    unknowns: checks.unknowns,
    goals: () => allGoals(checks.goals),
    measures: () => checks.measures(),
    listen: (owner, listener) => {
      checks.listen(owner, listener);
    },
  };
}

/** What a checker may need beyond the required parts of a contract. */
type Part = StatePart | 'records' | 'messages' | 'requests' | 'readIndexes' | 'configurationEntries';

interface CheckerEntry {
  readonly create: (context: CheckContext, timing: Timing, contract: NodeContract) => Checker;
  readonly needs: readonly Part[];
  /** Whether it applies to a run with these settings. Absent: to all runs. */
  readonly isOn?: (timing: Timing) => boolean;
}

/** A leader is stable if it has not changed for this many heartbeat intervals. */
const STABLE_HEARTBEATS = 4;

/**
 * After this many election timeouts without trouble, a correct cluster has a leader, except with a probability below
 * 1e-12. With PreVote it takes fewer than without.
 */
const LONG_SPAN = 40;
const LONGER_SPAN = 120;

/** If several nodes wait for this many election timeouts, none of them is only slow. */
const IDLE_TIMEOUTS = 2.5;
/** After this many election timeouts without any progress, a request has been forgotten. */
const UNANSWERED_TIMEOUTS = 8;

const CHECKERS: readonly CheckerEntry[] = [
  { create: (context) => new ElectionSafety(context), needs: [] },
  { create: (context) => new OneVotePerTerm(context), needs: ['votes', 'messages'] },
  { create: (context) => new PersistBeforeSend(context), needs: ['votes', 'records', 'messages'] },
  { create: (context) => new LogMatching(context), needs: [] },
  { create: (context) => new LeaderAppendOnly(context), needs: [] },
  { create: (context) => new MonotonicLogTerms(context), needs: [] },
  { create: (context) => new CommitIsJustified(context), needs: ['records'] },
  { create: (context) => new CommittedIsForEver(context), needs: [] },
  { create: (context) => new LeaderCompleteness(context), needs: [] },
  { create: (context) => new ReplicationProgress(context), needs: ['progress', 'records'] },
  { create: (context) => new StateMachineSafety(context), needs: [] },
  { create: (context) => new IndexOrder(context), needs: [] },
  {
    create: (context, _timing, { logsConfigurations = true }) =>
      new NoAcknowledgedWriteLost(context, logsConfigurations),
    needs: ['requests'],
  },
  { create: (context) => new CommittedOnQuorum(context), needs: ['records'] },
  { create: (context) => new ConfigurationRules(context), needs: ['configuration', 'configurationEntries'] },
  { create: (context) => new LinearizabilityOnline(context), needs: ['requests'] },
  { create: (context) => new ReadIndexes(context), needs: ['requests', 'readIndexes'] },
  { create: (context) => new ExactlyOnce(context), needs: ['requests'] },
  { create: (context) => new SessionOrder(context), needs: ['requests'] },
  { create: (context) => new DefiniteAnswers(context), needs: ['requests'] },
  { create: (context) => new LeadershipTransfer(context), needs: ['messages'] },
  { create: (context) => new Linearizability(context), needs: ['requests'] },
  {
    create: (context, { checkQuorum, electionTimeoutMaxUs }) =>
      new RoleChanges(context, checkQuorum ? electionTimeoutMaxUs : null),
    needs: ['progress', 'messages'],
  },
  {
    create: (context, { heartbeatUs }) => new LivenessAfterHeal(context, STABLE_HEARTBEATS * heartbeatUs),
    needs: ['requests'],
  },
  {
    create: (context, { electionTimeoutMaxUs }) => new StandsForElection(context, IDLE_TIMEOUTS * electionTimeoutMaxUs),
    needs: [],
  },
  {
    create: (context, { electionTimeoutMaxUs }) =>
      new RequestsAreAnswered(context, UNANSWERED_TIMEOUTS * electionTimeoutMaxUs),
    needs: ['requests'],
  },
  {
    create: (context, { electionTimeoutMinUs }) => new TransfersSucceed(context, electionTimeoutMinUs),
    needs: ['requests'],
  },
  { create: (context) => new ChangesTakeEffect(context), needs: ['requests'] },
  { create: (context) => new StartsAfterACrash(context), needs: [] },
  {
    create: (context, { electionTimeoutMaxUs }) =>
      new AnswersAfterHeal(context, UNANSWERED_TIMEOUTS * electionTimeoutMaxUs),
    needs: ['requests'],
  },
  {
    create: (context, { preVote, electionTimeoutMinUs, electionTimeoutMaxUs, leaderWithinUs }) => {
      const spanUs = (preVote ? LONG_SPAN : LONGER_SPAN) * electionTimeoutMaxUs;
      // No follower times out before this, even if its clock runs a fifth too fast.
      const lateUs = Math.floor((electionTimeoutMinUs * 4) / 5);
      return new LivenessUnderPartitions(context, spanUs, lateUs, preVote ? leaderWithinUs : undefined);
    },
    needs: [],
    // Without CheckQuorum, a leader that can't reach a majority does not step down.
    isOn: ({ checkQuorum }) => checkQuorum,
  },
];

function checksOf(contract: NodeContract, timing: Timing, moment: Moment): Checks {
  const absent = absentFrom(contract);
  const off: string[] = [];
  const checkers = CHECKERS.filter(({ needs }) => !needs.some((part) => absent.includes(part))).map(
    ({ create, isOn }) =>
      (context: CheckContext): Checker => {
        const checker = create(context, timing, contract);
        if (isOn?.(timing) === false) off.push(checker.name);
        return checker;
      },
  );
  const checks = new Checks({ moment, checkers, goals, gauges: [LeadershipGauge] });
  // These are created too, because facts are told faster if all runs of a system have the same listeners
  // (`tellers.ts`).
  for (const name of off) checks.stop(name);
  return checks;
}

function absentFrom(contract: NodeContract): readonly Part[] {
  return [
    ...(contract.omits ?? []),
    ...(contract.showsReadIndexes === true ? [] : (['readIndexes'] as const)),
    ...(contract.logsConfigurations === false ? (['configurationEntries'] as const) : []),
    ...(contract.record === undefined ? (['records'] as const) : []),
    ...(contract.message === undefined ? (['messages'] as const) : []),
    ...(contract.request === undefined || contract.result === undefined ? (['requests'] as const) : []),
  ];
}

export interface AvailableChecker {
  readonly name: string;
  readonly class: CheckerClass;
  /** The parts of the contract that this checker needs and does not have. If there are any, the checker is off. */
  readonly missing: readonly string[];
}

/** All checkers that can inspect a run, and those that are off. */
export function checkersOf(contract: NodeContract): readonly AvailableChecker[] {
  const moment = { nowUs: 0, event: 0, cause: 0 };
  const timing: Timing = {
    heartbeatUs: 1,
    electionTimeoutMinUs: 1,
    electionTimeoutMaxUs: 1,
    preVote: true,
    checkQuorum: true,
  };
  const { ghosts } = new Checks({ moment, checkers: [], goals: [] });
  const ignore = (): void => {};
  const absent = absentFrom(contract);
  return CHECKERS.map(({ create, needs }) => {
    const { name, class: severity } = create({ moment, ghosts, report: ignore, giveUp: ignore }, timing, contract);
    return { name, class: severity, missing: needs.filter((part) => absent.includes(part)) };
  });
}
