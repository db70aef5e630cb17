/**
 * A fault as a part of a script: as a sentence, and as the statement that does it. A statement must record
 * exactly the same fault, because the digest of a run depends on it; where none does, the fault is written as
 * JSON (`cluster.fault`).
 */
import { isPlain } from '../../base/equal.ts';
import { parseCommand } from '../../consensus/plans/parse.ts';
import type { Kept } from '../../kernel/faults/fault-type.ts';
import { type FaultTypes, typeOf } from '../../kernel/faults/fault-types.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import { type FaultContext, wordsFor } from '../runs/fault-words.ts';
import { call, capitalised } from './code.ts';
import { commandCode, type Imports } from './command-code.ts';

/** How the actions of one script are written. */
export interface ActionStyle {
  readonly indent: string;
  readonly imports: Imports;
  /** The variable that holds a client. */
  clientName(client: number): string;
}

/** `Node 2 crashes and restarts after 20 ms.` Null if scripts do not mention it. */
export function faultSentence(fault: FaultAction, context: FaultContext, types?: FaultTypes): string | null {
  const type = typeOf(fault, types);
  const words = wordsFor(context);
  const text = type.sentence === undefined ? `fault: ${type.describe(fault, words)}` : type.sentence(fault, words);
  return text === null ? null : `${capitalised(text)}.`;
}

/** The statement that does it. */
export function actionCode(action: FaultAction, kept: Kept, style: ActionStyle, types?: FaultTypes): string {
  const [callee, ...values] = callFor(action, kept, style, types) ?? ['cluster.fault', action];
  return `${style.indent}${call(
    callee,
    values.filter((value) => !isEmpty(value)),
    style.indent,
  )};`;
}

type Call = readonly [callee: string, ...values: unknown[]];

function callFor(action: FaultAction, kept: Kept, style: ActionStyle, types?: FaultTypes): Call | null {
  const type = typeOf(action, types);
  const members = ['type', ...Object.keys(type.fields)].filter((member) => member in action);
  if (Object.keys(action).join() !== members.join()) return null;
  // These two depend on the protocol.
  if (action.type === 'request') return requestCall(action, style);
  if (action.type === 'fireTimer') {
    const method = action.timer === 'election' ? 'timeout' : action.timer;
    return method === 'timeout' || method === 'heartbeat' ? [`cluster.${method}`, action.node] : null;
  }
  const written = type.script?.(action, kept) ?? null;
  return written === null ? null : [`cluster.${written[0]}`, ...written.slice(1)];
}

function requestCall(action: FaultAction & { readonly type: 'request' }, style: ActionStyle): Call | null {
  const { node, command, client, operation } = action;
  const parsed = parseCommand(command);
  // A command that the schema has completed is not the one in the case.
  if (!parsed.ok || JSON.stringify(parsed.value) !== JSON.stringify(command)) return null;
  const code = commandCode(parsed.value, style.imports);
  if (code === null) return null;
  return [client === undefined ? 'cluster.propose' : `${style.clientName(client)}.ask`, node, code, { operation }];
}

/** Options that are all left out. */
function isEmpty(value: unknown): boolean {
  return isPlain(value) && Object.values(value).every((member) => member === undefined);
}
