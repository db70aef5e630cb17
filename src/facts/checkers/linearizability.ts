/**
 * Checks linearizability as clients see it (Herlihy & Wing 1990). At the end of the run, it searches for an
 * order of all operations that explains their answers in a key-value store. Each read is judged by what its
 * way of reading promises.
 *
 * The verdict does not depend on what nodes report. The log positions only help to find an order quickly. If
 * this checker and `linearizability-online` disagree, one of them has a bug.
 */
import { evidenceOf } from '../../history/judge/evidence.ts';
import { judgeClients } from '../../history/judge/judge.ts';
import { valueModel } from '../../history/judge/models.ts';
import type { Bounds } from '../../history/judge/problem.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { ClientHistory } from '../client-history.ts';
import type { AnsweredValue, Asked, NodeView } from '../views.ts';

/** Allows several seconds. Most searches take less than 1 ms, but one of 50,000 needed 23 million steps. */
const BOUNDS: Bounds = { steps: 200_000_000, bytes: 256 * 1024 * 1024 };

const MODEL = valueModel('kv', null);

export class Linearizability implements Checker {
  readonly name = 'linearizability';
  readonly class = 'client';
  private readonly context: CheckContext;
  private readonly recorded = new ClientHistory();

  constructor(context: CheckContext) {
    this.context = context;
  }

  onInvoked(asked: Asked): void {
    const { nowUs, event } = this.context.moment;
    this.recorded.invoked(asked, nowUs, event);
  }

  onDoubted(asked: Asked): void {
    this.recorded.doubted(asked);
  }

  onGivenUp(asked: Asked): void {
    this.recorded.givenUp(asked);
  }

  onFailed(asked: Asked): void {
    this.recorded.failed(asked);
  }

  onReturned(asked: Asked, position: number, value: AnsweredValue): void {
    const { nowUs, event } = this.context.moment;
    this.recorded.returned(asked, position, value, nowUs, event);
  }

  onEffect(_node: NodeView, index: number, asked: Asked, tookEffect: boolean): void {
    if (tookEffect) this.recorded.executed(asked, index);
  }

  onEnd(): void {
    if (this.recorded.isExplainedByLog(MODEL)) return;
    const { history, freshness } = this.recorded.view();
    const judged = judgeClients(history, freshness, MODEL, BOUNDS);
    if (judged.verdict === 'unknown') this.context.giveUp(this, judged.unknown ?? 'a bound was reached');
    if (judged.counterexample === null) return;
    const { key, operations } = judged.counterexample;
    const types = [...new Set(operations.map(({ input }) => input.type))].sort();
    const where = `on key ${JSON.stringify(key ?? '')}`;
    const what =
      operations.length === 1
        ? `The answer to this operation ${where} is not possible in a linearizable store`
        : `These ${operations.length} operations ${where} have no order that a linearizable store allows`;
    this.context.report({
      checker: this,
      clause: 'no-legal-order',
      kinds: types,
      message: `${what}, whichever of the other operations took effect.`,
      source: 'Raft §8; Herlihy & Wing 1990',
      involves: operations.flatMap((operation) => this.recorded.eventsOf(operation)),
      evidence: evidenceOf(operations, (call, answer, isOpen) => MODEL.describe(call, answer, isOpen)),
    });
  }
}
