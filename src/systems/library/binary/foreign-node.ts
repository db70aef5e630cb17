/**
 * A node of a foreign library. It translates the calls of the host into requests, and the answers into calls of the
 * host.
 */
import { at } from '../../../base/assert.ts';
import type { NodeId } from '../../../protocol.ts';
import { ContractError } from '../host/proposals.ts';
import {
  type LibraryHost,
  type LibraryMembers,
  type LibraryNode,
  type LibraryRecord,
  type LibrarySnapshot,
  type LibraryStatus,
  MESSAGE_TYPES,
} from '../library.ts';
import { type Channel, LibraryFailure, located } from '../../../runtimes/binary-interface/channel.ts';
import { AnswerReader, EFFECT, EVENT, RequestWriter } from '../../../runtimes/binary-interface/wire.ts';

const ROLES = ['follower', 'candidate', 'leader', 'preCandidate'] as const;

/** What all nodes of a library have in common. */
export class Connection {
  readonly channel: Channel;
  readonly request = new RequestWriter();
  readonly answer = new AnswerReader();
  /** The name of the library, for messages. */
  name = '';
  /** The library knows each node by a number. Those of earlier nodes are used again. */
  private readonly free: number[] = [];
  private last = 0;

  constructor(channel: Channel) {
    this.channel = channel;
  }

  takeNumber(): number {
    return this.free.pop() ?? ++this.last;
  }

  giveBack(number: number): void {
    this.free.push(number);
  }
}

export class ForeignNode implements LibraryNode<Uint8Array> {
  private readonly connection: Connection;
  private readonly host: LibraryHost<Uint8Array>;
  private readonly number: number;
  private readonly life: number;
  readonly tick?: () => void;
  private now: LibraryStatus = { term: 0, vote: null, role: 'follower', leader: null, commit: 0 };
  /** The records of the next write. */
  private records: LibraryRecord[] = [];
  private isRefused = false;

  constructor(connection: Connection, host: LibraryHost<Uint8Array>, hasTicks: boolean) {
    this.connection = connection;
    this.host = host;
    this.number = connection.takeNumber();
    if (hasTicks)
      this.tick = () => {
        this.sendEvent(EVENT.tick);
      };
    this.life = connection.channel.life;
    writeStart(this.begin(EVENT.start), host);
    try {
      this.perform();
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  status(): LibraryStatus {
    return this.now;
  }

  wake(): void {
    this.sendEvent(EVENT.wake);
  }

  receive(from: NodeId, body: Uint8Array): void {
    const request = this.begin(EVENT.receive);
    request.u32(from);
    request.data(body);
    this.perform();
  }

  propose(data: string): boolean {
    this.isRefused = false;
    this.begin(EVENT.propose).ascii(data);
    this.perform();
    return !this.isRefused;
  }

  read(id: number): void {
    this.begin(EVENT.read).u32(id);
    this.perform();
  }

  campaign(): void {
    this.sendEvent(EVENT.campaign);
  }

  transfer(to: NodeId): void {
    this.begin(EVENT.transfer).u32(to);
    this.perform();
  }

  changeMembers(members: LibraryMembers): boolean {
    this.isRefused = false;
    writeMembers(this.begin(EVENT.changeMembers), members);
    this.perform();
    return !this.isRefused;
  }

  compact(snapshot: LibrarySnapshot): void {
    writeEntry(this.begin(EVENT.compact), snapshot);
    this.perform();
  }

  stop(): void {
    const { connection, number } = this;
    const { channel, request } = connection;
    if (channel.life !== this.life) return;
    request.begin(EVENT.stop, number);
    channel.call(request.bytes, request.length);
    connection.giveBack(number);
  }

  private stored(write: number): void {
    this.begin(EVENT.stored).u32(write);
    this.perform();
  }

  private sendEvent(event: number): void {
    this.begin(event);
    this.perform();
  }

  private begin(event: number): RequestWriter {
    const { request } = this.connection;
    request.begin(event, this.number);
    request.u64(this.host.now());
    return request;
  }

  private perform(): void {
    try {
      this.callLibrary();
    } catch (error) {
      const { name, request } = this.connection;
      throw located(error, name, nameOfEvent(request.bytes[0]));
    }
  }

  private callLibrary(): void {
    const { channel, request, answer } = this.connection;
    const { bytes, length } = channel.call(request.bytes, request.length);
    answer.begin(bytes, length);
    const [term, vote, role, leader, commit] = [answer.u64(), answer.u32(), answer.u8(), answer.u32(), answer.u64()];
    if (role >= ROLES.length) throw new ContractError(`its status has the unknown role ${role}`);
    this.now = {
      term,
      vote: vote === 0 ? null : vote,
      role: at(ROLES, role),
      leader: leader === 0 ? null : leader,
      commit,
    };
    while (!answer.isAtEnd) this.carryOut(answer);
    if (this.records.length > 0) throw new ContractError('it has put records that it does not write');
  }

  private carryOut(answer: AnswerReader): void {
    const { host, records } = this;
    const effect = answer.u8();
    switch (effect) {
      case EFFECT.send:
        this.send(answer);
        break;
      case EFFECT.putState: {
        const [term, vote, commit] = [answer.u64(), answer.u32(), answer.u64()];
        records.push({
          type: 'state',
          term,
          vote: vote === 0 ? null : vote,
          commit,
          leads: this.now.role === 'leader' && this.now.term === term,
        });
        break;
      }
      case EFFECT.putEntry: {
        const [index, term, isOwn, data] = [answer.u64(), answer.u64(), answer.u8() === 1, answer.ascii()];
        records.push({ type: 'entry', index, term, data: data === '' ? null : data, isOwn });
        break;
      }
      case EFFECT.truncate:
        records.push({ type: 'truncate', from: answer.u64() });
        break;
      case EFFECT.putSnapshot: {
        const [index, term, , data] = [answer.u64(), answer.u64(), answer.u8(), answer.ascii()];
        records.push({ type: 'snapshot', index, term, data });
        break;
      }
      case EFFECT.putValue:
        records.push({ type: 'value', key: answer.text(), value: answer.text() });
        break;
      case EFFECT.write: {
        const write = answer.u32();
        this.records = [];
        if (write === 0) host.write(records);
        else
          host.write(records, () => {
            this.stored(write);
          });
        break;
      }
      case EFFECT.wait:
        this.records = [];
        host.writeAndWait(records);
        break;
      case EFFECT.apply:
        host.apply(answer.u64(), answer.ascii());
        break;
      case EFFECT.useMembers:
        host.useMembers(answer.u64(), readMembers(answer));
        break;
      case EFFECT.confirm:
        host.confirmRead(answer.u32(), answer.u64());
        break;
      case EFFECT.wake:
        host.wakeAt(answer.u64());
        break;
      case EFFECT.note:
        host.note(answer.text());
        break;
      case EFFECT.refuse:
        this.isRefused = true;
        break;
      case EFFECT.fail:
        throw new LibraryFailure(answer.text());
      default:
        throw new ContractError(`it requests something unknown (${effect})`);
    }
  }

  private send(answer: AnswerReader): void {
    const [to, type, term, entryCount, lastEntryTerm] = [
      answer.u32(),
      answer.u8(),
      answer.u64(),
      answer.u32(),
      answer.u64(),
    ];
    const [flags, index, snapshotTerm, body] = [answer.u8(), answer.u64(), answer.u64(), answer.data()];
    if (type >= MESSAGE_TYPES.length) throw new ContractError(`it sends a message of the unknown type ${type}`);
    this.host.send(to, body, {
      type: at(MESSAGE_TYPES, type),
      term,
      entryCount,
      lastEntryTerm,
      granted: (flags & 1) !== 0,
      matchIndex: (flags & 2) === 0 ? -1 : index,
      ...((flags & 4) === 0 ? {} : { snapshot: { index, term: snapshotTerm } }),
    });
  }
}

function nameOfEvent(event: number | undefined): string {
  return Object.entries(EVENT).find(([, value]) => value === event)?.[0] ?? 'unknown';
}

function writeStart(request: RequestWriter, host: LibraryHost<Uint8Array>): void {
  const { id, seed, settings, members, disk } = host;
  request.u32(id);
  request.u8(seed === null ? 1 : 0);
  request.u32(seed ?? Math.floor(host.random() * 0x1_0000_0000));
  request.u64(settings.tickUs);
  request.u32(settings.electionTicks);
  request.u32(settings.heartbeatTicks);
  request.u8(Number(settings.preVote));
  request.u8(Number(settings.checkQuorum));
  request.u8(Number(settings.leaseReads));
  request.u32(settings.maxInFlight);
  request.u32(settings.maxBatchBytes);
  writeMembers(request, members);
  const { term, vote, commit, snapshot, entries, leads, values } = disk;
  request.u64(term);
  request.u32(vote ?? 0);
  request.u64(commit);
  writeEntry(request, snapshot ?? { index: 0, term: 0, data: null });
  request.u32(entries.length);
  for (const entry of entries) writeEntry(request, entry);
  request.u8(Number(leads));
  const pairs = Object.entries(values);
  request.u32(pairs.length);
  for (const pair of pairs) for (const text of pair) request.text(text);
}

function writeEntry(request: RequestWriter, { index, term, data, isOwn = false }: Entry): void {
  request.u64(index);
  request.u64(term);
  request.u8(Number(isOwn));
  request.ascii(data ?? '');
}

/** An entry of the log, or a snapshot. */
interface Entry {
  readonly index: number;
  readonly term: number;
  readonly data: string | null;
  readonly isOwn?: boolean;
}

function writeMembers(request: RequestWriter, { voters, oldVoters, learners }: LibraryMembers): void {
  for (const nodes of [voters, oldVoters ?? [], learners]) {
    request.u32(nodes.length);
    for (const node of nodes) request.u32(node);
  }
}

function readMembers(answer: AnswerReader): LibraryMembers {
  const [voters, oldVoters, learners] = [readNodes(answer), readNodes(answer), readNodes(answer)];
  return { voters, oldVoters: oldVoters.length === 0 ? null : oldVoters, learners };
}

function readNodes(answer: AnswerReader): readonly NodeId[] {
  const nodes: NodeId[] = [];
  for (let left = answer.u32(); left > 0; left--) nodes.push(answer.u32());
  return nodes;
}
