/**
 * Adapts drawn settings to those that a user has fixed with `campaign --set`. Timeouts keep their
 * proportions, and the settings that lease reads need are switched on. If the fixed settings contradict each
 * other, the result is invalid, and `parseSettings` says why.
 */
import { isPlain } from '../../base/equal.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Micros } from '../../protocol.ts';
import { memberAt } from '../../system-interface/parse.ts';
import type { DrawnSettings, FixedValues, WorldPace } from '../../system-interface/system.ts';
import { MOST_DRIFT_PPM } from '../attacks/attacks.ts';
import { type ConsensusSettings, LONGEST_US } from '../log/settings.ts';
import { typedSettings } from './parse.ts';

type IsFixed = (name: keyof ConsensusSettings) => boolean;

export function adaptSettings({ settings: json, pace }: DrawnSettings, fixed: FixedValues): DrawnSettings {
  const given = membersOf(fixed['settings']);
  const merged = { ...membersOf(json), ...given };
  const drawn = typedSettings(json);
  const wanted = typedSettings(merged);
  if (drawn === null || wanted === null) return { settings: merged, pace };
  const isFixed: IsFixed = (name) => Object.hasOwn(given, name);
  const timeouts = adaptTimeouts(drawn, wanted, isFixed);
  const reads = memberAt(fixed, ['workload', 'mix', 'reads']);
  const leases = adaptLeases(wanted, isFixed, Array.isArray(reads) && reads.includes('lease'));
  return { settings: { ...merged, ...timeouts, ...leases }, pace: paceFor(pace, drawn, timeouts.electionTimeoutMinUs) };
}

type Timeouts = Pick<
  ConsensusSettings,
  'electionTimeoutMinUs' | 'electionTimeoutMaxUs' | 'heartbeatUs' | 'sessionTimeoutUs'
>;

/** Timeouts that are not fixed keep their drawn proportions to the fixed ones. */
function adaptTimeouts(drawn: ConsensusSettings, wanted: ConsensusSettings, isFixed: IsFixed): Timeouts {
  const timeout = (name: keyof Timeouts, reference: keyof Timeouts, referenceUs: Micros): Micros =>
    isFixed(name) ? wanted[name] : inProportion(drawn[name], drawn[reference], referenceUs);
  const electionTimeoutMinUs = isFixed('electionTimeoutMinUs')
    ? wanted.electionTimeoutMinUs
    : shortestTimeout(drawn, wanted, isFixed);
  const electionTimeoutMaxUs = timeout('electionTimeoutMaxUs', 'electionTimeoutMinUs', electionTimeoutMinUs);
  return {
    electionTimeoutMinUs,
    electionTimeoutMaxUs,
    heartbeatUs: timeout('heartbeatUs', 'electionTimeoutMinUs', electionTimeoutMinUs),
    sessionTimeoutUs: timeout('sessionTimeoutUs', 'electionTimeoutMaxUs', electionTimeoutMaxUs),
  };
}

/**
 * Returns an `electionTimeoutMinUs` that fits a fixed heartbeat interval and a fixed `electionTimeoutMaxUs`,
 * if there is one.
 */
function shortestTimeout(drawn: ConsensusSettings, wanted: ConsensusSettings, isFixed: IsFixed): Micros {
  const { electionTimeoutMinUs: drawnUs, electionTimeoutMaxUs, heartbeatUs } = drawn;
  const longestUs = isFixed('electionTimeoutMaxUs') ? wanted.electionTimeoutMaxUs : LONGEST_US;
  const usualUs = isFixed('electionTimeoutMaxUs') ? inProportion(drawnUs, electionTimeoutMaxUs, longestUs) : drawnUs;
  const leastUs = isFixed('heartbeatUs') ? inProportion(drawnUs, heartbeatUs, wanted.heartbeatUs) : 1;
  return Math.min(longestUs, Math.max(usualUs, leastUs));
}

/** Scales `us` by the ratio of `wantedUs` to `referenceUs`. */
function inProportion(us: Micros, referenceUs: Micros, wantedUs: Micros): Micros {
  return referenceUs === wantedUs ? us : Math.max(1, Math.min(LONGEST_US, Math.floor((us * wantedUs) / referenceUs)));
}

type Leases = Pick<ConsensusSettings, 'leaseReads' | 'checkQuorum' | 'maxClockDriftPpm'>;

/**
 * Lease reads are on if the user has fixed that, or wants clients to use them. They are off if the user has
 * switched off a setting that they need.
 */
function adaptLeases(wanted: ConsensusSettings, isFixed: IsFixed, isAsked: boolean): Leases {
  const isImpossible =
    (isFixed('checkQuorum') && !wanted.checkQuorum) ||
    (isFixed('maxClockDriftPpm') && wanted.maxClockDriftPpm === null);
  const leaseReads = isFixed('leaseReads') ? wanted.leaseReads : isAsked || (wanted.leaseReads && !isImpossible);
  return {
    leaseReads,
    checkQuorum: isFixed('checkQuorum') ? wanted.checkQuorum : wanted.checkQuorum || leaseReads,
    maxClockDriftPpm: isFixed('maxClockDriftPpm') ? wanted.maxClockDriftPpm : leaseReads ? MOST_DRIFT_PPM : null,
  };
}

/**
 * If the election timeout is shorter than the drawn one, the network and the disks become faster in
 * proportion. So the timeout lasts at least as many round trips as before (Raft §5.6).
 */
function paceFor({ oneWayUs, syncUs }: WorldPace, drawn: ConsensusSettings, electionTimeoutMinUs: Micros): WorldPace {
  const part = Math.min(1, electionTimeoutMinUs / drawn.electionTimeoutMinUs);
  return { oneWayUs: Math.max(1, Math.floor(oneWayUs * part)), syncUs: Math.max(1, Math.floor(syncUs * part)) };
}

function membersOf(value: Json | undefined): { readonly [name: string]: Json } {
  return isPlain(value) ? value : {};
}
