/** Makes the protocol of a system under test from a Raft library. */
import { hashText, type Sink } from '../../base/digest.ts';
import type { ConsensusSettings } from '../../consensus/log/settings.ts';
import type { Protocol } from '../../protocol.ts';
import { withRightWord } from './check-definition.ts';
import { digestBody } from './host/digest-body.ts';
import { HostedNode } from './host/hosted-node.ts';
import { Proposals } from './host/proposals.ts';
import { recover } from './host/recovery.ts';
import type { RaftLibrary } from './library.ts';
import type { Hosted, HostedChange, HostedMessage, HostedRecord } from './vocabulary.ts';

export function protocolOf(library: RaftLibrary): Protocol<Hosted> {
  /** Each run parses its settings anew, so they identify it. */
  const runs = new WeakMap<ConsensusSettings, Proposals>();
  return {
    boot(context) {
      const recovered = recover(context.recovered);
      if (!recovered.ok) return recovered;
      let proposals = runs.get(context.settings);
      if (proposals === undefined) runs.set(context.settings, (proposals = new Proposals()));
      const node = new HostedNode(library, context, recovered.disk, proposals);
      return { ok: true, state: node, effects: node.started() };
    },
    step(node, event) {
      try {
        return node.step(event);
      } catch (error) {
        throw withRightWord(error);
      }
    },
    release: (node) => {
      node.stop();
    },
    bytes,
    isBulk: ({ type }) => type === 'installSnapshot',
    fingerprint,
    fingerprintRecord,
  };
}

const HEADER_BYTES = 24;
const ENTRY_BYTES = 40;

function bytes({ body, entryCount }: HostedMessage): number {
  const size = body instanceof Uint8Array || typeof body === 'string' ? body.length : ENTRY_BYTES * entryCount;
  return HEADER_BYTES + size;
}

function fingerprint({ type, term, entryCount, granted, matchIndex, body }: HostedMessage, sink: Sink): void {
  sink.word(hashText(type));
  sink.word(term);
  sink.word(entryCount);
  sink.word(granted ? -1 : matchIndex);
  digestBody(body, sink);
}

function fingerprintRecord({ records }: HostedRecord, sink: Sink): void {
  for (const change of records) fingerprintChange(change, sink);
}

function fingerprintChange(change: HostedChange, sink: Sink): void {
  switch (change.type) {
    case 'hardState':
      sink.word(-change.term);
      sink.word(change.votedFor ?? 0);
      sink.word(change.commit);
      return;
    case 'append':
      sink.word(change.index);
      sink.word(change.entry.hash);
      return;
    case 'truncate':
      sink.word(~change.fromIndex);
      return;
    case 'snapshot':
      sink.word(change.snapshot.index);
      sink.word(hashText(change.snapshot.data));
      return;
    case 'value':
      sink.word(hashText(change.key));
      sink.word(hashText(change.value));
  }
}
