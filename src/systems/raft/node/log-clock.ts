/**
 * The log's clock: dissertation §6.3. A leader stamps its entries with this time. A new leader continues from
 * the last entry of its log, at the pace of its own clock, so the time never decreases along a log, whatever
 * the clocks of the nodes show. It stands still while there is no leader.
 */
import type { Micros } from '../../../protocol.ts';
import type { RaftState } from './state.ts';

/** Called when a leader's term begins. */
export function startClock(state: RaftState): void {
  const { log, snapshot } = state;
  const logUs = log.lastIndex > log.baseIndex ? log.entryAt(log.lastIndex).timeUs : (snapshot?.timeUs ?? 0);
  state.clock = { logUs, nowUs: state.nowUs };
}

/** The timestamp for an entry that is appended now. */
export function logTime({ clock, nowUs }: RaftState): Micros {
  return clock.logUs + (nowUs - clock.nowUs);
}
