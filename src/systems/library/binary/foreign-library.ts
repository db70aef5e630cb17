/** Makes a system under test from a library that has the binary interface. */
import { keysOf } from '../../../base/objects.ts';
import { type Channel, firstCall, LoadFailure } from '../../../runtimes/binary-interface/channel.ts';
import { EVENT } from '../../../runtimes/binary-interface/codes.ts';
import { FEATURES, VERSION } from '../../../runtimes/binary-interface/table.ts';
import type { System } from '../../../system-interface/system.ts';
import type { RaftLibrary } from '../library.ts';
import { fixedSettings, remoteNode } from '../remote-node.ts';
import { raftLibrary } from '../system.ts';
import { Connection, ForeignNode } from './foreign-node.ts';

/** Throws a `LoadFailure` if the library does not describe itself. */
export function foreignLibrary(channel: Channel): System {
  return raftLibrary(foreignDefinition(channel));
}

export function foreignDefinition(channel: Channel): RaftLibrary<Uint8Array> {
  const connection = new Connection(channel);
  const { hasTicks, ...description } = firstCall(() => describe(connection));
  connection.name = description.name;
  return { ...description, start: (host) => remoteNode(new ForeignNode(connection, host), hasTicks) };
}

function describe({
  channel,
  request,
  answer,
}: Connection): Omit<RaftLibrary, 'start'> & { readonly hasTicks: boolean } {
  request.begin(EVENT.describe, 0);
  const { bytes, length } = channel.call(request.bytes, request.length);
  answer.begin(bytes, length);
  const version = answer.u32();
  if (version !== VERSION) {
    throw new LoadFailure(
      `it was built for version ${version} of the interface, but this program has version ${VERSION}; ` +
        'build it again with the current files',
    );
  }
  const [name, features, preVote, checkQuorum] = [answer.text(), answer.u32(), fixed(answer.u8()), fixed(answer.u8())];
  const hasTicks = answer.u8() === 1;
  // Adapters that were built with earlier files end here.
  const [shortestElectionTimeoutUs, leaderWithinTimeouts] = answer.isAtEnd ? [0, 0] : [answer.u64(), answer.u32()];
  return {
    name,
    features: keysOf(FEATURES).filter((feature) => (features & FEATURES[feature].code) !== 0),
    hasTicks,
    shortestElectionTimeoutUs,
    leaderWithinTimeouts,
    fixed: fixedSettings(preVote, checkQuorum),
  };
}

/** The letters `y` and `n` stand for a setting that is always on or off. */
function fixed(letter: number): boolean | undefined {
  return letter === 0 ? undefined : letter === 'y'.charCodeAt(0);
}
