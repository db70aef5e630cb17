/**
 * The public API of the package: everything that scenario files, examples and other programs import from
 * `whitewater`.
 */

// Scenarios: scripts that control a Raft cluster step by step.
export {
  addLearner,
  addVoter,
  append,
  changeVoters,
  compareAndSet,
  get,
  inSession,
  openSession,
  promoteLearner,
  put,
  read,
  remove,
  removeNode,
  takeSnapshot,
  transferLeadership,
} from './debug/scenario/commands.ts';
export type { CrashOptions, IsolateOptions, Lasting, RecoverOptions } from './debug/scenario/action-options.ts';
export type { Cluster } from './debug/scenario/cluster.ts';
export type { ClusterOptions, LogContent, TriggeredFault, WorldOptions } from './debug/scenario/cluster-plan.ts';
export type { Filter, InFlight } from './debug/scenario/messages.ts';
export type { AskOptions, Client, Proposal } from './debug/scenario/proposal.ts';
export type { Overwritten } from './debug/scenario/overwritten.ts';
export type { Check, PlayedCluster, ScenarioResult, StoryLine } from './debug/scenario/result.ts';
export { playScenario, type PlayOptions, type Scenario, scenario } from './debug/scenario/scenario.ts';
export type { ScenarioWorld } from './debug/scenario/scenario-world.ts';

// Cases and runs. A run is a pure function of its case.
export type { CheckerClass, Unknown, Violation } from './facts/checker.ts';
export type { Case, ChoiceTable, Expectation, StopAt } from './run/cases/case-type.ts';
export { formatCase, parseCase } from './run/cases/case.ts';
export type { ParsedCase } from './run/cases/check-case.ts';
export { makeChoices, type Outcome, prepare, run, type Running, type Watcher } from './run/run.ts';
export { planCase, type PlanOutcome, type RunOptions, runPlan, type TestPlan } from './run/test-plan.ts';
export type { Fault, FaultAction, Plan, Reseed } from './kernel/plan.ts';
export type {
  ClockSettings,
  DiskSettings,
  Json,
  Latency,
  NetworkSettings,
  OperatorSettings,
  PhaseName,
  Phases,
  Ppm,
  Side,
  Target,
  When,
  WorkloadSettings,
} from './kernel/plan-parts.ts';

// Systems under test: Raft, the register example, or your own.
export { digestJson, type Sink } from './base/digest.ts';
export type { Stream } from './base/random.ts';
export type {
  Answer,
  BootContext,
  Booted,
  Damaged,
  Effect,
  Micros,
  NodeEvent,
  NodeId,
  Protocol,
  RequestId,
  Vocabulary,
} from './protocol.ts';
export type { Draw } from './kernel/choices.ts';
export type { CrashDamage } from './kernel/disk.ts';
export type { LossReason } from './kernel/network.ts';
export type { DiskFailure, Moment, Observer } from './kernel/observer.ts';
export type { Occurrence } from './kernel/occurrence.ts';
export type { Point } from './kernel/triggers.ts';
export type { ClientScript, Workload } from './kernel/workload.ts';
export type { LogCell, NodePicture, PeerPicture, Pictures } from './system-interface/picture.ts';
export { raftSystem } from './systems/raft/system.ts';
export { registerSystem } from './systems/register/system.ts';
export {
  type Configuration,
  type EntryId,
  type FollowerProgress,
  type LogEntry,
  type Meaning,
  type NodeContract,
  type NodeLog,
  type NodeState,
  type RecordView,
  type RequestView,
  type SnapshotState,
  type StatePart,
} from './facts/contract.ts';
export { type CheckerInfo, type Finding, ViolationCollector } from './facts/violation-collector.ts';
export type { Wanted } from './facts/views.ts';
export { type AvailableChecker, checkersOf, type Timing } from './facts/inspect.ts';
export { type ConsensusSystem, defineConsensusSystem } from './consensus/define.ts';
export type {
  LibraryFeature,
  LibraryHost,
  LibraryMessageType,
  LibraryNode,
  LibraryRecord,
  LibrarySettings,
  LibrarySnapshot,
  LibraryStatus,
  MessageAbout,
  RaftLibrary,
  RecoveredDisk,
} from './systems/library/library.ts';
export { raftLibrary } from './systems/library/system.ts';
export {
  type ChangeTeller,
  type CheckerName,
  type ClientsWatch,
  type Control,
  type CoverageWatch,
  defineSystem,
  type Difficulty,
  type FaultKind,
  type Inspection,
  type LeftOut,
  type Mutant,
  type Narrator,
  type Needs,
  type Parsed,
  type Problem,
  type Profile,
  type System,
  type SystemSwarm,
  type Variant,
  type WorldPace,
} from './system-interface/system.ts';

// Client histories of any system, and their verification against a model.
export type { History, Mention, Operation } from './history/judge/history.ts';
export { DEFAULT_BOUNDS, judge, verdictOf } from './history/judge/judge.ts';
export { type Counterexample, type Judgement, type Level, LEVELS } from './history/judge/judgement.ts';
export { type Guard, type Identity, IMPOSSIBLE, type Model, type Way } from './history/judge/model.ts';
export {
  type Answer as RecordedAnswer,
  type Call,
  MODEL_NAMES,
  type ModelName,
  type Value,
  type ValueModel,
  valueModel,
} from './history/judge/models.ts';
export type { Bounds } from './history/judge/problem.ts';
export { FORMAT_NAMES, type FormatName } from './history/formats/format-names.ts';
export { guessFormat, parseHistory } from './history/formats/formats.ts';
export { historyLines } from './history/formats/json-writer.ts';

// Controlling a simulator directly, and recording what happens.
export { timeline, type TimelineOptions } from './report/runs/timeline.ts';
export { drive } from './kernel/drive.ts';
export type { Simulator } from './kernel/simulator.ts';
export type { Turn } from './kernel/surface.ts';
export { type Change, type Happening, type Teller, Trace, type TracedEvent } from './kernel/trace.ts';
