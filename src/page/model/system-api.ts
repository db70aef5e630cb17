/**
 * What the code of a user's own system can import from `whitewater` in the page. It is the part of the public API
 * that defines systems and their checkers. The rest, such as scenarios, would make every page larger.
 */
export { digestJson } from '../../base/digest.ts';
export { checkersOf } from '../../facts/inspect.ts';
export { ViolationCollector } from '../../facts/violation-collector.ts';
export { DEFAULT_BOUNDS, judge, verdictOf } from '../../history/judge/judge.ts';
export { LEVELS } from '../../history/judge/judgement.ts';
export { IMPOSSIBLE } from '../../history/judge/model.ts';
export { MODEL_NAMES, valueModel } from '../../history/judge/models.ts';
export { defineConsensusSystem } from '../../consensus/define.ts';
export { raftLibrary } from '../../systems/library/system.ts';
export { raftSystem } from '../../systems/raft/system.ts';
export { registerSystem } from '../../systems/register/system.ts';
export { defineSystem } from '../../system-interface/system.ts';
