// A host that only writes down what happens: a line for each event, and below it an indented line for each effect, for
// each record of a write, and for a status that has changed.

import { present } from '../../src/base/assert.ts';
import { hashText } from '../../src/base/digest.ts';
import { mapValues } from '../../src/base/objects.ts';
import { LibraryFailure } from '../../src/runtimes/binary-interface/channel.ts';
import { METHOD_EFFECTS } from '../../src/runtimes/binary-interface/table.ts';
import type {
  LibraryHost,
  LibraryMembers,
  LibraryNode,
  LibraryRecord,
  LibrarySettings,
  RaftLibrary,
  RecoveredDisk,
} from '../../src/systems/library/library.ts';
import type { MethodEvent } from '../../src/systems/library/remote-node.ts';

const SETTINGS: LibrarySettings = {
  tickUs: 8_000_000_000,
  electionTicks: 10,
  heartbeatTicks: 2,
  preVote: true,
  checkQuorum: false,
  leaseReads: true,
  maxInFlight: 16,
  maxBatchBytes: 4096,
};

export class Recorder<Body> {
  transcript = '';
  private readonly library: RaftLibrary<Body>;
  private node: LibraryNode<Body> | undefined;
  private status = '';
  private readonly callbacks: (() => void)[] = [];
  /** In the middle of a millisecond, because the clock of a Go program can be a microsecond off. */
  private nowUs = 9_000_000_500;

  constructor(library: RaftLibrary<Body>) {
    this.library = library;
    const { name, features = [], fixed, shortestElectionTimeoutUs, leaderWithinTimeouts } = library;
    this.add('describe');
    this.add('  name', name, { fixed, shortestElectionTimeoutUs, leaderWithinTimeouts });
    for (const feature of features) this.add(`  feature ${feature}`);
  }

  start(id: number, seed: number | null, members: LibraryMembers, disk: RecoveredDisk): void {
    const host: LibraryHost<Body> = {
      ...{ id, seed, members, disk, voters: members.voters, settings: SETTINGS },
      ...mapValues(METHOD_EFFECTS, (_, name) => this.add.bind(this, `  ${name}`)),
      now: () => this.nowUs,
      random: () => 0.25,
      send: (to, body, about) => this.add('  send', to, body, about),
      write: (records, done) => this.write(done === undefined ? 'write' : 'write with a callback', records, done),
      writeAndWait: (records) => this.write('writeAndWait', records),
    };
    this.event('start', [id, { seed }], () => (this.node = this.library.start(host)));
  }

  call<Event extends MethodEvent>(event: Event, ...values: Parameters<Required<LibraryNode<Body>>[Event]>): void {
    const node = present(this.node, 'a node runs');
    const method = present<Required<LibraryNode<Body>>[MethodEvent]>(node[event], `the node has ${event}`);
    this.event(event, values, () => Reflect.apply(method, node, values));
  }

  /** Makes all writes durable. */
  storeWrites(): void {
    this.event('stored', [], () => {
      for (const done of this.callbacks.splice(0)) done();
    });
  }

  stop(): void {
    this.add('stop');
    this.node?.stop?.();
  }

  private event(name: string, values: readonly unknown[], send: () => unknown): void {
    this.nowUs += 1000;
    this.add(name, ...values);
    try {
      if (send() === false) this.add('  refuse');
    } catch (error) {
      if (!(error instanceof LibraryFailure)) throw error;
      // Go and Rust fail by a panic, and Rust adds its place.
      this.add('  fail', error.message.replace(/panic: | \(.*\)$/g, ''));
      return;
    }
    const status = shown(this.node?.status());
    if (status !== this.status) this.add(`  status ${status}`);
    this.status = status;
  }

  private write(effect: string, records: readonly LibraryRecord[], done?: () => void): void {
    this.add(`  ${effect}`);
    for (const { type, ...fields } of records) this.add(`    ${type}`, fields);
    if (done !== undefined) this.callbacks.push(done);
  }

  private add(start: string, ...values: readonly unknown[]): void {
    this.transcript += `${[start, ...values.map(shown)].join(' ')}\n`;
  }
}

/** Like JSON, but bytes are a text, keys are sorted, and a long text is its length and hash. */
function shown(value: unknown): string {
  if (value instanceof Uint8Array) return shown(new TextDecoder().decode(value));
  if (typeof value === 'string' && value.length > 100) return `<${value.length} characters, hash ${hashText(value)}>`;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${key}: ${shown(member)}`);
  return `{${members.sort().join(', ')}}`;
}
