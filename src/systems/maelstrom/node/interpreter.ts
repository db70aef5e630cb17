/** Interprets the lines that a program prints: messages to nodes and services, answers to clients, or mistakes. */
import type { Answer, NodeId } from '../../../protocol.ts';
import { FIRST_REQUEST_ID } from '../checks/first-messages.ts';
import { isClient, isService, nodeName, nodeNamed, TESTER } from '../names.ts';
import type { JsonObject, MaelstromSettings, NodeMessage, PrintedAnswer } from '../vocabulary.ts';
import { type Mistake, quoted, unaskedReply } from './mistake.ts';
import { type ProtocolMessage, readMessage, typeIn } from './protocol-message.ts';
import { answerOf } from './replies.ts';

export type Printed =
  | { readonly type: 'mistake'; readonly mistake: Mistake }
  | { readonly type: 'message'; readonly to: NodeId; readonly message: NodeMessage }
  | { readonly type: 'answer'; readonly source: PrintedAnswer; readonly answer: Answer<JsonObject> }
  /** The answer to one of the first messages. */
  | { readonly type: 'ready'; readonly id: number; readonly body: JsonObject };

export class Interpreter {
  private readonly id: NodeId;
  private readonly nodes: readonly NodeId[];
  private readonly settings: MaelstromSettings;

  constructor(id: NodeId, nodes: readonly NodeId[], settings: MaelstromSettings) {
    this.id = id;
    this.nodes = nodes;
    this.settings = settings;
  }

  interpret(line: string): Printed {
    const message = readMessage(line);
    if ('clause' in message) return { type: 'mistake', mistake: message };
    const { src, dest } = message;
    if (!this.exists(src)) {
      return mistake(
        'wrong-source',
        `printed a message from ${quoted(src)}, but its own name is ${nodeName(this.id)}: ${quoted(line)}`,
      );
    }
    return isClient(dest) ? this.answer(message, line) : this.message(message, line);
  }

  private message({ src, dest, body }: ProtocolMessage, text: string): Printed {
    const to = isService(dest) ? this.settings.services : nodeNamed(dest);
    if (to === null || !this.exists(dest)) {
      const names = this.nodes.map(nodeName).join(', ');
      return mistake(
        'unknown-destination',
        `printed a message to ${quoted(dest)}, which does not exist; the nodes are ${names}: ${quoted(text)}`,
      );
    }
    return { type: 'message', to, message: { type: nameOfType(body), src, dest, text } };
  }

  private answer({ dest, body }: ProtocolMessage, line: string): Printed {
    const to = body['in_reply_to'];
    if (typeof to !== 'number') {
      const problem =
        to === undefined ? 'without in_reply_to, which is' : 'with an in_reply_to that is no number; it must be';
      return mistake('malformed-reply', `answered ${dest} ${problem} the msg_id of the request: ${quoted(line)}`);
    }
    if (dest === TESTER && to < FIRST_REQUEST_ID) return { type: 'ready', id: to, body };
    const request = to - FIRST_REQUEST_ID;
    const answer = answerOf(this.settings.workloadName, body, line);
    if ('clause' in answer) return { type: 'mistake', mistake: answer };
    if (!Number.isSafeInteger(request) || request <= 0) return { type: 'mistake', mistake: unaskedReply(line) };
    // A client only tries the next node after a failure. For the last requests, it does not matter whether an attempt
    // took effect.
    const triesNext = dest === TESTER && answer.type === 'unknown';
    return {
      type: 'answer',
      source: { request, dest, body, line },
      answer: triesNext ? { type: 'fail', reason: 'an indefinite error' } : answer,
    };
  }

  private exists(name: string): boolean {
    return (
      isClient(name) ||
      (isService(name) ? this.settings.services !== null : this.nodes.some((node) => nodeName(node) === name))
    );
  }
}

function mistake(clause: Mistake['clause'], text: string): Printed {
  return { type: 'mistake', mistake: { clause, text } };
}

/** A name that can be a part of the names of decisions. */
function nameOfType(body: JsonObject): string {
  return (
    typeIn(body)
      .replace(/[^\w-]/g, '_')
      .slice(0, 40) || 'message'
  );
}
