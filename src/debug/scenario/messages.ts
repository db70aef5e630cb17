/**
 * Selects messages in flight for a script.
 */
import type { Envelope } from '../../kernel/network.ts';
import type { NodeId } from '../../protocol.ts';
import type { Message } from '../../systems/raft/node/messages.ts';
import { raftSystem } from '../../systems/raft/system.ts';

/** A message in flight. */
export interface InFlight {
  /**
   * Identifies the message. `1>2/appendEntries/3` is the third `appendEntries` from node 1 to node 2. The
   * name of a duplicate ends with `/copy`.
   */
  readonly name: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** Which messages to select. A member that is absent matches all messages. */
export interface Filter {
  readonly from?: NodeId | readonly NodeId[];
  readonly to?: NodeId | readonly NodeId[];
  readonly kind?: Message['type'];
  /** An additional condition for the contents of the message. */
  readonly where?: (message: Message) => boolean;
}

/** Returns the matching messages, in the order in which they were sent. */
export function select(inFlight: ReadonlyMap<string, Envelope>, filter: Filter): readonly InFlight[] {
  const selected: InFlight[] = [];
  for (const { name, from, to, message } of inFlight.values()) {
    if (!isRaftMessage(message)) continue;
    if (!includes(filter.from, from) || !includes(filter.to, to)) continue;
    if (filter.kind !== undefined && filter.kind !== message.type) continue;
    if (filter.where?.(message) ?? true) selected.push({ name, from, to, message });
  }
  return selected;
}

/** Describes a filter, such as "appendEntries from node 1 to node 2". */
export function describeFilter({ from, to, kind, where }: Filter): string {
  const sender = from === undefined ? '' : ` from ${describeNodes(from)}`;
  const receiver = to === undefined ? '' : ` to ${describeNodes(to)}`;
  return `${kind ?? 'message'}${sender}${receiver}${where === undefined ? '' : ' that meets the condition'}`;
}

function describeNodes(nodes: NodeId | readonly NodeId[]): string {
  return typeof nodes === 'number' ? `node ${nodes}` : `nodes ${nodes.join(', ')}`;
}

function includes(chosen: NodeId | readonly NodeId[] | undefined, node: NodeId): boolean {
  if (chosen === undefined) return true;
  return typeof chosen === 'number' ? chosen === node : chosen.includes(node);
}

/** The clusters of scenarios always run Raft, so this is true for all of their messages. */
function isRaftMessage(message: { readonly type: string }): message is Message {
  return raftSystem.messages.includes(message.type);
}
