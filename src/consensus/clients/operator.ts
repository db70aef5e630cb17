/**
 * The script of the operator, who adds, removes and replaces nodes, transfers leadership and requests
 * snapshots. It draws an intention, and turns it into a request that fits the current members as it knows
 * them. It knows them because it repeats each request until the result is clear. It shuts down removed nodes,
 * and their IDs are never used again.
 */
import { z } from 'zod';
import { at, unreachable } from '../../base/assert.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { ClientScript } from '../../kernel/workload.ts';
import type { NodeId } from '../../protocol.ts';
import type { DocumentOf } from '../../system-interface/parse.ts';
import type { Request } from '../log/command.ts';
import { request as requestSchema, someNodes } from './parse-command.ts';

const INTENTS = [
  'add-learner',
  'promote-learner',
  'add-voter',
  'remove-voter',
  'replace-voter',
  'change-voters',
  'transfer',
  'snapshot',
] as const;

type IntentName = (typeof INTENTS)[number];

/** What the operator draws: an intention, and a number that selects the nodes. */
const intent = z.strictObject({
  type: z.literal('operate'),
  intent: z.enum(INTENTS),
  choice: z.int().min(0).max(1_000_000),
});

/** A case can replace a drawn intention by another one or by a complete request. */
export const operatorOperation = z.union([intent, requestSchema]);

export type OperatorMix = DocumentOf<typeof operatorMix>;

export const operatorMix = z.strictObject({
  /** The voters that the cluster starts with, as far as the operator knows. */
  voters: someNodes,
  /** The intentions to choose from; repeated ones are more likely. Empty: the operator does nothing. */
  does: z.array(z.enum(INTENTS)).max(100),
});

/** The operator always leaves at least this many voters. */
const FEWEST_VOTERS = 2;

/**
 * If a request is refused for one of these reasons, the cluster already has the wanted state. An earlier
 * attempt may have succeeded.
 */
const REACHED: ReadonlySet<string> = new Set([
  'already-a-voter',
  'already-a-learner',
  'not-a-learner',
  'not-a-member',
  'nothing-to-change',
]);

/** The reasons for which a refused request is repeated. All others are final. */
const PASSING: ReadonlySet<string> = new Set(['change-in-progress', 'transfer-in-progress']);

/**
 * How many transfers the operator requests after the heal. The second one has another target, so that at least one
 * of the two is not the leader already.
 */
const LAST_TRANSFERS = 2;

/** Without no-ops, a leader that took over at the end can't commit older entries until somebody writes. */
const LAST_WRITE = { type: 'put', key: 'operator', value: 'done' } as const satisfies Request;

/** A transfer ends after this many attempts without an answer, because the target may be gone for good. */
const MOST_HANDOVERS = 8;

/** `hasNoOp`: leaders append a no-op, so they soon commit an entry of their term without any client. */
export function operatorScript(nodes: readonly NodeId[], mix: OperatorMix | null, hasNoOp = true): ClientScript {
  const belief = new Belief(nodes, mix?.voters ?? nodes);
  let reached = false;
  let drawn: z.infer<typeof intent> | null = null;
  let asked: Request | null = null;
  let inDoubt = 0;
  let closed = 0;
  const ask = (request: Request | null): Request | null => {
    reached = false;
    inDoubt = 0;
    return (asked = request);
  };
  return {
    operation(_ordinal, draw) {
      const choice = draw.below(1_000_000);
      const which = draw.below(1_000_000);
      const does = mix?.does ?? [];
      drawn = does.length === 0 ? null : { type: 'operate', intent: at(does, which % does.length), choice };
      return drawn;
    },
    frame(taken) {
      // A case may have replaced the drawn intention.
      const meant = drawn !== null && taken === drawn ? drawn : operatorOperation.parse(taken);
      return ask(meant.type === 'operate' ? belief.requestFor(meant.intent, meant.choice) : meant);
    },
    closing() {
      if (!hasNoOp) return closed++ === 0 ? ask(LAST_WRITE) : null;
      if (closed >= LAST_TRANSFERS || mix?.does.includes('transfer') !== true) return null;
      return ask(belief.requestFor('transfer', closed++));
    },
    retries(_command, reason) {
      if (REACHED.has(reason)) reached = true;
      return PASSING.has(reason) || (hasNoOp && reason === 'no-entry-of-this-term-committed');
    },
    /**
     * During a transfer, the leader accepts no requests from clients. If the operator repeated transfers
     * without a limit, clients could be blocked for ever.
     */
    retriesUnknown() {
      return asked?.type !== 'transferLeadership' || ++inDoubt < MOST_HANDOVERS;
    },
    /** The operator has only one request at a time, so this is the answer to `asked`. */
    returned(_command, answer) {
      return asked !== null && (answer.type === 'ok' || reached) ? belief.done(asked) : [];
    },
  };
}

/** The members of the cluster, as far as the operator knows. */
class Belief {
  private voters: readonly NodeId[];
  private learners: readonly NodeId[] = [];
  /** Nodes that have never been members. */
  private spares: readonly NodeId[];

  constructor(nodes: readonly NodeId[], voters: readonly NodeId[]) {
    this.voters = voters;
    this.spares = nodes.filter((node) => !voters.includes(node));
  }

  /** Returns the request that carries out an intention, or null if there is no suitable node. */
  requestFor(meant: IntentName, choice: number): Request | null {
    const { voters, learners, spares } = this;
    const spare = pick(spares, choice);
    const voter = pick(voters, choice);
    const learner = pick(learners, choice);
    const mayLose = voters.length > FEWEST_VOTERS;
    switch (meant) {
      case 'add-learner':
        return spare === null ? null : { type: 'addLearner', node: spare };
      case 'promote-learner':
        return learner === null ? null : { type: 'promoteLearner', node: learner };
      case 'add-voter':
        return spare === null ? null : { type: 'addVoter', node: spare };
      case 'remove-voter':
        return voter === null || !mayLose ? null : { type: 'removeNode', node: voter };
      case 'replace-voter':
        if (spare === null || voter === null) return null;
        return changeVoters(
          voters.filter((one) => one !== voter),
          [spare],
        );
      case 'change-voters':
        return this.otherVoters(choice);
      case 'transfer':
        return voter === null ? null : { type: 'transferLeadership', to: voter };
      case 'snapshot':
        return { type: 'takeSnapshot' };
    }
  }

  /** Updates the members after a request has succeeded. Returns faults that shut down the removed voters. */
  done(asked: Request): readonly FaultAction[] {
    switch (asked.type) {
      case 'addLearner':
        this.learners = [...this.learners, asked.node];
        this.spares = this.spares.filter((node) => node !== asked.node);
        return [];
      case 'promoteLearner':
      case 'addVoter':
        return this.change([...this.voters.filter((node) => node !== asked.node), asked.node]);
      case 'removeNode':
        return this.change(this.voters.filter((node) => node !== asked.node));
      case 'changeVoters':
        return this.change(asked.voters);
      case 'get':
      case 'put':
      case 'append':
      case 'delete':
      case 'compareAndSet':
      case 'openSession':
      case 'inSession':
      case 'read':
      case 'transferLeadership':
      case 'takeSnapshot':
        return [];
      default:
        return unreachable(asked);
    }
  }

  private change(voters: readonly NodeId[]): readonly FaultAction[] {
    const gone = this.voters.filter((node) => !voters.includes(node));
    this.voters = voters;
    this.learners = this.learners.filter((node) => !voters.includes(node));
    this.spares = this.spares.filter((node) => !voters.includes(node));
    return gone.map((node) => ({ type: 'retire', node }));
  }

  /** Replaces some voters, or none, by some learners and spare nodes, or none. */
  private otherVoters(choice: number): Request | null {
    const { voters, learners, spares } = this;
    const mayGo = Math.max(0, voters.length - FEWEST_VOTERS);
    const leaving = voters.filter((_, i) => (choice >> i) % 4 === 0).slice(0, mayGo);
    const coming = [...learners, ...spares].filter((_, i) => (choice >> (i + 7)) % 2 === 0);
    if (leaving.length + coming.length === 0) return null;
    return changeVoters(
      voters.filter((node) => !leaving.includes(node)),
      coming,
    );
  }
}

function changeVoters(staying: readonly NodeId[], coming: readonly NodeId[]): Request {
  return { type: 'changeVoters', voters: [...staying, ...coming].sort((one, other) => one - other) };
}

function pick(nodes: readonly NodeId[], choice: number): NodeId | null {
  return nodes[choice % nodes.length] ?? null;
}
