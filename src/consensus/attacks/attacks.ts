/**
 * Draws the attacks of a run, from all attacks or from those of a profile.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { NodeId } from '../../protocol.ts';
import type { SystemSwarm, WorldPace } from '../../system-interface/system.ts';
import type { ConsensusSettings } from '../log/settings.ts';
import type { ConsensusVocabulary } from '../vocabulary.ts';
import type { Attack, AttackedCluster } from './attack.ts';
import { leaderCrash, powerLoss, slowLeader, truncationCrash, voterCrash, writeCrash } from './crash-attacks.ts';
import { duel, lateVotes } from './election-attacks.ts';
import {
  lateAcknowledgements,
  messagesOutliveReceiver,
  messagesOutliveSender,
  onlyHeartbeats,
  outdatedAcknowledgements,
} from './late-message-attacks.ts';
import { changeCutOff, handoverBroken, hastyAddition, newcomersApart, secondAddition } from './membership-attacks.ts';
import { unheardElection } from './partition-attacks.ts';
import { clocksApart, leaderAlone, leaderPaused, leaderUsurped } from './read-attacks.ts';
import { snapshotCrash } from './snapshot-attacks.ts';
import { figureEight, leaderChurn, leaderWithOneMate, olderEntryResent } from './term-attacks.ts';

/** The largest clock drift in random plans. */
export const MOST_DRIFT_PPM = 100_000;

/** Draws each attack in half of the runs, one to five times. */
export function drawAttacksOf(attacks: readonly Attack[]): SystemSwarm<ConsensusVocabulary>['attacks'] {
  return (stream: Stream, nodes: readonly NodeId[], settings: ConsensusSettings, pace: WorldPace) => {
    const cluster = clusterOf(nodes, settings, pace);
    const faults: Fault[] = [];
    for (const attack of attacks) {
      if (!stream.chance(500_000)) continue;
      const times = stream.between(1, 5);
      for (let i = 0; i < times; i++) faults.push(...attack(stream, cluster));
    }
    return faults;
  };
}

/** Draws the attacks of a run from one of these groups. Some attacks seldom succeed if others disturb them. */
export function drawAttacksOfOneGroup(
  groups: readonly (readonly Attack[])[],
): SystemSwarm<ConsensusVocabulary>['attacks'] {
  return (stream, nodes, settings, pace) => drawAttacksOf(stream.pick(groups))(stream, nodes, settings, pace);
}

/** Draws one of the attacks, once. */
export function drawOneOf(attacks: readonly Attack[]): SystemSwarm<ConsensusVocabulary>['attacks'] {
  return (stream, nodes, settings, pace) => stream.pick(attacks)(stream, clusterOf(nodes, settings, pace));
}

function clusterOf(nodes: readonly NodeId[], settings: ConsensusSettings, pace: WorldPace): AttackedCluster {
  const spares = nodes.filter((node) => settings.voters?.includes(node) === false);
  return { nodes, spares, pace, timeoutUs: settings.electionTimeoutMaxUs, driftPpm: MOST_DRIFT_PPM };
}

export const allAttacks: readonly Attack[] = [
  powerLoss,
  voterCrash,
  leaderWithOneMate,
  leaderCrash,
  slowLeader,
  leaderChurn,
  figureEight,
  olderEntryResent,
  lateVotes,
  duel,
  snapshotCrash,
  changeCutOff,
  handoverBroken,
  leaderAlone,
  newcomersApart,
  hastyAddition,
  secondAddition,
  leaderUsurped,
  leaderPaused,
  clocksApart,
  writeCrash,
  unheardElection,
  messagesOutliveSender,
  lateAcknowledgements,
  onlyHeartbeats,
  outdatedAcknowledgements,
  messagesOutliveReceiver,
  truncationCrash,
];
