/** Makes a system under test from a Raft library. docs/guides/libraries.md shows how. */
import { defineConsensusSystem } from '../../consensus/define.ts';
import { checkPlan, parseCommand, parseOperation, parseSettings } from '../../consensus/plans/parse.ts';
import { consensusSimplifications, renamedPlan, simplerCommands, withoutNode } from '../../consensus/plans/simpler.ts';
import { MESSAGE_TYPE_NAMES } from '../../runtimes/binary-interface/codes.ts';
import type { System } from '../../system-interface/system.ts';
import { checkDefinition } from './check-definition.ts';
import { libraryContract } from './contract.ts';
import { canReach } from './goals.ts';
import type { RaftLibrary } from './library.ts';
import { libraryNarrator } from './narrate.ts';
import { libraryPoints } from './points.ts';
import { protocolOf } from './protocol.ts';
import { libraryTiming } from './settings.ts';
import { libraryProfiles, librarySwarm } from './swarm.ts';
import type { Hosted } from './vocabulary.ts';
import { canRead, libraryWorkload } from './workload.ts';

export function raftLibrary<Body>(library: RaftLibrary<Body>): System {
  checkDefinition(library);
  const { features = [] } = library;
  return defineConsensusSystem<Hosted>({
    name: library.name,
    isRepeatable: library.isRepeatable ?? true,
    protocol: protocolOf(library),
    contract: {
      ...libraryContract,
      showsReadIndexes: canRead(features),
      resumesLeadership: features.includes('resumed-leaders'),
    },
    timing: (settings) => libraryTiming(settings, library),
    logged: ({ lines }) => lines,
    canReach: (goal) => canReach(goal, library),
    mutants: [],
    workload: (mix, settings) => libraryWorkload(mix, settings, features),
    points: libraryPoints,
    messages: MESSAGE_TYPE_NAMES,
    timers: ['election'],
    parseSettings,
    parseCommand,
    parseOperation,
    checkPlan,
    parseJournal: (records) =>
      records.length === 0
        ? { ok: true, value: [] }
        : {
            ok: false,
            problems: [{ path: '', problem: 'must be empty: a library writes its journal itself', value: records }],
          },
    swarm: librarySwarm(library),
    profiles: libraryProfiles(library),
    simplifications: consensusSimplifications,
    without: withoutNode,
    renamed: renamedPlan,
    simplerCommands,
    narrate: libraryNarrator,
  });
}
