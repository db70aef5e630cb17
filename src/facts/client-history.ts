/**
 * Builds the history of a run as its clients saw it. An attempt without a definite result may take effect at
 * any later time, even if a later attempt succeeds. Each such attempt becomes an open operation of its own,
 * unless a client session ensures that only one of them takes effect.
 */
import { at } from '../base/assert.ts';
import type { Operation } from '../history/judge/history.ts';
import { type Effect, isExplained, type OrderedOperation } from '../history/judge/known-order.ts';
import type { Answer, Call, ValueModel } from '../history/judge/models.ts';
import type { ClientsView, Freshness } from '../history/judge/stale-reads.ts';
import type { Micros } from '../protocol.ts';
import type { Asked, ByAsked } from './views.ts';

interface Recorded extends OrderedOperation {
  readonly client: number;
  /** Whether the operation takes effect only once, even if it is attempted several times. */
  readonly isOnce: boolean;
  readonly freshness: Freshness;
  readonly calledUs: Micros;
  answeredUs: Micros;
  /** The events of the call and of the answer, or 0 if they are unknown. */
  readonly calledAt: number;
  answeredAt: number;
  /** These are set when the answer arrives. */
  answerPlace: number | null;
  position: number;
  answer: Answer;
  /** `ended`: the client gave up without a definite result. */
  state: 'open' | 'ended' | 'answered' | 'failed';
  doubts: number;
  /**
   * Whether the operation was called again in the same session. It is still the same operation, and may take
   * effect as long as any of its calls may.
   */
  isRepeated: boolean;
}

/** Its methods are called as described in `Facts`. Calls that are not operations on a key are ignored. */
export class ClientHistory {
  private readonly recorded: Recorded[] = [];
  private readonly numbers: ByAsked<number> = [];
  /** `k` is the call of the k-th recorded operation, and `~k` is its answer. */
  private readonly events: number[] = [];
  /** The highest log position that each client has received. */
  private readonly seen: (number | undefined)[] = [];
  private readonly effects: Effect[] = [];

  invoked(asked: Asked, nowUs: Micros, event = 0): void {
    const { client, call, session } = asked;
    if (client === null || call === null) return;
    const known = this.recordOf(asked);
    if (known !== undefined) {
      known.isRepeated = true;
      if (known.state !== 'answered') known.state = 'open';
      return;
    }
    const freshness = this.freshnessOf(asked);
    const mayReadFrom = freshness === 'fresh' ? null : freshness === 'known' ? (this.seen[client] ?? 0) : 0;
    const number =
      this.recorded.push({
        client,
        call,
        isOnce: session > 0,
        freshness,
        calledUs: nowUs,
        answeredUs: nowUs,
        calledAt: event,
        answeredAt: 0,
        callPlace: this.events.length,
        answerPlace: null,
        position: 0,
        mayReadFrom,
        answer: null,
        state: 'open',
        doubts: 0,
        isRepeated: false,
      }) - 1;
    this.numbers[asked.id] = number;
    this.events.push(number);
  }

  /** The result of the last attempt is unknown. The attempt may take effect at any later time. */
  doubted(asked: Asked): void {
    const recorded = this.recordOf(asked);
    if (recorded !== undefined) recorded.doubts++;
  }

  /** The operation ended without a definite result. */
  givenUp(asked: Asked): void {
    const recorded = this.recordOf(asked);
    if (recorded?.state === 'open') recorded.state = 'ended';
  }

  /** The operation certainly did not take effect. */
  failed(asked: Asked): void {
    const recorded = this.recordOf(asked);
    if (recorded?.state === 'open' && !recorded.isRepeated) recorded.state = 'failed';
  }

  returned(asked: Asked, position: number, answer: Answer, nowUs: Micros, event = 0): void {
    const { client } = asked;
    if (client !== null) this.seen[client] = Math.max(position, this.seen[client] ?? 0);
    const number = this.numbers[asked.id];
    const recorded = this.recordOf(asked);
    if (
      number === undefined ||
      recorded === undefined ||
      recorded.state === 'answered' ||
      recorded.state === 'failed'
    ) {
      return;
    }
    recorded.state = 'answered';
    recorded.answer = answer;
    recorded.answeredUs = nowUs;
    recorded.answeredAt = event;
    recorded.position = position;
    recorded.answerPlace = this.events.push(~number) - 1;
  }

  /**
   * A node executed the operation at this log position. This is not something that clients see: see `known-order.ts`.
   */
  executed(asked: Asked, position: number): void {
    const operation = this.numbers[asked.id];
    if (operation !== undefined) this.effects.push({ position, operation });
  }

  /** Whether the order of the log explains all answers. If not, another order may still do so. */
  isExplainedByLog(model: ValueModel): boolean {
    return isExplained(this.recorded, this.recorded.map(moreEffectsOf), this.effects, model);
  }

  /** Returns the events in which an operation of the view was called and answered, if they are known. */
  eventsOf({ process, call }: Operation<Call, Answer>): readonly number[] {
    const recorded = this.recorded.find(({ client, calledUs }) => client === process && calledUs === call.time);
    return recorded === undefined ? [] : [recorded.calledAt, recorded.answeredAt].filter((event) => event > 0);
  }

  view(): ClientsView {
    const operations: Operation<Call, Answer>[] = [];
    const freshness: Freshness[] = [];
    const events: number[] = [];
    const places: number[] = [];
    const add = (recorded: Recorded, isOpen: boolean): void => {
      events.push(operations.push(operationOf(recorded, isOpen)) - 1);
      freshness.push(recorded.freshness);
    };
    for (const event of this.events) {
      const recorded = at(this.recorded, event < 0 ? ~event : event);
      if (recorded.state === 'failed') continue;
      if (event < 0) {
        events.push(~at(places, ~event));
        continue;
      }
      places[event] = operations.length;
      add(recorded, recorded.state !== 'answered');
      for (let more = moreAttempts(recorded); more > 0; more--) add(recorded, true);
    }
    return { history: { operations, events }, freshness };
  }

  private recordOf(asked: Asked): Recorded | undefined {
    const number = this.numbers[asked.id];
    return number === undefined ? undefined : this.recorded[number];
  }

  /**
   * A stale read returns nothing older than what its client has seen, but only if the client sent its
   * position with the request.
   */
  private freshnessOf({ way, client, atLeast }: Asked): Freshness {
    if (way !== 'stale') return 'fresh';
    return client !== null && atLeast >= (this.seen[client] ?? 0) ? 'known' : 'any';
  }
}

/**
 * Returns the number of attempts that may have taken effect in addition to the one that the operation
 * represents.
 */
function moreAttempts({ call, isOnce, state, doubts }: Recorded): number {
  if (isOnce || call.type === 'read') return 0;
  // The operation represents the last attempt. If the client gave it up, that attempt is one of the doubtful ones.
  return state === 'ended' ? Math.max(0, doubts - 1) : doubts;
}

/** Null if the operation failed, so that it must not take effect. */
function moreEffectsOf(recorded: Recorded): number | null {
  if (recorded.state === 'failed') return null;
  return moreAttempts(recorded) + (recorded.state === 'answered' ? 0 : 1);
}

function operationOf(
  { client, call, calledUs, answeredUs, answer }: Recorded,
  isOpen: boolean,
): Operation<Call, Answer> {
  return {
    process: client,
    input: call,
    output: isOpen ? null : answer,
    isOpen,
    call: { line: 0, time: calledUs },
    answer: isOpen ? null : { line: 0, time: answeredUs },
  };
}
