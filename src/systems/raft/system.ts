/**
 * Defines Raft as a system under test.
 */
import { keyValueWorkload } from '../../consensus/clients/workload.ts';
import { defineConsensusSystem } from '../../consensus/define.ts';
import { consensusFeatures } from '../../consensus/log/features.ts';
import { checkPlan, parseCommand, parseOperation, parseSettings } from '../../consensus/plans/parse.ts';
import { consensusProfiles } from '../../consensus/plans/profiles.ts';
import { consensusSimplifications, renamedPlan, simplerCommands, withoutNode } from '../../consensus/plans/simpler.ts';
import { consensusSwarm } from '../../consensus/plans/swarm.ts';
import type { System } from '../../system-interface/system.ts';
import { corruptRecord } from './corrupt.ts';
import { raftNarrator } from './narrate.ts';
import { createRaft } from './node/node.ts';
import { rules } from './node/rules.ts';
import type { Raft } from './node/state.ts';
import { raftPoints } from './points.ts';
import { raftContract } from './raft-contract.ts';
import { raftControls } from './raft-controls.ts';
import { raftLeftOut, raftMutants } from './raft-mutants.ts';
import { parseJournal } from './written-journal.ts';

export const raftSystem: System = defineConsensusSystem<Raft>({
  name: 'raft',
  protocol: createRaft(rules),
  contract: raftContract,
  timing: (settings) => settings,
  mutants: raftMutants,
  controls: raftControls,
  leftOut: raftLeftOut,
  workload: keyValueWorkload,
  points: raftPoints,
  messages: [
    'requestVote',
    'requestVoteReply',
    'requestPreVote',
    'requestPreVoteReply',
    'appendEntries',
    'appendEntriesReply',
    'installSnapshot',
    'installSnapshotReply',
    'timeoutNow',
    'readIndex',
    'readIndexReply',
  ],
  timers: ['election', 'heartbeat', 'transfer', 'read'],
  parseSettings,
  parseCommand,
  parseOperation,
  checkPlan,
  parseJournal,
  corrupt: corruptRecord,
  swarm: consensusSwarm,
  profiles: consensusProfiles,
  features: consensusFeatures,
  simplifications: consensusSimplifications,
  without: withoutNode,
  renamed: renamedPlan,
  simplerCommands,
  narrate: raftNarrator,
});
