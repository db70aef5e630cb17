/**
 * The replicated state of a library's nodes: the key-value store, and its snapshots as texts. A snapshot also contains
 * the members of the cluster, if they have changed.
 */
import { z } from 'zod';
import type { Operation, Outcome } from '../../../consensus/log/command.ts';
import { KeyValueStore } from '../../../consensus/log/key-value-store.ts';
import type { Adopted } from './member-history.ts';
import { ContractError } from './proposals.ts';

export class HostedStateMachine {
  private readonly store = new KeyValueStore({ isExpected: (current, expected) => current === expected });

  get stateHash(): number {
    return this.store.stateHash;
  }

  apply(operation: Operation): Outcome {
    return this.store.apply(operation);
  }

  /** The whole state, as keys with their values. */
  snapshot(members: Adopted): string {
    const slots = this.store.pieces().flatMap((piece) => (piece.type === 'slot' ? [[piece.key, piece.value]] : []));
    return JSON.stringify(members.index === 0 ? { slots } : { slots, members });
  }

  restore({ slots }: SnapshotContents): void {
    this.store.clear();
    for (const [key, value] of slots) this.store.apply({ type: 'put', key, value });
  }
}

const nodes = z.array(z.int()).readonly();

const contents = z.strictObject({
  slots: z.array(z.tuple([z.string(), z.union([z.string(), z.number()])])),
  members: z
    .strictObject({
      index: z.int(),
      configuration: z.strictObject({ voters: nodes, oldVoters: nodes.nullable(), learners: nodes }),
    })
    .optional(),
});

/** Without `members`, they have never changed. */
export type SnapshotContents = z.infer<typeof contents>;

export function contentsOf(data: string): SnapshotContents {
  try {
    return contents.parse(JSON.parse(data));
  } catch {
    throw new ContractError('it returned the data of a snapshot that the host has not taken');
  }
}
