/**
 * A node of a library that has the binary interface. It translates events into requests, and the answers into calls of
 * the host.
 */
import { at } from '../../../base/assert.ts';
import { entriesOf, mapValues } from '../../../base/objects.ts';
import { type Channel, LibraryFailure, located } from '../../../runtimes/binary-interface/channel.ts';
import { EFFECT, EVENT, EVENTS } from '../../../runtimes/binary-interface/codes.ts';
import { type Codec, codecsOf, structOf } from '../../../runtimes/binary-interface/fields.ts';
import { METHOD_EFFECTS } from '../../../runtimes/binary-interface/table.ts';
import { AnswerReader, RequestWriter } from '../../../runtimes/binary-interface/wire.ts';
import { ContractError } from '../host/proposals.ts';
import type { LibraryHost, LibraryRecord, LibrarySnapshot } from '../library.ts';
import { callHost, FIRST_STATUS, type MethodEffect, type Transport } from '../remote-node.ts';
import { readAbout, readRecord, readStatus } from './answers.ts';

const EVENT_FORMATS = mapValues(EVENTS, ({ code, fields }) => ({ code, codecs: codecsOf(fields) }));
const EFFECT_FORMATS = new Map<number, { readonly name: MethodEffect; readonly codecs: readonly Codec[] }>(
  entriesOf(METHOD_EFFECTS).map(([name, { code, fields }]) => [code, { name, codecs: codecsOf(fields) }]),
);
const START = structOf(EVENTS.start.fields);
const NO_SNAPSHOT: LibrarySnapshot = { index: 0, term: 0, data: '' };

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

export class ForeignNode implements Transport {
  status = FIRST_STATUS;
  private readonly connection: Connection;
  private readonly host: LibraryHost<Uint8Array>;
  private readonly number: number;
  private readonly life: number;
  /** The records of the next write. */
  private records: LibraryRecord[] = [];
  private isRefused = false;

  constructor(connection: Connection, host: LibraryHost<Uint8Array>) {
    this.connection = connection;
    this.host = host;
    this.number = connection.takeNumber();
    this.life = connection.channel.life;
    const { id, seed, settings, members, disk } = host;
    START.write(this.begin(EVENT.start), {
      id,
      isSteady: seed === null,
      seed: seed ?? Math.floor(host.random() * 0x1_0000_0000),
      settings,
      members,
      disk: { ...disk, snapshot: disk.snapshot ?? NO_SNAPSHOT },
    });
    try {
      this.perform('start');
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  send(event: keyof typeof EVENTS, values: readonly unknown[]): boolean {
    const { code, codecs } = EVENT_FORMATS[event];
    const request = this.begin(code);
    for (let i = 0; i < codecs.length; i++) at(codecs, i).write(request, values[i]);
    this.isRefused = false;
    this.perform(event);
    return !this.isRefused;
  }

  stop(): void {
    const { connection, number } = this;
    const { channel, request } = connection;
    if (channel.life !== this.life) return;
    request.begin(EVENT.stop, number);
    channel.call(request.bytes, request.length);
    connection.giveBack(number);
  }

  private begin(event: number): RequestWriter {
    const { request } = this.connection;
    request.begin(event, this.number);
    request.u64(this.host.now());
    return request;
  }

  /** Sends the request that has been written, and carries out the answer. */
  private perform(event: string): void {
    const { channel, request, answer, name } = this.connection;
    try {
      const { bytes, length } = channel.call(request.bytes, request.length);
      answer.begin(bytes, length);
      this.status = readStatus(answer);
      while (!answer.isAtEnd) this.carryOut(answer.u8(), answer);
      if (this.records.length > 0) throw new ContractError('it has put records that it does not write');
    } catch (error) {
      throw located(error, name, event);
    }
  }

  private carryOut(code: number, answer: AnswerReader): void {
    const { host } = this;
    switch (code) {
      case EFFECT.send: {
        const [to, about, body] = [answer.u32(), readAbout(answer), answer.data()];
        host.send(to, body, about);
        return;
      }
      case EFFECT.write: {
        const id = answer.u32();
        if (id === 0) host.write(this.takeRecords());
        else host.write(this.takeRecords(), () => void this.send('stored', [id]));
        return;
      }
      case EFFECT.writeAndWait:
        host.writeAndWait(this.takeRecords());
        return;
      case EFFECT.refuse:
        this.isRefused = true;
        return;
      case EFFECT.fail:
        throw new LibraryFailure(answer.text());
      default: {
        const record = readRecord(code, answer, this.status);
        if (record === null) this.callMethod(code, answer);
        else this.records.push(record);
      }
    }
  }

  private callMethod(code: number, answer: AnswerReader): void {
    const format = EFFECT_FORMATS.get(code);
    if (format === undefined) throw new ContractError(`it requests something unknown (${code})`);
    const values = format.codecs.map((codec) => codec.read(answer));
    callHost(this.host, format.name, values);
  }

  private takeRecords(): readonly LibraryRecord[] {
    const { records } = this;
    this.records = [];
    return records;
  }
}
