/** Converts the reply of a program to the answer that its client receives. */
import type { Json } from '../../../kernel/plan-parts.ts';
import type { Answer } from '../../../protocol.ts';
import { errorName, ERRORS, isDefiniteError } from '../errors.ts';
import type { JsonObject } from '../vocabulary.ts';
import type { MemberType } from '../workloads/workload.ts';
import type { WorkloadName } from '../workloads/workload-names.ts';
import { WORKLOADS } from '../workloads/workloads.ts';
import { type Mistake, quoted } from './mistake.ts';
import { isObject, typeIn } from './protocol-message.ts';

export function answerOf(workload: WorkloadName, body: JsonObject, line: string): Answer<JsonObject> | Mistake {
  const { replies, hasMissingKeys = false } = WORKLOADS[workload];
  const type = typeIn(body);
  const wrong = (what: string): Mistake => ({ clause: 'malformed-reply', text: `${what}: ${quoted(line)}` });
  if (type === 'error') {
    const { code, text = '' } = body;
    if (typeof code !== 'number') return wrong('answered with an error that has no code');
    if (hasMissingKeys && code === ERRORS['key-does-not-exist'].code) return { type: 'ok', result: body };
    // Another node may be able to answer.
    if (code === ERRORS['temporarily-unavailable'].code) return { type: 'redirect' };
    const detail = typeof text === 'string' && text !== '' ? `: ${text}` : '';
    return isDefiniteError(code)
      ? { type: 'fail', reason: `error ${code}, ${errorName(code) ?? ''}${detail}` }
      : { type: 'unknown' };
  }
  const members = Object.hasOwn(replies, type) ? replies[type] : undefined;
  if (members === undefined) {
    return wrong(
      `answered with ${type === '' ? 'no type' : `the type "${type}"`}, ` +
        `but clients of ${workload} expect ${Object.keys(replies).join(', ')} or error`,
    );
  }
  const missing = Object.entries(members).find(([member, kind]) => !isOfType(body[member], kind));
  if (missing !== undefined) {
    return wrong(`must answer with "${missing[0]}"${missing[1] === 'any' ? '' : `, ${WORDS[missing[1]]},`} in ${type}`);
  }
  const nullLists = Object.keys(members).filter((member) => members[member] === 'list' && body[member] === null);
  return {
    type: 'ok',
    result: nullLists.length === 0 ? body : { ...body, ...Object.fromEntries(nullLists.map((member) => [member, []])) },
  };
}

const WORDS: { readonly [type in MemberType]: string } = {
  any: 'a value',
  number: 'a number',
  list: 'a list',
  object: 'an object',
  logs: 'an object like {"key": [[offset, message], ...]}',
};

function isOfType(value: Json | undefined, type: MemberType): boolean {
  switch (type) {
    case 'any':
      return value !== undefined;
    case 'number':
      return typeof value === 'number';
    // Go writes a list without elements as null, and Maelstrom accepts it.
    case 'list':
      return value === null || Array.isArray(value);
    case 'object':
      return isObject(value);
    case 'logs':
      return isObject(value) && Object.values(value).every(isLog);
  }
}

function isLog(log: Json): boolean {
  return (
    log === null ||
    (Array.isArray(log) && log.every((pair) => Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0])))
  );
}
