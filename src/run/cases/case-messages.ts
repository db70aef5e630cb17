/** Checks the names of messages in a case, such as `1>2/appendEntries/3` in a fault or an override. */
import type { NodeId } from '../../protocol.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import type { System } from '../../system-interface/system.ts';

/**
 * Returns what is wrong with a message name, or null if it is valid. The parts are passed as they were
 * written.
 */
export function messageProblem(
  from: string,
  to: string,
  kind: string,
  nodes: readonly NodeId[],
  system: System,
): string | null {
  for (const end of [from, to]) if (!isNode(end, nodes)) return strangerProblem(end, nodes);
  if (from === to) return `names a link from node ${from} to itself, but nodes do not send messages to themselves`;
  if (system.messages.includes(kind) || system.isMessage?.(kind) === true) return null;
  return `names an unknown message of ${system.name}: ${suggestion(kind, system.messages)}`;
}

export function isNode(written: string, nodes: readonly NodeId[]): boolean {
  return nodes.some((node) => String(node) === written);
}

export function strangerProblem(written: string, nodes: readonly NodeId[]): string {
  return `names node ${written.slice(0, 40)}, but this case has the nodes ${nodes.join(', ')}`;
}
