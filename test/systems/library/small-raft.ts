// The small Raft of the examples as a library, and variants with a mistake.
import { Node } from '../../../examples/libraries/javascript/raft.js';
import type { System } from '../../../src/system-interface/system.ts';
import type { LibraryHost, LibraryMembers, LibraryNode, RaftLibrary } from '../../../src/systems/library/library.ts';
import { raftLibrary } from '../../../src/systems/library/system.ts';

export const SmallNode = Node as new (host: LibraryHost) => SmallRaft;

export interface SmallRaft extends LibraryNode {
  readonly host: LibraryHost;
  term: number;
  vote: number | null;
  commit: number;
  voters: readonly number[];
  next: Map<number, number>;
  match: Map<number, number>;
  log: { term: number; data: string | null; isOwn?: boolean }[];
  ticks: number;
  role: 'follower' | 'candidate' | 'leader';
  votes: Set<number>;
  countVotes(): void;
  store(term: number, vote: number | null): void;
  append(index: number, entries: SmallRaft['log'], then: () => void): void;
  waitForLeader(): void;
  lead(entries: SmallRaft['log']): void;
  campaign(): void;
  requestVote(from: number, message: object): void;
  termAt(index: number): number;
  others(): readonly number[];
}

/** Changes one voter at a time. Like the paper, it uses the newest members in its log. */
export class ChangingNode extends SmallNode {
  learners: readonly number[] = [];

  constructor(host: LibraryHost) {
    super(host);
    this.adoptNewest();
  }

  override changeMembers(members: LibraryMembers): boolean {
    // Before that, a change of an earlier leader may still be committed.
    if (this.termAt(this.commit) !== this.term) return false;
    this.lead([{ term: this.term, data: JSON.stringify(members), isOwn: true }]);
    return true;
  }

  override append(index: number, entries: SmallRaft['log'], then: () => void): void {
    super.append(index, entries, then);
    this.adoptNewest();
  }

  override campaign(): void {
    if (this.voters.includes(this.host.id)) super.campaign();
    else this.waitForLeader();
  }

  override others(): readonly number[] {
    return [...this.voters, ...this.learners].filter((node) => node !== this.host.id);
  }

  adoptNewest(): void {
    const last = this.log.findLastIndex(({ isOwn }) => isOwn);
    const members = last < 0 ? this.host.members : (JSON.parse(this.log[last]?.data ?? '') as LibraryMembers);
    this.voters = members.voters;
    this.learners = members.learners;
    this.host.useMembers(last + 1, members);
    if (this.role !== 'leader') return;
    this.next = new Map(this.others().map((node) => [node, this.next.get(node) ?? 1]));
    this.match = new Map([this.host.id, ...this.others()].map((node) => [node, this.match.get(node) ?? 0]));
  }
}

export function smallRaft(
  start: RaftLibrary['start'] = (host) => new SmallNode(host),
  other: Partial<RaftLibrary> = {},
): System {
  return raftLibrary({
    name: 'small-raft',
    features: ['campaign'],
    fixed: { preVote: false, checkQuorum: false },
    start,
    ...other,
  });
}
