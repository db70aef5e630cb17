/**
 * Converts a recording to operations on registers: reads, writes, appends, deletions and compare-and-sets.
 */
import { unreachable } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';
import { convertedHistory } from '../judge/converted.ts';
import type { History, Operation } from '../judge/history.ts';
import { type Answer, type Call, CALLS, type ModelName, type Value } from '../judge/models.ts';
import { type Data, dataText, isCollection, isList, keyText, scalarOf } from './data.ts';
import type { FormatName } from './format-names.ts';
import { type HistoryProblem, historyProblem, type Readable } from './history-problem.ts';
import { type Keying, withoutKey } from './keys.ts';
import type { RecordedOperation, Recording } from './recording.ts';

export interface ValueDialect {
  readonly model: ModelName;
  readonly keying: Keying;
  readonly format: FormatName;
}

/** `nilReads` is the number of reads that were ignored because they returned nil. */
export type ValueHistory = Readable<{ readonly history: History<Call, Answer>; readonly nilReads: number }>;

const NAMES: ReadonlyMap<string, Call['type']> = new Map([
  ['read', 'read'],
  ['get', 'read'],
  ['write', 'write'],
  ['put', 'write'],
  ['append', 'append'],
  ['delete', 'delete'],
  ['cas', 'cas'],
  ['compare-and-set', 'cas'],
  ['compare-and-swap', 'cas'],
]);

/** Returns the type of a register operation, or undefined if the name is not one. */
export function registerOperation(name: string): Call['type'] | undefined {
  return NAMES.get(name) ?? NAMES.get(name.toLowerCase());
}

export function valueHistory({ operations, events }: Recording, dialect: ValueDialect): ValueHistory {
  const reader = new Reader(dialect);
  const history = convertedHistory(operations, events, (operation) => reader.read(operation));
  const problem = reader.problem ?? reader.strangeRead();
  return problem === null ? { ok: true, history, nilReads: reader.nilReads } : { ok: false, problem };
}

/** Converts one operation after the other, and remembers the first problem. */
class Reader {
  problem: HistoryProblem | null = null;
  nilReads = 0;
  private readonly dialect: ValueDialect;
  /** Equal keys share one string, which saves memory. */
  private readonly keys = new Map<Data, string>();
  /** The first read that returned a collection, and whether any operation wrote one. */
  private collection: { readonly line: number; readonly value: Data } | null = null;
  private writesCollections = false;

  constructor(dialect: ValueDialect) {
    this.dialect = dialect;
  }

  /** Returns null if the operation did not take effect, or if its result has no information. */
  read(recorded: RecordedOperation): Operation<Call, Answer> | null {
    const { process, result, call: mention, answer } = recorded;
    const call = this.callOf(recorded);
    if (call === null || result === 'fail') return null;
    if (result !== 'ok' || answer === null) {
      return { process, input: call, output: null, isOpen: true, call: mention, answer: null };
    }
    const output = this.answerTo(call, recorded);
    if (output === undefined) return null;
    return { process, input: call, output, isOpen: false, call: mention, answer };
  }

  /**
   * A register holds a single value. If reads return collections that no operation wrote, the history belongs
   * to another kind of test.
   */
  strangeRead(): HistoryProblem | null {
    if (this.collection === null || this.writesCollections) return null;
    const { line, value } = this.collection;
    const kind = isList(value) ? 'list' : isCollection(value) && dataText(value).startsWith('{') ? 'map' : 'set';
    const models = kind === 'map' ? '--model bank' : '--model set or set-full';
    return historyProblem(
      line,
      `a register holds a single value, and no operation wrote a ${kind} (try ${models})`,
      dataText(value),
    );
  }

  private refuse(line: number, message: string, found: string | null = null): null {
    this.problem ??= historyProblem(line, message, found);
    return null;
  }

  private callOf(recorded: RecordedOperation): Call | null {
    const {
      name,
      call: { line },
    } = recorded;
    const type = registerOperation(name);
    const { model } = this.dialect;
    if (type === undefined || !CALLS[model].includes(type)) {
      return this.refuse(line, `--model ${model} only has the operations ${CALLS[model].join(', ')}`, name);
    }
    const key = this.keyOf(recorded);
    if (key === null) return null;
    const value = this.valueOf(recorded.asked, recorded);
    switch (type) {
      case 'read':
      case 'delete':
        return { type, key };
      case 'write':
      case 'append':
        if (value === undefined) return this.refuse(line, `a ${type} must have a value`);
        this.writesCollections ||= isCollection(value);
        return { type, key, value: scalarOf(value) };
      case 'cas': {
        const [expected, next, ...more] = isList(value) ? value : [];
        if (expected === undefined || next === undefined || more.length > 0) {
          return this.refuse(line, 'the value of a cas must be [expected new]', dataText(value ?? null));
        }
        this.writesCollections ||= isCollection(next);
        return { type, key, expected: scalarOf(expected), value: scalarOf(next) };
      }
      default:
        return unreachable(type);
    }
  }

  private keyOf({ key, asked, call: { line } }: RecordedOperation): string | null {
    const { keying, model } = this.dialect;
    if (keying === 'none') return '';
    const given = key ?? (isList(asked) && asked.length > 1 ? asked[0] : undefined);
    if (given === undefined) {
      return this.refuse(
        line,
        keying === 'member'
          ? 'an operation must have a key, as others of this history have'
          : 'the value must have the form [key value], as others of this history have',
        asked === undefined ? null : dataText(asked),
      );
    }
    if (model !== 'kv' && key !== undefined) {
      return this.refuse(
        line,
        `--model ${model} has a single register without a key (use --model kv for keys)`,
        dataText(given),
      );
    }
    return getOrAdd(this.keys, given, () => keyText(given));
  }

  /** Returns the value without the key, if the key is a part of it. */
  private valueOf(value: Data | undefined, { asked, key, name }: RecordedOperation): Data | undefined {
    return this.dialect.keying === 'none' || key !== undefined
      ? value
      : withoutKey(value, isList(asked) ? asked[0] : undefined, name);
  }

  /** Returns undefined if the answer has no information, or if there is a problem. */
  private answerTo(call: Call, recorded: RecordedOperation): Answer | undefined {
    const { returned, answer } = recorded;
    const line = answer?.line ?? 0;
    if (call.type === 'read') return this.seen(this.valueOf(returned, recorded), line);
    if (call.type === 'cas' && typeof returned === 'boolean') return returned;
    // In Jepsen's histories, a compare-and-set that finds another value fails. In JSON, its result must be
    // true or false.
    if (call.type === 'cas' && returned === undefined && this.dialect.format === 'json') {
      this.refuse(line, 'the value of an answered cas must be true (it has set the value) or false', 'none');
      return undefined;
    }
    const isRestated = returned !== undefined && returned !== null && returned !== true && call.type !== 'delete';
    if (isRestated && !repeats(recorded.asked, returned)) {
      this.refuse(
        line,
        `the result must belong to the ${call.type} that process ${recorded.process} started on line ` +
          `${recorded.call.line} with the value ${dataText(recorded.asked ?? null)}`,
        dataText(returned),
      );
      return undefined;
    }
    return call.type === 'cas' ? true : null;
  }

  private seen(value: Data | undefined, line: number): Value | undefined {
    if (value === undefined) {
      this.refuse(line, 'an answered read must have a value');
      return undefined;
    }
    // As in Knossos, a read in Jepsen's EDN that returned nil has no information.
    if (value === null && this.dialect.format === 'edn') {
      this.nilReads += 1;
      return undefined;
    }
    if (isCollection(value)) this.collection ??= { line, value };
    return scalarOf(value);
  }
}

/** Whether a result repeats the value of its call. */
function repeats(asked: Data | undefined, returned: Data): boolean {
  if (asked === returned) return true;
  if (
    isList(asked) &&
    isList(returned) &&
    asked.length === 2 &&
    returned.length === 2 &&
    asked[0] === returned[0] &&
    asked[1] === returned[1]
  ) {
    return true;
  }
  return asked !== undefined && dataText(asked) === dataText(returned);
}
