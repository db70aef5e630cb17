/**
 * Defines Raft as a system under test.
 */
import { defineConsensusSystem } from '../../consensus/define.ts';
import type { System } from '../../system-interface/system.ts';
import { corruptRecord } from './corrupt.ts';
import { raftNarrator } from './narrate.ts';
import { createRaft } from './node/node.ts';
import { rules } from './node/rules.ts';
import type { Raft } from './node/state.ts';
import { checkPlan, parseCommand, parseJournal, parseOperation, parseSettings } from '../../consensus/plans/parse.ts';
import { raftPoints } from './points.ts';
import { raftFeatures, raftProfiles } from '../../consensus/plans/profiles.ts';
import { raftContract } from './raft-contract.ts';
import { raftControls } from './raft-controls.ts';
import { raftLeftOut, raftMutants } from './raft-mutants.ts';
import { raftSimplifications, renamedPlan, simplerCommands, withoutNode } from '../../consensus/plans/simpler.ts';
import { raftSwarm } from '../../consensus/plans/swarm.ts';
import { raftWorkload } from '../../consensus/clients/workload.ts';

export const raftSystem: System = defineConsensusSystem<Raft>({
  name: 'raft',
  protocol: createRaft(rules),
  contract: raftContract,
  timing: (settings) => settings,
  mutants: raftMutants,
  controls: raftControls,
  leftOut: raftLeftOut,
  workload: raftWorkload,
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
  swarm: raftSwarm,
  profiles: raftProfiles,
  features: raftFeatures,
  simplifications: raftSimplifications,
  without: withoutNode,
  renamed: renamedPlan,
  simplerCommands,
  narrate: raftNarrator,
});
