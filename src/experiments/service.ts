/**
 * One trial that measures a cluster under load. Clients write, and there are no faults except the delays and
 * losses of the network. At the end, the leader crashes. The trial measures how often a working leader was
 * replaced, how long writes took, and how long there was no leader after the crash.
 */
import { Stream } from '../base/random.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import type { WorkloadSettings } from '../kernel/plan-parts.ts';
import type { Micros, RequestId } from '../protocol.ts';
import type { Raft } from '../systems/raft/node/state.ts';
import { endlessCase, type ExperimentWorld, NO_CLIENTS, uniform } from './experiment-world.ts';
import type { FailoverSample } from './failover.ts';
import { Lab } from './lab.ts';

export interface ServiceTrial {
  readonly type: 'service';
  readonly seed: string;
  readonly world: ExperimentWorld;
  /** The time under load before the leader crashes. */
  readonly workUs: Micros;
}

export interface ServiceSample extends Omit<FailoverSample, 'type'> {
  readonly type: 'service';
  /** How often a working leader was replaced, and the total time without a leader because of this. */
  readonly needless: number;
  readonly needlessUs: Micros;
  readonly workUs: Micros;
  /** For each write, the time from its arrival at the leader until the answer. */
  readonly commitsUs: readonly Micros[];
}

/** The approximate number of writes in a trial, distributed over its whole time. */
const WRITES = 60;
const CLIENTS = 2;

export function service({ seed, world, workUs }: ServiceTrial): ServiceSample {
  const stream = new Stream(`experiments/service/${seed}`);
  const commitsUs: Micros[] = [];
  const testCase = endlessCase(world, seed, writers(world, workUs));
  const lab = new Lab(testCase, [(moment) => commitWatch(moment, commitsUs)]);
  const broadcastUs = lab.elect(1 + stream.below(world.nodes));
  const hasLeader = lab.runUntil(() => lab.leader() !== undefined);
  const atWork = workFor(lab, workUs);
  const noFailure = { type: 'service', terms: 0, leaderlessUs: null, broadcastUs, commitsUs, ...atWork } as const;
  const isThere = hasLeader && lab.runUntil(() => lab.leader() !== undefined);
  if (!isThere) return { ...noFailure, events: lab.events };
  lab.runTo(lab.nowUs + stream.below(world.heartbeatUs));
  const leader = lab.leader();
  // Another election may have just started. The time without a leader would then not be due to the crash.
  if (leader === undefined || lab.latestTerm() > leader.currentTerm) {
    return { ...noFailure, events: lab.events };
  }
  return { ...noFailure, ...lab.replace(leader, lab.nowUs), events: lab.events };
}

/** Runs the cluster under load. No node fails meanwhile, so every change of the leader is needless. */
function workFor(lab: Lab, workUs: Micros): Pick<ServiceSample, 'needless' | 'needlessUs' | 'workUs'> {
  const fromUs = lab.nowUs;
  const endUs = fromUs + workUs;
  let needless = 0;
  let needlessUs = 0;
  while (lab.runUntil(() => lab.leader() === undefined, endUs)) {
    const sinceUs = lab.nowUs;
    needless++;
    const isReplaced = lab.runUntil(() => lab.leader() !== undefined, endUs);
    needlessUs += (isReplaced ? lab.nowUs : endUs) - sinceUs;
    if (!isReplaced) break;
  }
  return { needless, needlessUs, workUs };
}

/** Measures how long each write takes at the node that received it, and adds the times to `commitsUs`. */
function commitWatch(moment: Moment, commitsUs: Micros[]): Observer<Raft> {
  const arrived = new Map<RequestId, Micros>();
  return {
    stepped: (_node, event) => {
      if (event.type === 'request') arrived.set(event.request, moment.nowUs);
    },
    replied: (_node, request, answer) => {
      const sinceUs = arrived.get(request);
      arrived.delete(request);
      if (sinceUs !== undefined && answer.type === 'ok') commitsUs.push(moment.nowUs - sinceUs);
    },
  };
}

function writers({ electionTimeoutMaxUs }: ExperimentWorld, workUs: Micros): WorkloadSettings {
  const paceUs = Math.max(2, Math.floor((CLIENTS * workUs) / WRITES));
  return {
    ...NO_CLIENTS,
    clients: CLIENTS,
    pace: uniform(Math.floor(paceUs / 2), Math.floor((3 * paceUs) / 2)),
    timeoutUs: 4 * electionTimeoutMaxUs,
    backoffUs: Math.max(1, Math.floor(electionTimeoutMaxUs / 10)),
    attempts: 8,
    mix: { keys: 100, readPpm: 0 },
  };
}
