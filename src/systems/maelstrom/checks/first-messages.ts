/**
 * The first messages that a node receives, and what it may receive before it has answered them. In Maelstrom, clients
 * begin when all nodes have started, so programs do not expect requests of clients earlier, nor messages that these
 * cause. Such lines are held back. But a node may need replies to start, and other nodes may need its replies to start.
 */
import type { NodeId } from '../../../protocol.ts';
import { nodeName, TESTER } from '../names.ts';
import { type Mistake, quoted } from '../node/mistake.ts';
import { lineOf, readMessage, typeIn } from '../node/protocol-message.ts';
import { topologyOf } from '../topology.ts';
import type { JsonObject, MaelstromSettings, NodeMessage } from '../vocabulary.ts';

/** `msg_id`s below this belong to these messages. */
export const FIRST_REQUEST_ID = 10;

export class FirstMessages {
  /** Those without an answer. */
  private readonly open: { readonly id: number; readonly type: string; readonly line: string }[];
  /** Lines for the program that have arrived too early. */
  private readonly held: string[] = [];

  constructor(settings: MaelstromSettings, node: NodeId, nodes: readonly NodeId[]) {
    const [name, names] = [nodeName(node), nodes.map(nodeName)];
    this.open = bodies(settings, name, names).map((body, i) => ({
      id: i + 1,
      type: typeIn(body),
      line: lineOf(i + 1, TESTER, name, { ...body, msg_id: i + 1 }),
    }));
  }

  /** The type of the message that the program must answer now. Null: it has answered all of them. */
  get awaited(): string | null {
    return this.open[0]?.type ?? null;
  }

  start(): readonly string[] {
    return this.open.slice(0, 1).map(({ line }) => line);
  }

  /** Returns the lines that the program can receive now: this request of a client, or none. */
  admitRequest(line: string): readonly string[] {
    if (this.open.length === 0) return [line];
    this.held.push(line);
    return [];
  }

  /** The same for a message of a node or a service. */
  admitMessage({ text, isSenderStarting = false }: NodeMessage): readonly string[] {
    return this.open.length === 0 || isSenderStarting || isReply(text) ? [text] : this.admitRequest(text);
  }

  /** The program has answered a message. Returns the next lines for it, or what is wrong with the answer. */
  answered(id: number, body: JsonObject, line: string): readonly string[] | Mistake {
    const [first, next] = this.open;
    if (first?.id !== id) return [];
    if (typeIn(body) !== `${first.type}_ok`) {
      return {
        clause: 'malformed-reply',
        text: `must answer "${first.type}" with "${first.type}_ok", but printed ${quoted(line)}`,
      };
    }
    this.open.shift();
    return next === undefined ? this.held.splice(0) : [next.line];
  }
}

function isReply(line: string): boolean {
  const message = readMessage(line);
  return !('clause' in message) && (message.body['in_reply_to'] ?? null) !== null;
}

function bodies(
  { workloadName, topology }: MaelstromSettings,
  node: string,
  nodes: readonly string[],
): readonly JsonObject[] {
  const init = { type: 'init', node_id: node, node_ids: nodes };
  return workloadName === 'broadcast' ? [init, { type: 'topology', topology: topologyOf(topology, nodes) }] : [init];
}
