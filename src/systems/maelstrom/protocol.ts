/** The nodes of a cluster: those that run the program, and the one that stands for the services. */
import { hashText } from '../../base/digest.ts';
import type { Protocol } from '../../protocol.ts';
import type { Program } from '../../runtimes/program.ts';
import { ProgramNode } from './node/program-node.ts';
import { ServiceNode } from './services/service-node.ts';
import type { Maelstrom } from './vocabulary.ts';

export function protocolOf(program: Program): Protocol<Maelstrom> {
  return {
    boot(context) {
      const state =
        context.id === context.settings.services ? new ServiceNode(context) : new ProgramNode(program, context);
      return { ok: true, state, effects: state.started() };
    },
    step: (state, event) => state.step(event),
    release: (state) => {
      state.stop();
    },
    unwritten: (state) => state.unwritten,
    bytes: ({ text }) => text.length,
    fingerprint: ({ text }, sink) => {
      sink.word(hashText(text));
    },
    fingerprintRecord(record, sink) {
      sink.word(hashText(record.type));
      if (record.type !== 'write') return;
      sink.word(record.at);
      for (const byte of record.bytes) sink.word(byte);
    },
  };
}
