/**
 * A Raft cluster that an experiment controls. The experiment runs it until a condition holds, and injects
 * faults and requests. It can see the state of all nodes at the same time.
 */
import { assert, present } from '../base/assert.ts';
import { drive } from '../kernel/drive.ts';
import type { Observer } from '../kernel/observer.ts';
import type { FaultAction } from '../kernel/plan.ts';
import type { Micros, NodeId } from '../protocol.ts';
import type { Case } from '../run/cases/case-type.ts';
import { makeChoices, prepare, type Running, type Watcher } from '../run/run.ts';
import type { Raft, RaftState, Term } from '../systems/raft/node/state.ts';
import { raftSystem } from '../systems/raft/system.ts';

export class Lab {
  private readonly running: Running;
  private readonly states = new Map<NodeId, RaftState>();
  private readonly maxEvents: number;
  /** The number of replies to vote requests so far. */
  private answers = 0;

  constructor(testCase: Case, watchers: readonly Watcher[] = []) {
    const { plan, choices } = testCase;
    this.maxEvents = testCase.maxEvents;
    const all = [() => this.watch(), ...watchers];
    this.running = prepare(testCase, raftSystem, makeChoices(plan, choices), all);
    this.runTo(0);
  }

  get nowUs(): Micros {
    return this.running.simulator.moment.nowUs;
  }

  get events(): number {
    return this.running.simulator.moment.event;
  }

  /** Returns the state of a node, or undefined while it is down. */
  state(node: NodeId): RaftState | undefined {
    return this.states.get(node);
  }

  /** Returns the running leader with the latest term, or undefined if there is none. */
  leader(): RaftState | undefined {
    let latest: RaftState | undefined;
    for (const state of this.states.values()) {
      if (state.role === 'leader' && state.currentTerm > (latest?.currentTerm ?? 0)) latest = state;
    }
    return latest;
  }

  /** Returns the latest term that any running node knows. */
  latestTerm(): Term {
    let latest = 0;
    for (const { currentTerm } of this.states.values()) latest = Math.max(latest, currentTerm);
    return latest;
  }

  /**
   * Runs until `isSo` returns true, until the time `byUs`, or until the maximum number of events. Returns
   * whether the condition holds.
   */
  runUntil(isSo: () => boolean, byUs: Micros = Infinity): boolean {
    const { simulator, protocol } = this.running;
    drive(simulator, protocol, byUs, isSo);
    return isSo();
  }

  /** Runs up to and including `timeUs`. Returns false if the maximum number of events was reached. */
  runTo(timeUs: Micros): boolean {
    drive(this.running.simulator, this.running.protocol, timeUs, () => false);
    return this.events < this.maxEvents;
  }

  /** Executes a fault or another action at the time `atUs`, after all events that are due by then. */
  act(action: FaultAction, atUs: Micros = this.nowUs): void {
    this.runTo(atUs);
    this.running.simulator.act(action, atUs);
  }

  /**
   * Starts an election of a node at once, and waits until all other nodes have replied. Returns the time that
   * this took, which is the broadcast time including the candidate's own disk write. Returns null if some
   * nodes did not reply within the shortest election timeout.
   */
  elect(node: NodeId): Micros | null {
    const fromUs = this.nowUs;
    this.act({ type: 'fireTimer', node, timer: 'election' });
    const { nodes } = this.running.plan;
    const allAnswered = (): boolean => this.answers === nodes.length - 1;
    const isAnswered = this.runUntil(allAnswered, fromUs + this.soonestTimeoutUs());
    return isAnswered ? this.nowUs - fromUs : null;
  }

  /**
   * Crashes a leader at the time `atUs`, waits for the next one, and ends the run. Returns how long this took,
   * and how many terms were started. The time is null if the maximum number of events was reached first.
   */
  replace(
    { id, currentTerm }: RaftState,
    atUs: Micros,
  ): { readonly leaderlessUs: Micros | null; readonly terms: number } {
    this.act({ type: 'crash', node: id }, atUs);
    const isReplaced = this.runUntil(() => (this.leader()?.currentTerm ?? 0) > currentTerm);
    this.end();
    return { leaderlessUs: isReplaced ? this.nowUs - atUs : null, terms: this.latestTerm() - currentTerm };
  }

  /** Ends the run. Throws if there was a violation: measurements of a faulty Raft mean nothing. */
  end(): void {
    this.running.simulator.finish(false);
    const [violation] = this.running.inspection.violations;
    assert(violation === undefined, 'an experiment runs on a correct Raft', violation?.message);
  }

  private soonestTimeoutUs(): Micros {
    return present([...this.states.values()][0], 'nodes are up').settings.electionTimeoutMinUs;
  }

  private watch(): Observer<Raft> {
    return {
      booted: (node, state) => {
        this.states.set(node, state);
      },
      crashed: (node) => {
        this.states.delete(node);
      },
      stepped: (_node, event) => {
        if (event.type === 'message' && event.message.type === 'requestVoteReply') this.answers++;
      },
    };
  }
}
