/** Combines the entries of a file into operations with their results. The models interpret the operations. */
import { at } from '../../base/assert.ts';
import type { Mention } from '../judge/history.ts';
import { type Data, keyText } from './data.ts';
import type { Entry, RecordedEvent, Result, TimedEvent } from './event.ts';
import { type HistoryProblem, historyProblem, type Readable } from './history-problem.ts';

export interface RecordedOperation {
  readonly process: number;
  /** The name in the file, such as `write`. */
  readonly name: string;
  /** Undefined if there is no key, or if it is a part of the value. */
  readonly key: Data | undefined;
  /** The value in the entry of the call. */
  readonly asked: Data | undefined;
  readonly isFinal: boolean;
  readonly call: Mention;
  /** Null if the file ends before the operation does. */
  result: Result | null;
  /** The value in the entry of the result. */
  returned: Data | undefined;
  /** Null if there is no result. */
  answer: Mention | null;
}

export interface Recording {
  /** In the order of their calls. */
  readonly operations: readonly RecordedOperation[];
  /** `k` is the call of operation k. `~k` is its answer if its result is `ok`. */
  readonly events: readonly number[];
  /** Whether the file contains any operations, including those of processes that are not clients. */
  readonly hasOperations: boolean;
  /**
   * The line at which the times start again from the beginning, as if two files had been joined. The order of
   * the lines is used in spite of that. Null if there is no such line.
   */
  readonly jumpsBackAt: number | null;
}

export type ParsedRecording = Readable<{ readonly recording: Recording }>;

/** Reads entries up to the first one with a problem. */
export function recordingOf(entries: Iterable<Entry>): ParsedRecording {
  const recorder = new Recorder();
  for (const entry of entries) {
    const problem = entry.type === 'problem' ? entry.problem : recorder.hear(entry);
    if (problem !== null) return { ok: false, problem };
  }
  return { ok: true, recording: recorder.finish() };
}

const MIXED =
  'some operations have a start and an end, and others a call and a result on separate lines; ' +
  'a file can have only one kind';

class Recorder {
  private readonly operations: RecordedOperation[] = [];
  private readonly events: number[] = [];
  /** For each process, the operation that has no result yet. */
  private readonly waiting = new Map<number, number>();
  private readonly timed: (readonly [call: TimedEvent, answer: TimedEvent | null])[] = [];
  private hasOthers = false;
  private earliest = Infinity;
  private latest = -Infinity;
  private jump = { line: 0, length: 0 };
  /** Either all operations must have a process, or none. Null before the first operation. */
  private hasProcesses: boolean | null = null;

  hear(entry: Exclude<Entry, { type: 'problem' }>): HistoryProblem | null {
    switch (entry.type) {
      case 'other':
        this.hasOthers = true;
        return null;
      case 'operation':
        this.timed.push([entry.call, entry.answer]);
        return this.events.length === 0 ? null : historyProblem(entry.call.line, MIXED, entry.call.name);
      case 'invoke':
      case 'ok':
      case 'fail':
      case 'info':
        if (this.timed.length > 0) return historyProblem(entry.line, MIXED, entry.name);
        this.noteTime(entry);
        this.hasProcesses ??= entry.process !== null;
        if (this.hasProcesses !== (entry.process !== null)) {
          return historyProblem(
            entry.line,
            this.hasProcesses
              ? 'an operation must have a process, as others of this history have'
              : 'an operation must not have a process, because others of this history have none',
            entry.name,
          );
        }
        if (entry.process === null) return this.hearNameless(entry);
        return entry.type === 'invoke' ? this.hearCall(entry, entry.process) : this.hearResult(entry, entry.process);
    }
  }

  finish(): Recording {
    this.hearTimed();
    const { operations, events } = this;
    const { line, length } = this.jump;
    return {
      operations,
      events,
      hasOperations: this.hasOthers || operations.length > 0,
      jumpsBackAt: length > 0 && length > (this.latest - this.earliest) / 2 ? line : null,
    };
  }

  /** Finds the largest backward jump in time. */
  private noteTime({ time, line }: RecordedEvent): void {
    if (time === null) return;
    if (this.latest - time > this.jump.length) this.jump = { line, length: this.latest - time };
    this.latest = Math.max(this.latest, time);
    this.earliest = Math.min(this.earliest, time);
  }

  private hearCall(event: RecordedEvent, process: number): HistoryProblem | null {
    const { line, time, name, key, value, isFinal } = event;
    const open = this.waiting.get(process);
    if (open !== undefined) {
      return historyProblem(
        line,
        `process ${process} starts an operation, but its operation of line ${at(this.operations, open).call.line} ` +
          'has no result yet (ok, fail or info); a process has one operation at a time',
      );
    }
    this.waiting.set(process, this.operations.length);
    this.events.push(this.operations.length);
    this.operations.push({
      process,
      name,
      key,
      asked: value,
      isFinal,
      call: { line, time },
      result: null,
      returned: undefined,
      answer: null,
    });
    return null;
  }

  private hearResult(event: RecordedEvent, process: number): HistoryProblem | null {
    const { line, time, type, name, value } = event;
    const index = this.waiting.get(process);
    if (index === undefined || type === 'invoke') {
      return historyProblem(line, `process ${process} gets a result, but has no operation in progress`, name);
    }
    const operation = at(this.operations, index);
    if (name !== operation.name) {
      return historyProblem(
        line,
        `the result must belong to the ${operation.name} ` +
          `that process ${process} started on line ${operation.call.line}`,
        name,
      );
    }
    if (
      event.key !== undefined &&
      event.key !== operation.key &&
      (operation.key === undefined || keyText(event.key) !== keyText(operation.key))
    ) {
      const key = operation.key === undefined ? ' without a key' : ` on key ${JSON.stringify(keyText(operation.key))}`;
      return historyProblem(
        line,
        `the result must belong to the ${operation.name} ` +
          `that process ${process} started on line ${operation.call.line}${key}`,
        `key ${JSON.stringify(keyText(event.key))}`,
      );
    }
    this.waiting.delete(process);
    operation.result = type;
    operation.returned = value;
    if (type === 'info') return null;
    operation.answer = { line, time };
    if (type === 'ok') this.events.push(~index);
    return null;
  }

  /** Without processes, a result belongs to the oldest operation with its name that is still in progress. */
  private hearNameless(event: RecordedEvent): HistoryProblem | null {
    if (event.type === 'invoke') {
      let process = 0;
      while (this.waiting.has(process)) process += 1;
      return this.hearCall(event, process);
    }
    for (const [process, index] of this.waiting) {
      if (at(this.operations, index).name === event.name) return this.hearResult(event, process);
    }
    return historyProblem(event.line, 'a result without an operation in progress', event.name);
  }

  /**
   * Orders the operations that have a start and an end by these times. If an operation ends at the time at
   * which another one starts, they overlap.
   */
  private hearTimed(): void {
    if (this.timed.length === 0) return;
    const timed = this.timed.toSorted(([a], [b]) => a.time - b.time);
    const ends = [...timed.keys()]
      .filter((number) => timed[number]?.[1]?.type === 'ok')
      .sort((a, b) => (timed[a]?.[1]?.time ?? 0) - (timed[b]?.[1]?.time ?? 0));
    const first = this.operations.length;
    let next = 0;
    const answerBefore = (time: number): void => {
      for (
        let number = ends[next];
        number !== undefined && (timed[number]?.[1]?.time ?? 0) < time;
        number = ends[next]
      ) {
        this.events.push(~(first + number));
        next += 1;
      }
    };
    for (const [number, [call, answer]] of timed.entries()) {
      answerBefore(call.time);
      this.events.push(this.operations.length);
      // Without the name of a client, each operation counts as a client of its own.
      this.operations.push(operationOf(call, answer, call.process ?? number));
    }
    answerBefore(Number.POSITIVE_INFINITY);
  }
}

function operationOf(call: TimedEvent, answer: TimedEvent | null, process: number): RecordedOperation {
  const { line, time, name, key, value, isFinal } = call;
  const result = answer === null || answer.type === 'invoke' ? null : answer.type;
  return {
    process,
    name,
    key,
    asked: value,
    isFinal,
    call: { line, time },
    result,
    returned: answer?.value,
    answer: answer === null ? null : { line, time: answer.time },
  };
}
