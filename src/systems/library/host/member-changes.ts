/** Changes of the members, which operators request from a leader. At most one is under way. */
import type { Result } from '../../../consensus/log/command.ts';
import { configurationFor, type MembershipChange, objectionTo } from '../../../consensus/log/membership-change.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import { isSameConfiguration } from '../../../facts/quorum.ts';
import type { Answer, NodeId, RequestId } from '../../../protocol.ts';
import type { LibraryMembers, LibraryNode } from '../library.ts';
import type { Adopted } from './member-history.ts';

/** The leader that changes the members. */
interface Leader {
  readonly nodes: readonly NodeId[];
  readonly adopted: Adopted;
  readonly commitIndex: number;
  readonly library: Pick<LibraryNode, 'changeMembers'>;
}

export class MemberChanges {
  private pending: { readonly request: RequestId; readonly target: LibraryMembers } | null = null;

  /** Returns the answer if it is known already. */
  begin(leader: Leader, request: RequestId, change: MembershipChange): Answer<Result> | null {
    const {
      nodes,
      adopted: { index, configuration },
      commitIndex,
      library,
    } = leader;
    const named = change.type === 'changeVoters' ? change.voters : [change.node];
    if (named.some((node) => !nodes.includes(node))) return refuse('no-such-node');
    if (this.pending !== null || configuration.oldVoters !== null || index > commitIndex) {
      return refuse('change-in-progress');
    }
    const objection = objectionTo(configuration, change);
    if (objection !== null) return refuse(objection);
    const target = { ...configurationFor(configuration, change), oldVoters: null };
    this.pending = { request, target };
    if (library.changeMembers?.(target) !== false) return null;
    this.pending = null;
    return refuse('change-in-progress');
  }

  /** Returns the request whose change is complete, or null. */
  completed({
    adopted: { index, configuration },
    commitIndex,
  }: Pick<Leader, 'adopted' | 'commitIndex'>): RequestId | null {
    if (this.pending === null || index > commitIndex || !isSameConfiguration(configuration, this.pending.target)) {
      return null;
    }
    return this.giveUp();
  }

  /** The node does not wait for the change any longer. Returns its request. */
  giveUp(): RequestId | null {
    const { pending } = this;
    this.pending = null;
    return pending?.request ?? null;
  }
}
