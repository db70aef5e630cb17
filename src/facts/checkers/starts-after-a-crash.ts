/**
 * Checks that a node starts although a crash has damaged records that were not durable yet (Raft §2: nodes "may later
 * recover from state on stable storage"). It has promised nothing with these records, so it can ignore them. It may
 * refuse to start if a durable record is damaged too.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';

export class StartsAfterACrash implements Checker {
  readonly name = 'starts-after-a-crash';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onRefusedToRun(id: NodeId, damage?: 'synced' | 'unsynced'): void {
    if (damage !== 'unsynced') return;
    this.context.report({
      checker: this,
      clause: 'refused-unsynced-damage',
      kinds: ['boot'],
      message:
        `Node ${id} refused to start after a crash. But the crash had only damaged a record ` +
        'that was not durable yet, so the node could have ignored that record and all later ones.',
      source: 'Raft §2; Fig. 2, "Persistent state on all servers"',
      node: id,
    });
  }
}
