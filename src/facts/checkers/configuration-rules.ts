/**
 * Checks the rules of membership changes (dissertation §4.1 to §4.3, with the erratum of 2015):
 * - A node uses the newest configuration in its log, committed or not. If there is none, it uses the one of
 *   its snapshot.
 * - A leader starts a change only after the previous one and an entry of its own term have been committed.
 * - Any quorum of a configuration has a node in common with any quorum of the next one.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { inWords } from '../quorum.ts';
import type { ConfigurationView, LogView, NodeView } from '../views.ts';

export class ConfigurationRules implements Checker {
  readonly name = 'configuration';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onConfiguration(node: NodeView, _previous: ConfigurationView, used: ConfigurationView): void {
    const { id, configuration } = node;
    if (isSame(configuration, used)) return;
    this.reportViolation(
      node,
      'not-the-newest-in-the-log',
      'configuration',
      'dissertation §4.1',
      `Node ${id} uses the configuration at index ${used.index} (voters ${inWords(used)}), ` +
        `but the newest one in its log is at index ${configuration.index} (voters ${inWords(configuration)}).`,
    );
  }

  /** Only leaders create configurations, so those that followers append have been checked before. */
  onConfigurationEntry(
    node: NodeView,
    entry: ConfigurationView,
    _prefixHash: number,
    previous: ConfigurationView,
  ): void {
    const { id, role, currentTerm, log, commitIndex } = node;
    if (role !== 'leader') return;
    const start = `Node ${id}, the leader of term ${currentTerm}, appended a configuration at index ${entry.index}`;
    if (!this.isCommitted(node, previous)) {
      this.reportViolation(
        node,
        'two-changes-at-once',
        'append',
        'dissertation §4.1',
        `${start} although the previous one, at index ${previous.index}, was not committed.`,
      );
    } else if (!isOfTerm(log, commitIndex, currentTerm)) {
      this.reportViolation(
        node,
        'no-entry-of-this-term-committed',
        'append',
        'erratum to dissertation §4.1, of 2015',
        `${start} although no entry of its own term was committed yet.`,
      );
    } else if (!quorumsMeet(previous, entry)) {
      this.reportViolation(
        node,
        'quorums-do-not-meet',
        'append',
        'dissertation §4.1, Fig. 4.3',
        `${start} with the voters ${inWords(entry)}; before, they were ${inWords(previous)}. ` +
          'A majority of the old voters and a majority of the new ones may have no node in common.',
      );
    }
  }

  /**
   * Whether the leader or any other node has committed this configuration, in the current step at the latest.
   */
  private isCommitted({ commitIndex, log }: NodeView, { index }: ConfigurationView): boolean {
    return (
      index <= commitIndex ||
      index < log.firstIndex ||
      this.context.ghosts.committed(index)?.prefixHash === log.prefixHashAt(index)
    );
  }

  private reportViolation(node: NodeView, clause: string, kind: string, source: string, message: string): void {
    this.context.report({ checker: this, clause, kinds: [kind], message, source, node: node.id });
  }
}

function isOfTerm(log: LogView, index: number, term: number): boolean {
  return index >= log.firstIndex - 1 && index <= log.lastIndex && log.termAt(index) === term;
}

function isSame(one: ConfigurationView, other: ConfigurationView): boolean {
  return (
    one.index === other.index &&
    areEqual(one.voters, other.voters) &&
    areEqual(one.learners, other.learners) &&
    (one.oldVoters === null
      ? other.oldVoters === null
      : other.oldVoters !== null && areEqual(one.oldVoters, other.oldVoters))
  );
}

function areEqual(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one === other || (one.length === other.length && one.every((node, i) => node === other[i]));
}

/**
 * Whether any quorum of one configuration has a node in common with any quorum of the other. A quorum of a
 * joint configuration contains a majority of each of its two sets of voters, so it is enough if the
 * majorities of one pair of sets always meet.
 */
function quorumsMeet(one: ConfigurationView, other: ConfigurationView): boolean {
  return (
    majoritiesMeet(one.voters, other.voters) ||
    (one.oldVoters !== null && majoritiesMeet(one.oldVoters, other.voters)) ||
    (other.oldVoters !== null && majoritiesMeet(one.voters, other.oldVoters)) ||
    (one.oldVoters !== null && other.oldVoters !== null && majoritiesMeet(one.oldVoters, other.oldVoters))
  );
}

/**
 * Whether any two majorities of these sets have a node in common. To avoid each other, both majorities would
 * first use the nodes that only their own set has. The shared nodes must then be enough for what both still
 * need.
 */
function majoritiesMeet(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  const shared = one.filter((node) => other.includes(node)).length;
  const needed = ({ length }: readonly NodeId[]): number => Math.max(0, Math.floor(length / 2) + 1 - (length - shared));
  return needed(one) + needed(other) > shared;
}
