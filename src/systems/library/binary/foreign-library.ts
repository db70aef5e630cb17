/** Makes a system under test from a shared library. */
import type { LibraryFeature, RaftLibrary } from '../library.ts';
import { raftLibrary } from '../system.ts';
import type { System } from '../../../system-interface/system.ts';
import { type Channel, firstCall, LoadFailure } from '../../../runtimes/binary-interface/channel.ts';
import { Connection, ForeignNode } from './foreign-node.ts';
import { EVENT, WIRE_VERSION } from '../../../runtimes/binary-interface/wire.ts';

/** In the order of their bits. */
const FEATURES: readonly LibraryFeature[] = [
  'reads',
  'leases',
  'campaign',
  'transfer',
  'snapshots',
  'late-callbacks',
  'membership',
  'joint-changes',
  'resumed-leaders',
];

export function foreignLibrary(channel: Channel): System {
  const connection = new Connection(channel);
  const { hasTicks, ...description } = firstCall(() => describe(connection));
  connection.name = description.name;
  return raftLibrary<Uint8Array>({ ...description, start: (host) => new ForeignNode(connection, host, hasTicks) });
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
  if (version !== WIRE_VERSION) {
    throw new LoadFailure(
      `it was built for version ${version} of the interface, but this program has version ${WIRE_VERSION}; ` +
        'build it again with the current files',
    );
  }
  const [name, features, preVote, checkQuorum] = [answer.ascii(), answer.u32(), fixed(answer.u8()), fixed(answer.u8())];
  const hasTicks = answer.u8() === 1;
  // Adapters that were built with earlier files end here.
  const [shortestElectionTimeoutUs, leaderWithinTimeouts] = answer.isAtEnd ? [0, 0] : [answer.u64(), answer.u32()];
  return {
    name,
    features: FEATURES.filter((_, bit) => (features & (1 << bit)) !== 0),
    hasTicks,
    shortestElectionTimeoutUs,
    leaderWithinTimeouts,
    fixed: { ...(preVote === undefined ? {} : { preVote }), ...(checkQuorum === undefined ? {} : { checkQuorum }) },
  };
}

/** The letters `y` and `n` stand for a setting that is always on or off. */
function fixed(letter: number): boolean | undefined {
  return letter === 0 ? undefined : letter === 'y'.charCodeAt(0);
}
