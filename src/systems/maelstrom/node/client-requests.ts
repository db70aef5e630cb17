/** Remembers the requests that have reached nodes, and compares the answers that programs print with them. */
import { getOrAdd } from '../../../base/maps.ts';
import type { Finding } from '../../../facts/violation-collector.ts';
import type { NodeId, RequestId } from '../../../protocol.ts';
import { ERRORS } from '../errors.ts';
import { clientName, nodeName } from '../names.ts';
import type { ClientCommand, PrintedAnswer } from '../vocabulary.ts';
import { type Mistake, quoted, unaskedReply } from './mistake.ts';
import { typeIn } from './protocol-message.ts';

/** With these errors, a program says that it does not understand a request. No fault explains them. */
const NOT_UNDERSTOOD: readonly unknown[] = [ERRORS['not-supported'].code, ERRORS['malformed-request'].code];

export class ClientRequests {
  private readonly commands = new Map<RequestId, ClientCommand>();
  private readonly answeredRequests = new Set<RequestId>();
  /** By type of request: its first answer, if all of them said that it is not understood. Otherwise null. */
  private readonly rejections = new Map<
    string,
    { readonly node: NodeId; readonly line: string; readonly event: number } | null
  >();
  /** By node and type of request. */
  private readonly lastAnswers = new Map<string, string>();

  arrived(request: RequestId, command: ClientCommand): void {
    this.commands.set(request, command);
  }

  /** Returns what is wrong with an answer, or null. Any node may answer it, because nodes can forward requests. */
  answered(node: NodeId, { request, dest, body, line }: PrintedAnswer, event: number): Mistake | null {
    const command = this.commands.get(request);
    if (command === undefined || clientName(command.client) !== dest) return unaskedReply(line);
    const type = typeIn(command.body);
    this.lastAnswers.set(`${node}/${type}`, line);
    if (typeIn(body) === 'error' && NOT_UNDERSTOOD.includes(body['code'])) {
      getOrAdd(this.rejections, type, () => ({ node, line, event }));
    } else this.rejections.set(type, null);
    // As in Maelstrom, a client ignores all answers but the first.
    const isFirst = !this.answeredRequests.has(request);
    this.answeredRequests.add(request);
    if (!isFirst || typeIn(body) === 'error' || typeIn(body) === `${type}_ok`) return null;
    return {
      clause: 'malformed-reply',
      text: `must answer "${type}" with "${type}_ok" or "error", but printed ${quoted(line)}`,
    };
  }

  /** The last line with which a node has answered a request of this type. */
  lastAnswerOf(node: NodeId, type: string): string | undefined {
    return this.lastAnswers.get(`${node}/${type}`);
  }

  /** Finds a type of request that no node has ever understood. */
  unsupported(workload: string): Finding | null {
    for (const [type, rejection] of this.rejections) {
      if (rejection === null) continue;
      const { node, line, event } = rejection;
      return {
        clause: 'unsupported',
        node,
        involves: [event],
        evidence: [`${nodeName(node)} answered ${quoted(line)}`],
        message:
          `No node supports "${type}", which the workload ${workload} needs. ` +
          'Handle this request, or choose another workload with -w.',
      };
    }
    return null;
  }
}
