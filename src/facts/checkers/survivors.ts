/** Decides whether the nodes that are not gone for good (`Ghosts.gone`) can still form a cluster. */
import type { Ghosts } from '../ghosts.ts';
import { someoneCanWin } from './someone-can-win.ts';

/** Whether a correct cluster could do its work now. */
export function canServe(ghosts: Ghosts): boolean {
  return !isLost(ghosts) && (ghosts.gone.size === 0 || someoneCanWin(ghosts));
}

/** Whether too many voters are gone for good for the others to form a majority. */
export function isLost({ configuration, gone }: Ghosts): boolean {
  if (gone.size === 0) return false;
  for (const voters of [configuration?.voters ?? [], configuration?.oldVoters ?? []]) {
    const lost = voters.filter((voter) => gone.has(voter)).length;
    if (lost > 0 && lost * 2 >= voters.length) return true;
  }
  return false;
}
