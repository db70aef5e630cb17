/**
 * Checks that a node tells an operator the truth: if it acknowledges a change of the members or a leadership transfer,
 * the cluster has the members or the leader that the operator wanted (dissertation §3.10, §4.1).
 */
import { unreachable } from '../../base/assert.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { inWords, isMember } from '../quorum.ts';
import type { Asked, ConfigurationView, NodeView, Wanted } from '../views.ts';

export class ChangesTakeEffect implements Checker {
  readonly name = 'changes-take-effect';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onAcknowledged(
    { id, currentTerm, configuration }: NodeView,
    position: number,
    _isOwn: boolean,
    { wanted }: Asked,
  ): void {
    if (wanted === null || wanted === undefined) return;
    const { ghosts, report } = this.context;
    if (wanted.type === 'leader') {
      if (ghosts.leaderOf(currentTerm) === wanted.node) return;
      const message =
        `Node ${id} answered that it had transferred its leadership to node ${wanted.node}, ` +
        `but node ${wanted.node} does not lead its term ${currentTerm}.`;
      report({
        checker: this,
        clause: 'transfer-not-made',
        kinds: ['reply'],
        message,
        source: 'dissertation §3.10',
        node: id,
      });
      return;
    }
    // The node may already use a later configuration than the one that it answers for.
    if (fulfils(configuration, wanted) || fulfils(ghosts.configurationAt(position) ?? configuration, wanted)) return;
    const learners =
      configuration.learners.length === 0 ? '' : `, and its learners ${configuration.learners.join(', ')}`;
    const voters = inWords(configuration);
    const message = `Node ${id} answered that ${described(wanted)}, but its voters are ${voters}${learners}.`;
    report({
      checker: this,
      clause: 'change-not-made',
      kinds: ['reply'],
      message,
      source: 'dissertation §4.1',
      node: id,
    });
  }
}

type WantedMembers = Exclude<Wanted, { readonly type: 'leader' }>;

function fulfils(configuration: ConfigurationView, wanted: WantedMembers): boolean {
  const { voters } = configuration;
  switch (wanted.type) {
    case 'member':
      return isMember(configuration, wanted.node);
    case 'voter':
      return voters.includes(wanted.node);
    case 'removed':
      return !isMember(configuration, wanted.node);
    case 'voters':
      return (
        wanted.voters.every((node) => voters.includes(node)) && voters.every((node) => wanted.voters.includes(node))
      );
    default:
      return unreachable(wanted);
  }
}

function described(wanted: WantedMembers): string {
  switch (wanted.type) {
    case 'member':
      return `node ${wanted.node} is a member`;
    case 'voter':
      return `node ${wanted.node} is a voter`;
    case 'removed':
      return `node ${wanted.node} is removed`;
    case 'voters':
      return `the voters are ${wanted.voters.join(', ')}`;
    default:
      return unreachable(wanted);
  }
}
