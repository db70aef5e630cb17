/** @markwylde/liferaft, a Raft with promises and timers of its own. */
import { raftLibrary } from 'whitewater';
import { onVirtualTime } from 'whitewater/virtual-time';

export const system = raftLibrary({
  name: 'liferaft',
  start: await onVirtualTime(new URL('node.js', import.meta.url)),
  fixed: { preVote: false, checkQuorum: false },
});
