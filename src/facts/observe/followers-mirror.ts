/**
 * Remembers what a leader knew about its followers, and when it last heard from each. Tells the progress of
 * replication.
 */
import { present } from '../../base/assert.ts';
import type { Micros, NodeEvent, NodeId } from '../../protocol.ts';
import type { FollowerProgress, Meaning } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { ConfigurationView, NodeView } from '../views.ts';

interface Followed {
  readonly id: NodeId;
  /** Where it was last seen in the leader's list. A leader may sort this list. */
  place: number;
  matchIndex: number;
  nextIndex: number;
  /** By the leader's clock. A new leader counts all followers as heard, and so does a leader with a new follower. */
  heardUs: Micros;
}

export class FollowersMirror {
  private readonly node: NodeView;
  private readonly facts: Facts;
  /** The list of the leader's state, which is a new one when followers join or leave. */
  private progress: readonly FollowerProgress[] = [];
  /** By node. */
  private followed: (Followed | undefined)[] = [];

  constructor(node: NodeView, facts: Facts) {
    this.node = node;
    this.facts = facts;
  }

  clear(): void {
    this.progress = [];
    this.followed = [];
  }

  /** How many followers the leader sends to in this mode. */
  count(mode: FollowerProgress['mode']): number {
    let count = 0;
    for (const each of this.progress) if (each.mode === mode) count++;
    return count;
  }

  /** The node was elected, or its configuration changed. */
  take(progress: readonly FollowerProgress[], nowUs: Micros): void {
    this.progress = progress;
    const before = this.followed;
    this.followed = [];
    let place = 0;
    for (const { id, nextIndex } of progress) {
      this.followed[id] = before[id] ?? { id, place, matchIndex: 0, nextIndex, heardUs: nowUs };
      place++;
    }
  }

  compareAll(): void {
    for (const { id } of this.progress) {
      this.compare(present(this.followed[id], 'each follower of the progress is known'));
    }
  }

  /**
   * Follows a step of the leader. What it knows about a follower changes only when that follower answers: sending
   * entries ahead merely raises `nextIndex`.
   */
  follow(progress: readonly FollowerProgress[], event: NodeEvent, heard: Meaning | null): void {
    if (progress !== this.progress) {
      this.take(progress, event.nowUs);
      this.compareAll();
    }
    if (heard === null || heard.type !== 'acknowledgement' || event.type !== 'message') return;
    const followed = this.followed[event.from];
    if (followed === undefined) return;
    if (heard.term === this.node.currentTerm) followed.heardUs = event.nowUs;
    this.compare(followed);
  }

  /** When the leader last heard from a majority of its voters, itself included. */
  quorumHeardUs({ voters, oldVoters }: ConfigurationView, nowUs: Micros): Micros {
    const heardUs = this.majorityHeardUs(voters, nowUs);
    return oldVoters === null ? heardUs : Math.min(heardUs, this.majorityHeardUs(oldVoters, nowUs));
  }

  private majorityHeardUs(voters: readonly NodeId[], nowUs: Micros): Micros {
    const latestFirst = voters
      .map((id) => (id === this.node.id ? nowUs : (this.followed[id]?.heardUs ?? -Infinity)))
      .sort((one, other) => other - one);
    return latestFirst[Math.floor(voters.length / 2)] ?? nowUs;
  }

  private placeOf(id: NodeId): number {
    return this.progress.findIndex((each) => each.id === id);
  }

  private compare(followed: Followed): void {
    const { id } = followed;
    if (this.progress[followed.place]?.id !== id) followed.place = this.placeOf(id);
    const progress = this.progress[followed.place];
    if (progress === undefined) return;
    const { matchIndex, nextIndex } = progress;
    const previous = followed.matchIndex;
    if (matchIndex === previous && nextIndex === followed.nextIndex) return;
    followed.matchIndex = matchIndex;
    followed.nextIndex = nextIndex;
    this.facts.onProgress(this.node, id, previous, matchIndex, nextIndex);
  }
}
