/**
 * A request of a script, and its result.
 */
import type { Request, Result } from '../../consensus/log/command.ts';
import type { Answer, NodeId } from '../../protocol.ts';

/** The result of a request, as far as it is known. */
export interface Proposal {
  /** Null until there is an answer. A node that is down never answers. */
  readonly answer: Answer<Result> | null;
  /**
   * The answer as a single value. If the operation was executed, this is its result, or null if it has none,
   * as for `put`. Otherwise, it is `refused:` and the reason, `redirected`, `unknown` or `no answer`.
   */
  readonly outcome: Result['value'];
}

export interface AskOptions {
  /**
   * The number of the client's operation to which this attempt belongs, from 1. An operation can be attempted
   * again under its number until an attempt succeeds (`ok`). Default: a new operation with a single attempt.
   */
  readonly operation?: number;
}

/**
 * A client that the script controls. Each call sends one request. The script chooses the node, and decides
 * whether to try again.
 */
export interface Client {
  ask(node: NodeId, command: Request, options?: AskOptions): Proposal;
}

/** Creates a `Proposal` that looks up the answer whenever it is read. */
export function proposalAnswered(answer: () => Proposal['answer']): Proposal {
  return {
    get answer() {
      return answer();
    },
    get outcome() {
      return outcomeOf(answer());
    },
  };
}

function outcomeOf(answer: Proposal['answer']): Proposal['outcome'] {
  switch (answer?.type) {
    case undefined:
      return 'no answer';
    case 'ok':
      return answer.result.value;
    case 'fail':
      return `refused: ${answer.reason}`;
    case 'redirect':
      return 'redirected';
    case 'unknown':
      return 'unknown';
  }
}
