/**
 * The votes that a node of a library has received. The library does not report them, so they are counted from its
 * messages.
 */
import type { Configuration } from '../../../facts/contract.ts';
import { isQuorum } from '../../../facts/quorum.ts';
import type { Role } from '../../../facts/views.ts';
import type { NodeId } from '../../../protocol.ts';
import type { HostedMessage } from '../vocabulary.ts';

export class Votes {
  granted: readonly NodeId[] = [];
  /** Null: the node asks for no pre-votes. */
  preGranted: readonly NodeId[] | null = null;
  private readonly own: NodeId;

  constructor(own: NodeId) {
    this.own = own;
  }

  /** The node has received a message. `candidacy`: the term for which it asks for votes. */
  count(from: NodeId, { type, granted, term }: HostedMessage, candidacy: number | null): void {
    if (!granted) return;
    if (type === 'requestPreVoteReply') {
      if (this.preGranted?.includes(from) === false) this.preGranted = [...this.preGranted, from];
    } else if (term === candidacy) {
      this.granted = [...this.granted, from];
    }
  }

  changeRole(role: Role, members: Configuration): void {
    if (role !== 'leader') this.granted = [];
    // The library does not say when it counts the vote of the node itself. It certainly has if it needed it.
    else if (!isQuorum(members, this.granted)) this.granted = [this.own, ...this.granted];
  }

  /** Whether the node asks for pre-votes. */
  changePreCandidacy(isPreCandidate: boolean): void {
    if (!isPreCandidate) this.preGranted = null;
    else this.preGranted ??= [this.own];
  }
}
