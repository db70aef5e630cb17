/**
 * Checks linearizability during the run, by log positions (Raft §8). The position of a write is its log
 * index. The position of a read is the last index that was applied to the state it saw. An operation violates
 * the rule if its position is lower than that of another operation that had completed before this one
 * started. Stale reads are not checked, because they promise no such order.
 */
import { evidenceOf } from '../../history/judge/evidence.ts';
import { valueModel } from '../../history/judge/models.ts';
import type { Micros } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { AnsweredValue, Asked, ByAsked } from '../views.ts';

/** An operation that has succeeded. */
interface Completed {
  readonly asked: Asked;
  readonly position: number;
  readonly value: AnsweredValue;
  readonly calledUs: Micros;
  readonly answeredUs: Micros;
  /** The event in which it completed. */
  readonly event: number;
}

/** An operation that has started and has no answer yet. */
interface Begun {
  readonly calledUs: Micros;
  /** The event in which it started. */
  readonly event: number;
  /** The completed operation with the highest position when this one started; null: there was none. */
  readonly behind: Completed | null;
}

export class LinearizabilityOnline implements Checker {
  readonly name = 'linearizability-online';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** The completed operation with the highest position so far. */
  private highest: Completed | null = null;
  private readonly underWay: ByAsked<Begun> = [];
  private readonly begun: ByAsked<boolean> = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  /**
   * If a client repeats a command of a session, the operation started with the first attempt. Once it has
   * completed, repetitions are not checked again.
   */
  onInvoked(asked: Asked): void {
    if (!isOrdered(asked) || this.begun[asked.id] === true) return;
    const { moment } = this.context;
    if (asked.session > 0) this.begun[asked.id] = true;
    this.underWay[asked.id] = { calledUs: moment.nowUs, event: moment.event, behind: this.highest };
  }

  onFailed(asked: Asked): void {
    this.underWay[asked.id] = undefined;
  }

  onReturned(asked: Asked, position: number, value: AnsweredValue): void {
    const { moment } = this.context;
    const started = this.underWay[asked.id];
    if (started === undefined) return;
    this.underWay[asked.id] = undefined;
    const { calledUs, behind } = started;
    const isHighest = this.highest === null || position > this.highest.position;
    if (!isHighest && (behind === null || position >= behind.position)) return;
    const completed = { asked, position, value, calledUs, answeredUs: moment.nowUs, event: moment.event };
    if (isHighest) this.highest = completed;
    if (behind !== null && position < behind.position) this.reportViolation(completed, behind, started.event);
  }

  private reportViolation(completed: Completed, behind: Completed, began: number): void {
    const { asked, position } = completed;
    const [clause, what] =
      asked.kind === 'read' || asked.way !== 'log'
        ? ['read-went-back', `read the state at index ${position}`]
        : ['effect-before-invocation', `took effect at index ${position}`];
    this.context.report({
      checker: this,
      clause,
      kinds: [asked.way],
      message:
        `Operation ${asked.number} of client ${asked.client ?? 'nobody'} ${what}, ` +
        `but operation ${behind.asked.number} ` +
        `of client ${behind.asked.client ?? 'nobody'} had completed at index ${behind.position} before it started.`,
      source: 'Raft §8; dissertation §6.4',
      evidence: evidence([behind, completed]),
      involves: known(behind.event, began),
    });
  }
}

const MODEL = valueModel('kv', null);

function evidence(both: readonly Completed[]): readonly string[] {
  const lines = evidenceOf(
    both.map(({ asked, value, calledUs, answeredUs }) => ({
      process: asked.client ?? 0,
      input: asked.call,
      output: value,
      isOpen: false,
      call: { line: 0, time: calledUs },
      answer: { line: 0, time: answeredUs },
    })),
    (call, answer) => (call === null ? 'open a session' : MODEL.describe(call, answer, false)),
  );
  return both.map(({ position }, i) => `${lines[i] ?? ''}, at index ${position}`);
}

/** Whether positions define an order. They do not for stale reads and for requests of an operator. */
function isOrdered({ kind, way }: Asked): boolean {
  return way !== 'stale' && (kind === 'operation' || kind === 'openSession' || kind === 'read');
}
