/**
 * Handles the requests of clients and operators on one node: writes that wait until they are applied, reads that wait
 * until the library has confirmed them, the transfer of leadership, and changes of the members.
 */
import { unreachable } from '../../../base/assert.ts';
import type { Operation, Outcome, Read, Result } from '../../../consensus/log/command.ts';
import type { MembershipChange } from '../../../consensus/log/membership-change.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { ConsensusSettings } from '../../../consensus/log/settings.ts';
import type { Answer, NodeId, RequestId } from '../../../protocol.ts';
import type { LibraryNode } from '../library.ts';
import type { Hosted, HostedEffect, HostedState } from '../vocabulary.ts';
import { type ConfirmedRead, HostedReads } from './hosted-reads.ts';
import { MemberChanges } from './member-changes.ts';
import type { Adopted } from './member-history.ts';
import { ContractError, type Proposals } from './proposals.ts';
import type { Replica } from './replica.ts';

/** A leader gives up a change of the members after this many election timeouts. */
const CHANGE_TIMEOUTS = 4;

/** The node that a client has reached. */
interface Server extends Pick<HostedState, 'id' | 'nodes' | 'role' | 'leader' | 'commitIndex'> {
  readonly library: LibraryNode;
  readonly adopted: Adopted;
  request(effect: HostedEffect): void;
}

export class Clientele {
  transfer: { readonly target: NodeId; readonly request: RequestId } | null = null;
  private readonly server: Server;
  private readonly replica: Replica;
  private readonly proposals: Proposals;
  private readonly reads: HostedReads;
  /** The writes that this leader has accepted, by their text in the log. */
  private readonly waiting = new Map<string, RequestId>();
  private readonly changes = new MemberChanges();
  private readonly readTimer: HostedEffect;
  private readonly transferTimer: HostedEffect;
  private readonly changeTimer: HostedEffect;

  constructor(server: Server, replica: Replica, proposals: Proposals, settings: ConsensusSettings) {
    const { electionTimeoutMinUs, electionTimeoutMaxUs } = settings;
    this.server = server;
    this.replica = replica;
    this.proposals = proposals;
    this.reads = new HostedReads(server.id, proposals.reads);
    const halfUs = Math.ceil(electionTimeoutMinUs / 2);
    this.readTimer = { type: 'setTimer', timer: 'read', minUs: halfUs, maxUs: halfUs };
    this.transferTimer = {
      type: 'setTimer',
      timer: 'transfer',
      minUs: electionTimeoutMaxUs,
      maxUs: electionTimeoutMaxUs,
    };
    const patienceUs = CHANGE_TIMEOUTS * electionTimeoutMaxUs;
    this.changeTimer = { type: 'setTimer', timer: 'change', minUs: patienceUs, maxUs: patienceUs };
  }

  /** The reads that the last step has confirmed. */
  get readIndexes(): readonly ConfirmedRead[] {
    return this.reads.confirmed;
  }

  beginStep(): void {
    if (this.reads.confirmed.length > 0) this.reads.confirmed = [];
  }

  handle(request: RequestId, command: Hosted['command']): void {
    if (command === null) return;
    switch (command.type) {
      case 'read':
        this.read(request, command);
        return;
      case 'get':
      case 'put':
      case 'append':
      case 'delete':
      case 'compareAndSet':
        if (this.server.role === 'leader') this.propose(request, command);
        else this.redirect(request);
        return;
      case 'transferLeadership':
        if (this.server.role === 'leader') this.beginTransfer(request, command.to);
        else this.redirect(request);
        return;
      case 'takeSnapshot':
        this.reply(request, this.compact() ? this.done() : refuse('nothing-to-compact'));
        return;
      case 'addLearner':
      case 'promoteLearner':
      case 'addVoter':
      case 'removeNode':
      case 'changeVoters':
        if (this.server.role === 'leader') this.beginChange(request, command);
        else this.redirect(request);
        return;
      case 'openSession':
      case 'inSession':
      case 'configuration':
        this.reply(request, { type: 'fail', reason: 'not-supported' });
        return;
      default:
        unreachable(command);
    }
  }

  /** Returns whether the library was given a snapshot. */
  compact(): boolean {
    if (this.server.library.compact === undefined) return false;
    const snapshot = this.replica.takeSnapshot();
    if (snapshot !== null) this.server.library.compact(snapshot);
    return snapshot !== null;
  }

  applied(data: string, index: number, value: Outcome): void {
    const request = this.waiting.get(data);
    if (request === undefined) return;
    this.waiting.delete(data);
    this.reply(request, { type: 'ok', result: { index, value } });
  }

  /** A deposed leader does not know whether the next one commits its entries. */
  deposed(): void {
    for (const request of this.waiting.values()) this.reply(request, { type: 'unknown' });
    this.waiting.clear();
    this.giveUpChange();
  }

  /** Handles the timers that requests have set. */
  expire(timer: string): void {
    if (timer === 'read') this.askAgain();
    else if (timer === 'transfer') this.giveUpTransfer();
    else if (timer === 'change') this.giveUpChange();
    else throw new ContractError(`an unknown timer fired: ${timer}`);
  }

  /** The library may still complete the change. */
  private giveUpChange(): void {
    const request = this.changes.giveUp();
    if (request !== null) this.reply(request, { type: 'unknown' });
  }

  confirmRead(id: number, index: number): void {
    this.reads.confirm(id, index);
  }

  private askAgain(): void {
    const late = this.reads.askAgain((id) => {
      this.server.library.read?.(id);
    });
    for (const request of late) this.reply(request, refuse('no-read-index'));
    if (this.reads.areWaiting) this.server.request(this.readTimer);
  }

  private giveUpTransfer(): void {
    if (this.transfer !== null) this.reply(this.transfer.request, refuse('transfer-timed-out'));
    this.transfer = null;
  }

  /** Answers what can be answered in the new state. */
  endStep(): void {
    const {
      server: { role, leader },
      transfer,
      reads,
      replica,
    } = this;
    if (transfer !== null && leader !== null && role !== 'leader') {
      this.reply(transfer.request, leader === transfer.target ? this.done() : refuse('another-node-leads'));
      this.server.request({ type: 'cancelTimer', timer: 'transfer' });
      this.transfer = null;
    }
    const changed = this.changes.completed(this.server);
    if (changed !== null) this.reply(changed, this.done());
    if (!reads.areWaiting) return;
    for (const { request, key } of reads.ready(replica.lastApplied)) this.reply(request, this.done(replica.read(key)));
  }

  private propose(request: RequestId, command: Operation): void {
    const { data } = this.proposals.create(request, command);
    this.waiting.set(data, request);
    if (this.server.library.propose(data) !== false) return;
    this.waiting.delete(data);
    this.reply(request, { type: 'fail', reason: 'refused-by-the-library' });
  }

  private read(request: RequestId, { way, key, atLeast }: Read): void {
    if (way === 'stale') {
      this.reply(request, this.replica.lastApplied < atLeast ? refuse('behind') : this.done(this.replica.read(key)));
    } else if (way !== 'follower' && this.server.role !== 'leader') {
      this.redirect(request);
    } else {
      if (!this.reads.areWaiting) this.server.request(this.readTimer);
      this.reads.add(request, key);
      this.server.library.read?.(request);
    }
  }

  private beginChange(request: RequestId, change: MembershipChange): void {
    const answer = this.changes.begin(this.server, request, change);
    if (answer === null) this.server.request(this.changeTimer);
    else this.reply(request, answer);
  }

  private beginTransfer(request: RequestId, target: NodeId): void {
    const {
      id,
      adopted: {
        configuration: { voters },
      },
    } = this.server;
    const refusal = !voters.includes(target)
      ? 'no-such-node'
      : target === id
        ? 'target-already-leads'
        : this.transfer === null
          ? null
          : 'transfer-in-progress';
    if (refusal !== null) {
      this.reply(request, refuse(refusal));
      return;
    }
    this.transfer = { target, request };
    this.server.request(this.transferTimer);
    this.server.library.transfer?.(target);
  }

  private redirect(request: RequestId): void {
    const { leader, id } = this.server;
    this.reply(request, leader === null || leader === id ? { type: 'redirect' } : { type: 'redirect', to: leader });
  }

  private reply(request: RequestId, answer: Answer<Result>): void {
    this.server.request({ type: 'reply', request, answer });
  }

  private done(value: Outcome = null): Answer<Result> {
    return { type: 'ok', result: { index: this.replica.lastApplied, value } };
  }
}
