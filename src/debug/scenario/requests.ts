/**
 * Remembers the requests of a script. If a condition does not come true in time, its message can then name
 * the request that was refused.
 */
import { describeCommand } from '../../consensus/describe/commands.ts';
import type { Request, Result } from '../../consensus/log/command.ts';
import type { Answer, NodeId } from '../../protocol.ts';
import { type Proposal, proposalAnswered } from './proposal.ts';

interface Asked {
  readonly node: NodeId;
  readonly command: Request;
  /** False if the node was down. */
  readonly isReceived: boolean;
  readonly answer: () => Answer<Result> | null;
}

/** The maximum number of requests in a message. */
const MOST_NAMED = 3;

export class Requests {
  /** The requests since the last condition that came true. */
  private recent: Asked[] = [];
  /** The requests whose answers the current condition has read. */
  private readonly consulted = new Set<Asked>();

  add(asked: Asked): Proposal {
    this.recent.push(asked);
    return proposalAnswered(() => {
      this.consulted.add(asked);
      return asked.answer();
    });
  }

  /** Call this before a condition is evaluated. */
  beginWait(): void {
    this.consulted.clear();
  }

  /** Call this when the condition has come true. */
  endWait(): void {
    this.recent = [];
  }

  /** Describes requests without success: those that the condition has read, then recent refused ones. */
  obstacles(): readonly string[] {
    const refused = this.recent.filter((asked) => !this.consulted.has(asked) && isRefused(asked));
    return [...this.consulted, ...refused].flatMap((asked) => obstacleOf(asked) ?? []).slice(0, MOST_NAMED);
  }
}

function isRefused({ isReceived, answer }: Asked): boolean {
  const type = answer()?.type;
  return !isReceived || type === 'fail' || type === 'redirect';
}

/** Returns null if the request was executed. */
function obstacleOf({ node, command, isReceived, answer }: Asked): string | null {
  const request = `the request to ${describeCommand(command)}`;
  if (!isReceived) return `node ${node} was down and did not receive ${request}`;
  const given = answer();
  switch (given?.type) {
    case undefined:
      return `node ${node} has not answered ${request}`;
    case 'ok':
      return null;
    case 'fail':
      return `node ${node} refused ${request} (${given.reason.replaceAll('-', ' ')})`;
    case 'redirect':
      return (
        `node ${node} refused ${request} ` +
        `because it is not the leader${given.to === undefined ? '' : ` (node ${given.to} is)`}`
      );
    case 'unknown':
      return `node ${node} does not know the outcome of ${request}`;
  }
}
