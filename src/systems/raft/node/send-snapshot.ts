/**
 * The sending side of InstallSnapshot: Raft §7, Fig. 13. The leader sends the next chunk after the reply to
 * the last one. It resends a chunk without a reply after an election timeout, so that messages do not pile up
 * on a slow link.
 */
import { assert } from '../../../base/assert.ts';
import { headerOf, type Piece, pieceBytes } from '../../../consensus/log/snapshot.ts';
import type { NodeId } from '../../../protocol.ts';
import { type Effects, send } from './effects.ts';
import type { Rules } from './rules.ts';
import type { Progress, RaftState, Transmission } from './state.ts';

/** Starts to send a snapshot to this follower, or resends the last chunk if it must be lost. */
export function sendSnapshot(rules: Rules, state: RaftState, follower: Progress, effects: Effects): void {
  const { snapshot } = state;
  assert(snapshot !== null, 'a log that begins behind its start begins with a snapshot', state.log.firstIndex);
  if (follower.transmission === null) {
    follower.mode = 'snapshot';
    follower.probing = false;
    follower.transmission = { snapshot, received: 0, sentUs: state.nowUs };
  } else if (!rules.isChunkOverdue(state, follower.transmission)) {
    return;
  }
  sendChunk(state, follower.id, follower.transmission, effects);
}

export function sendChunk(state: RaftState, to: NodeId, transmission: Transmission, effects: Effects): void {
  transmission.sentUs = state.nowUs;
  const { snapshot, received: offset } = transmission;
  effects.push(
    send(to, {
      type: 'installSnapshot',
      term: state.currentTerm,
      leader: state.id,
      header: headerOf(snapshot),
      offset,
      pieces: chunkOf(snapshot.pieces, offset, state.settings.snapshotChunkBytes),
      round: state.round,
    }),
  );
}

/** As many pieces as fit into a chunk, but at least one. */
function chunkOf(pieces: readonly Piece[], offset: number, most: number): readonly Piece[] {
  const chunk: Piece[] = [];
  let bytes = 0;
  for (let i = offset; i < pieces.length; i++) {
    const piece = pieces[i];
    if (piece === undefined) break;
    bytes += pieceBytes(piece);
    if (bytes > most && chunk.length > 0) break;
    chunk.push(piece);
  }
  return chunk;
}

/** Sends entries to this follower from now on, because its log is known to match. It needs no snapshot. */
export function replicateTo(follower: Progress): void {
  follower.transmission = null;
  follower.mode = 'replicate';
  follower.probing = false;
  follower.nextIndex = follower.matchIndex + 1;
}
