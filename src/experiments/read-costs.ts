/**
 * One trial that measures the cost of reads. In a fault-free cluster, one client reads with the given method,
 * and another client writes. An observer follows the chain of events that each read causes, and counts
 * messages and syncs. It does not know how Raft serves reads.
 */
import { assert } from '../base/assert.ts';
import type { ReadWay } from '../consensus/log/command.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import type { WorkloadSettings } from '../kernel/plan-parts.ts';
import type { Micros, NodeId, RequestId } from '../protocol.ts';
import type { Raft } from '../systems/raft/node/state.ts';
import { endlessCase, type ExperimentWorld, type Extensions, NO_CLIENTS, uniform } from './experiment-world.ts';
import { Lab } from './lab.ts';

export type Way = 'log' | ReadWay;

export interface ReadCostsTrial {
  readonly type: 'read-costs';
  readonly seed: string;
  readonly way: Way;
  readonly world: ExperimentWorld;
  readonly reads: number;
}

/** The cost of one read. */
export interface ReadCost {
  /** The number of messages between nodes, and of syncs, on the path from the request to the answer. */
  readonly hops: number;
  readonly syncs: number;
  /** All messages and syncs that the read caused, even if the answer did not wait for them. */
  readonly messages: number;
  readonly allSyncs: number;
  /** The time from the arrival of the request at a node until that node answers. */
  readonly us: Micros;
}

export interface ReadCostsSample {
  readonly type: 'read-costs';
  readonly reads: readonly ReadCost[];
  readonly events: number;
}

const LEADER: NodeId = 1;
/**
 * The settings for lease reads. Other trials do not use them, because with leases a node that has just
 * started rejects all candidates for one election timeout.
 */
const LEASES: Extensions = { checkQuorum: true, leaseReads: true, maxClockDriftPpm: 1000 };
/**
 * The number of the client that reads. It sends its first request to node 2, and stays with that node as long
 * as it gets answers.
 */
const READER = 1;

export function readCosts({ seed, way, world, reads }: ReadCostsTrial): ReadCostsSample {
  let costs: CostWatch | undefined;
  const lab = new Lab(endlessCase(world, seed, readerAndWriter(way), way === 'lease' ? LEASES : {}), [
    (moment) => {
      costs = new CostWatch(moment, way);
      return costs.observer;
    },
  ]);
  assert(costs !== undefined, 'a lab makes its watchers at once');
  const watch: CostWatch = costs;
  lab.elect(LEADER);
  lab.runUntil(() => watch.answered >= reads);
  // Wait for messages and syncs that a read caused, but that its answer did not wait for.
  lab.runTo(lab.nowUs + 100 * world.oneWay.maxUs);
  lab.end();
  return { type: 'read-costs', reads: watch.costs().slice(0, reads), events: lab.events };
}

/** An event, its cause, and the request that both belong to. */
interface Link {
  readonly cause: number;
  readonly kind: 'request' | 'message' | 'sync' | 'other';
  /**
   * The request that led to this event, or 0 if there is none. Events after a timer belong to no request,
   * because the node would have done the same without it.
   */
  readonly request: RequestId;
}

interface Counted {
  readonly arrivedUs: Micros;
  messages: number;
  allSyncs: number;
  answer: Pick<ReadCost, 'hops' | 'syncs' | 'us'> | null;
}

class CostWatch {
  answered = 0;
  private readonly moment: Moment;
  private readonly way: Way;
  private readonly links = new Map<number, Link>();
  private readonly reads = new Map<RequestId, Counted>();
  private readonly readers = new Set<RequestId>();

  constructor(moment: Moment, way: Way) {
    this.moment = moment;
    this.way = way;
  }

  readonly observer: Observer<Raft> = {
    attempted: (client, _operation, request) => {
      if (client === READER) this.readers.add(request);
    },
    stepped: (_node, event) => {
      if (event.type === 'request') this.arrive(event.request, event.command);
      else this.note(event.type === 'message' ? 'message' : 'other', event.type === 'timer');
    },
    durable: () => {
      this.note('sync', false);
      const read = this.current();
      if (read !== undefined) read.allSyncs++;
    },
    sent: () => {
      const read = this.current();
      if (read !== undefined) read.messages++;
    },
    replied: (_node, request, answer) => {
      const read = this.reads.get(request);
      if (read === undefined || answer.type !== 'ok') return;
      read.answer = { ...this.pathFrom(this.moment.event), us: this.moment.nowUs - read.arrivedUs };
      this.answered++;
    },
  };

  costs(): readonly ReadCost[] {
    return [...this.reads.values()].flatMap(({ answer, messages, allSyncs }) =>
      answer === null ? [] : [{ ...answer, messages, allSyncs }],
    );
  }

  private arrive(request: RequestId, command: Raft['command']): void {
    const { event, cause, nowUs } = this.moment;
    this.links.set(event, { cause, kind: 'request', request });
    const isRead = this.way === 'log' ? command?.type === 'get' : command?.type === 'read';
    if (isRead && this.readers.has(request)) {
      this.reads.set(request, { arrivedUs: nowUs, messages: 0, allSyncs: 0, answer: null });
    }
  }

  private note(kind: Link['kind'], isFirst: boolean): void {
    const { event, cause } = this.moment;
    const request = isFirst ? 0 : (this.links.get(cause)?.request ?? 0);
    this.links.set(event, { cause, kind, request });
  }

  /** Returns the read that led to the current event. */
  private current(): Counted | undefined {
    return this.reads.get(this.links.get(this.moment.event)?.request ?? 0);
  }

  /** Counts messages and syncs from the event of an answer back to the event of its request. */
  private pathFrom(event: number): { readonly hops: number; readonly syncs: number } {
    let hops = 0;
    let syncs = 0;
    for (
      let link = this.links.get(event);
      link !== undefined && link.kind !== 'request';
      link = this.links.get(link.cause)
    ) {
      if (link.kind === 'message') hops++;
      else if (link.kind === 'sync') syncs++;
    }
    return { hops, syncs };
  }
}

/**
 * The first client only reads, with the given method. The second one reads through the log and writes. Both
 * wait long enough between operations that these rarely overlap.
 */
function readerAndWriter(way: Way): WorkloadSettings {
  return {
    ...NO_CLIENTS,
    clients: 2,
    pace: uniform(50_000, 150_000),
    timeoutUs: 10_000_000,
    backoffUs: 1000,
    attempts: 8,
    mix: { keys: 3, readPpm: 500_000, reads: [way, 'log'], readersOnlyRead: true },
  };
}
