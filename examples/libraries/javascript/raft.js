/**
 * A small Raft (§5 of the paper) that is driven from outside, and its connection to the simulator. To test a Raft of
 * your own, replace the class `Node`; the last lines stay the same.
 */
import { raftLibrary } from 'whitewater';

export class Node {
  constructor(host) {
    this.host = host;
    this.voters = host.voters;
    const { term, vote, entries } = host.disk;
    this.term = term;
    this.vote = vote;
    this.log = [...entries];
    this.commit = 0;
    this.applied = 0;
    this.role = 'follower';
    this.leader = null;
    this.votes = new Set();
    this.waitForLeader();
  }

  // ---- Events ----

  status() {
    const { term, vote, role, leader, commit } = this;
    return { term, vote, role, leader, commit };
  }

  tick() {
    this.ticks--;
    if (this.ticks > 0) return;
    if (this.role === 'leader') this.heartbeat();
    else this.campaign();
  }

  campaign() {
    if (this.role === 'leader') return;
    this.role = 'candidate';
    this.leader = null;
    this.votes = new Set([this.host.id]);
    this.waitForLeader();
    this.store(this.term + 1, this.host.id);
    const lastIndex = this.log.length;
    for (const to of this.others()) this.send(to, 'requestVote', { lastIndex, lastTerm: this.termAt(lastIndex) });
    this.countVotes();
  }

  propose(data) {
    this.lead([{ term: this.term, data }]);
  }

  receive(from, message) {
    if (message.term > this.term) {
      this.role = 'follower';
      this.leader = null;
      this.store(message.term, null);
    }
    this[message.type](from, message);
  }

  // ---- Messages ----

  requestVote(from, { term, lastTerm, lastIndex }) {
    const ownTerm = this.termAt(this.log.length);
    const isUpToDate = lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= this.log.length);
    const granted = term === this.term && (this.vote === null || this.vote === from) && isUpToDate;
    if (granted) {
      this.waitForLeader();
      this.store(term, from);
    }
    this.send(from, 'requestVoteReply', { granted }, { granted });
  }

  requestVoteReply(from, { term, granted }) {
    if (this.role !== 'candidate' || term !== this.term || !granted) return;
    this.votes.add(from);
    this.countVotes();
  }

  appendEntries(from, { term, previous, previousTerm, entries, commit }) {
    if (term < this.term) {
      this.send(from, 'appendEntriesReply', { matches: false, hint: this.log.length });
      return;
    }
    this.role = 'follower';
    this.leader = from;
    this.waitForLeader();
    if (previous > this.log.length || this.termAt(previous) !== previousTerm) {
      this.send(from, 'appendEntriesReply', { matches: false, hint: Math.min(previous - 1, this.log.length) });
      return;
    }
    // Only a real conflict removes entries, because an old message must not remove newer ones.
    const known = entries.findIndex((entry, i) => this.termAt(previous + i + 1) !== entry.term);
    const matchIndex = previous + entries.length;
    this.append(previous + known + 1, known < 0 ? [] : entries.slice(known), () => {
      this.send(from, 'appendEntriesReply', { matches: true, hint: matchIndex }, { matchIndex });
    });
    this.commitUpTo(Math.min(commit, matchIndex));
  }

  appendEntriesReply(from, { term, matches, hint }) {
    if (this.role !== 'leader' || term !== this.term) return;
    if (!matches) {
      const next = Math.max(this.match.get(from), hint) + 1;
      // A repeated rejection says nothing new. An answer to each would multiply the messages.
      if (next >= this.next.get(from)) return;
      this.next.set(from, next);
      this.sendEntries(from);
    } else if (hint > this.match.get(from)) {
      this.match.set(from, hint);
      this.next.set(from, hint + 1);
      this.countReplicas();
    }
  }

  // ---- Actions ----

  countVotes() {
    if (2 * this.voters.filter((node) => this.votes.has(node)).length <= this.voters.length) return;
    this.role = 'leader';
    this.leader = this.host.id;
    this.next = new Map(this.others().map((node) => [node, this.log.length + 1]));
    this.match = new Map(this.others().map((node) => [node, 0]));
    this.lead([{ term: this.term, data: null }]);
  }

  /** The leader adds entries. It counts itself once they are on its own disk. */
  lead(entries) {
    const last = this.log.length + entries.length;
    this.append(this.log.length + 1, entries, () => {
      this.match.set(this.host.id, last);
      this.countReplicas();
    });
    this.heartbeat();
  }

  heartbeat() {
    this.ticks = this.host.settings.heartbeatTicks;
    for (const to of this.others()) this.sendEntries(to);
  }

  sendEntries(to) {
    const previous = this.next.get(to) - 1;
    const entries = this.log.slice(previous, previous + 16);
    const message = { previous, previousTerm: this.termAt(previous), entries, commit: this.commit };
    this.send(to, 'appendEntries', message, { entryCount: entries.length, lastEntryTerm: entries.at(-1)?.term ?? 0 });
  }

  countReplicas() {
    const matching = this.voters.map((node) => this.match.get(node) ?? 0).sort((one, other) => other - one);
    const held = matching[Math.floor(this.voters.length / 2)];
    // A leader commits entries of earlier terms only together with one of its own (§5.4.2).
    if (this.termAt(held) === this.term) this.commitUpTo(held);
  }

  commitUpTo(index) {
    this.commit = Math.max(this.commit, index);
    while (this.applied < this.commit) this.host.apply(++this.applied, this.log[this.applied - 1].data);
  }

  /** Calls `then` when the entries are durable, unless the node is in another term by then. */
  append(index, entries, then) {
    const { term: now } = this;
    if (entries.length > 0) this.log = [...this.log.slice(0, index - 1), ...entries];
    this.host.write(
      entries.map((entry, i) => ({ ...entry, type: 'entry', index: index + i })),
      () => {
        if (this.term === now) then();
      },
    );
  }

  store(term, vote) {
    this.term = term;
    this.vote = vote;
    this.host.writeAndWait([{ type: 'state', term, vote, commit: this.commit }]);
  }

  send(to, type, body, about = {}) {
    const { term } = this;
    this.host.send(to, { type, term, ...body }, { type, term, ...about });
  }

  waitForLeader() {
    const { electionTicks } = this.host.settings;
    this.ticks = electionTicks + Math.floor(this.host.random() * electionTicks);
  }

  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }

  others() {
    return this.voters.filter((node) => node !== this.host.id);
  }
}

export const system = raftLibrary({
  name: 'small-raft',
  start: (host) => new Node(host),
  features: ['campaign'],
  fixed: { preVote: false, checkQuorum: false },
});
