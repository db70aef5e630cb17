/** Describes the answers of nodes to clients and operators. */
import { unreachable } from '../../base/assert.ts';
import type { Answer } from '../../protocol.ts';
import type { Outcome, Result } from '../log/command.ts';
import { inWords } from './commands.ts';

export function describeAnswer(request: number, answer: Answer<Result>): string {
  switch (answer.type) {
    case 'ok':
      return `answers request ${request} (${describeResult(answer.result)})`;
    case 'redirect':
      return answer.to === undefined
        ? `rejects request ${request} because it knows no leader`
        : `redirects request ${request} to node ${answer.to}`;
    case 'fail':
      return `rejects request ${request} (${answer.reason.replaceAll('-', ' ')})`;
    case 'unknown':
      return `answers request ${request} (outcome unknown)`;
    default:
      return unreachable(answer);
  }
}

export function describeResult({ index, value }: Result): string {
  return value === null ? `done at index ${index}` : `${describeOutcome(value)} at index ${index}`;
}

function describeOutcome(value: Exclude<Outcome, null>): string {
  return typeof value === 'boolean' ? (value ? 'set' : 'not set') : inWords(value);
}
