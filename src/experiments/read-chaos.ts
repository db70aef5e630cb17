/**
 * One trial that measures how fresh reads are. It runs a plan of the profile `reads`, in which leaders are
 * partitioned, paused and replaced, and all reads use the same method. Each read is compared with what any
 * client knew before the read was invoked. The complete history is also checked for linearizability, even if
 * the method does not promise it.
 */
import { assert, present } from '../base/assert.ts';
import { isPlain } from '../base/equal.ts';
import { verdictOf } from '../history/judge/judge.ts';
import { valueModel } from '../history/judge/models.ts';
import type { Observer } from '../kernel/observer.ts';
import type { Plan } from '../kernel/plan.ts';
import type { Json } from '../kernel/plan-parts.ts';
import { findProfile } from '../run/plans/profile.ts';
import { caseOf, drawPlan } from '../run/plans/swarm.ts';
import { run } from '../run/run.ts';
import type { ClientsWatch } from '../system-interface/system.ts';
import type { Raft } from '../systems/raft/node/state.ts';
import { raftSystem } from '../systems/raft/system.ts';
import type { Way } from './read-costs.ts';

export interface ReadChaosTrial {
  readonly type: 'read-chaos';
  readonly seed: number;
  readonly way: Way;
}

export interface ReadChaosSample {
  readonly type: 'read-chaos';
  /** The number of successful reads. */
  readonly reads: number;
  /** The number of reads that missed something that a client already knew when they were invoked. */
  readonly stale: number;
  /** The result of checking the history of all clients for linearizability. */
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /**
   * The signature of the first violation that the checkers of a campaign reported, or null. These checkers
   * know what each method of reading promises.
   */
  readonly violation: string | null;
  readonly events: number;
}

const PROFILE = 'reads';
const BOUNDS = { steps: 20_000_000, bytes: 128 * 1024 * 1024 };
const MODEL = valueModel('kv', null);
/** The maximum clock drift in that profile. */
const DRIFT_PPM = 100_000;

export function readChaos({ seed, way }: ReadChaosTrial): ReadChaosSample {
  const staleness = new StalenessWatch();
  let clients: ClientsWatch | undefined;
  const outcome = run(caseOf(planFor(seed, way), 'end'), raftSystem, [
    () => staleness.observer,
    (moment) => {
      clients = raftSystem.watchClients?.(moment);
      return clients?.observer ?? {};
    },
  ]);
  const { history } = present(clients, 'a run makes its watchers').view();
  const { verdict } = verdictOf(history, MODEL, 'linearizable', BOUNDS);
  const { reads, stale } = staleness;
  const violation = outcome.violations[0]?.signature ?? null;
  return { type: 'read-chaos', reads, stale, verdict, violation, events: outcome.events };
}

/**
 * Creates the same cluster and the same faults for every method of reading. Leases are always enabled, so
 * that they cannot cause a difference.
 */
function planFor(seed: number, way: Way): Plan {
  const profile = present(findProfile(raftSystem, PROFILE), 'Raft has such a profile');
  const plan = drawPlan(raftSystem, profile, seed, {});
  const reads = [way, 'log', way];
  return {
    ...plan,
    settings: { ...membersOf(plan.settings), checkQuorum: true, leaseReads: true, maxClockDriftPpm: DRIFT_PPM },
    workload: {
      ...plan.workload,
      mix: { ...membersOf(plan.workload.mix), reads, readPpm: 500_000, readersOnlyRead: true },
    },
  };
}

function membersOf(json: Json): { readonly [key: string]: Json } {
  assert(isPlain(json), 'an object');
  return json;
}

/**
 * Counts stale reads. A read is stale if its position in the log is before the highest position that any
 * client had received when the read was invoked.
 */
class StalenessWatch {
  reads = 0;
  stale = 0;
  private highest = 0;
  /** The highest known position when an operation was invoked. The key is `client.operation`. */
  private readonly known = new Map<string, number>();

  readonly observer: Observer<Raft> = {
    invoked: (client, operation, command) => {
      const isRead = command?.type === 'read' || command?.type === 'get';
      if (isRead && client > 0) this.known.set(`${client}.${operation}`, this.highest);
    },
    returned: (client, operation, answer) => {
      if (answer.type !== 'ok') return;
      const { index } = answer.result;
      const known = this.known.get(`${client}.${operation}`);
      if (known !== undefined) {
        this.reads++;
        if (index < known) this.stale++;
      }
      this.highest = Math.max(this.highest, index);
    },
  };
}
