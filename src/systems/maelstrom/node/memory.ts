/**
 * The causes of what programs do, for explanations. They depend on the memory of the programs, which nobody can see.
 * Messages of types that come seldom, such as votes, usually change it for longer than others. So the last message of
 * each such type that a node has received counts as a cause of everything that it does later.
 */
import type { Change } from '../../../kernel/trace.ts';
import type { NodeId } from '../../../protocol.ts';
import { Counts } from '../checks/counts.ts';
import type { MaelstromEvent } from '../vocabulary.ts';

/** The program has lost its memory in a crash. */
const RESTART = 'restart';

export class Memory {
  private readonly received = new Counts();
  private readonly started = new Set<NodeId>();

  /** The first start of a node is not worth mentioning. */
  start(node: NodeId): readonly Change[] {
    if (this.started.has(node)) return [{ text: null, isNotable: true, sets: [RESTART], needs: [], heard: [] }];
    this.started.add(node);
    return [];
  }

  changeBy(event: MaelstromEvent): Change {
    const type = event.type === 'message' ? event.message.type : null;
    if (type !== null) this.received.add(type);
    const needs = [RESTART, ...this.received.seldom().map(aspectOf)];
    return {
      text: null,
      isNotable: type !== null,
      sets: [type === null ? 'work' : aspectOf(type)],
      needs,
      heard: needs,
    };
  }
}

function aspectOf(type: string): string {
  return `received/${type}`;
}
