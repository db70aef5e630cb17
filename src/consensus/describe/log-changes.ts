/** Describes how a step has changed the log of a node, with the causes of each change. */
import type { EntryId, NodeLog } from '../../facts/contract.ts';
import type { NodeView } from '../../facts/views.ts';
import type { Change } from '../../kernel/trace.ts';
import { entriesOf, leadOf } from './aspects.ts';
import { describeSnapshot } from './words.ts';

/** Describes the command of a log entry. */
export type DescribeCommand = (command: unknown) => string;

/** The node has removed the entries from `first` to `last`. */
export function describeTruncated({ currentTerm }: NodeView, first: number, last: number): Change {
  const count = last - first + 1;
  const entries = entriesOf(first, last);
  const text = `truncates its log from index ${first} (removes ${count === 1 ? '1 entry' : `${count} entries`})`;
  return { text, sets: entries, needs: entries, heard: [leadOf(currentTerm)] };
}

/** The node has appended the entries from `first` to the end of `log`. */
export function describeAppended(
  { role, currentTerm }: NodeView,
  log: NodeLog,
  first: number,
  describeCommand: DescribeCommand,
): Change {
  const lead = leadOf(currentTerm);
  const sets = entriesOf(first, log.lastIndex);
  const source = role === 'leader' ? { needs: [lead], heard: [] } : { needs: [], heard: [lead, ...sets] };
  const entries = Array.from(sets, (_, i) => log.entryAt(first + i));
  const [only] = entries;
  const terms = entries.map(({ term }) => term).join(' ');
  const text =
    entries.length === 1 && only !== undefined
      ? `appends entry ${first} (term ${only.term}, ${describeCommand(only.command)})`
      : `appends entries ${first} to ${first + entries.length - 1} (terms ${terms})`;
  return { text, sets, ...source };
}

/** The node has installed a snapshot from its leader. `after` is its log after the step, if that is known. */
export function describeInstalled(
  { currentTerm, log }: NodeView,
  snapshot: EntryId,
  after: NodeLog | undefined,
): Change {
  const keepsEntries = after !== undefined && after.lastIndex !== after.baseIndex;
  const kept = keepsEntries ? ` (keeps its log entries up to index ${after.lastIndex})` : '';
  const gone = keepsEntries ? snapshot.index : Math.max(log.lastIndex, snapshot.index);
  return {
    text: `installs ${describeSnapshot(snapshot)}${kept}`,
    sets: ['snapshot', 'commit', ...entriesOf(1, gone)],
    needs: [],
    heard: [leadOf(currentTerm), 'snapshot'],
  };
}
