/** Describes how a node changes its role, with the causes of each change. */
import type { NodeView, Role } from '../../facts/views.ts';
import type { Change } from '../../kernel/trace.ts';
import type { NodeId } from '../../protocol.ts';
import { candidacyOf, entryOf, leadOf, tallyOf, voteOf } from './aspects.ts';

/** `resumes`: the node was not elected, but has led this term before it restarted. */
export function describeLeader({ currentTerm, log }: NodeView, votes: readonly NodeId[], resumes: boolean): Change {
  const voters = votes.length === 0 ? '' : ` (votes: ${votes.toSorted((a, b) => a - b).join(', ')})`;
  return {
    text: resumes ? `continues as leader of term ${currentTerm}` : `becomes leader of term ${currentTerm}${voters}`,
    sets: ['role', leadOf(currentTerm)],
    // The other nodes must follow its log as it is at this moment.
    needs: [tallyOf(currentTerm), 'configuration', entryOf(log.lastIndex)],
    heard: [voteOf(currentTerm)],
    lacks: [entryOf(log.lastIndex + 1)],
  };
}

export function describeCandidate({ id, votedFor, currentTerm }: NodeView): Change {
  const votes = votedFor === id;
  return {
    text: `becomes candidate of term ${currentTerm}${votes ? ' (votes for itself)' : ''}`,
    sets: ['term', 'role', candidacyOf(currentTerm), tallyOf(currentTerm), ...(votes ? [voteOf(currentTerm)] : [])],
    needs: [voteOf(currentTerm)],
    heard: ['transfer'],
  };
}

/** A candidate or leader has become a follower. */
export function describeFollower({ currentTerm }: NodeView, isRemoved: boolean, from: Role, fromTerm: number): Change {
  const isLeader = from === 'leader';
  if (currentTerm !== fromTerm) {
    const what = isLeader ? `steps down as leader of term ${fromTerm}` : `gives up its candidacy in term ${fromTerm}`;
    return { text: `${what} (new term: ${currentTerm})`, sets: ['term', 'role'], needs: [], heard: ['term'] };
  }
  if (!isLeader) {
    return {
      text: `gives up its candidacy in term ${currentTerm}`,
      sets: ['role'],
      needs: [],
      heard: [leadOf(currentTerm)],
    };
  }
  const why = isRemoved ? 'it is no longer a voter' : 'it does not hear from a majority';
  return {
    text: `steps down as leader of term ${currentTerm} because ${why}`,
    sets: ['role'],
    needs: ['configuration'],
    heard: [],
  };
}
