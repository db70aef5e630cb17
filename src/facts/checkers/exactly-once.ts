/**
 * Checks that sessions work (Raft §8, dissertation §6.3). A command of a session takes effect at only one log
 * index, on all nodes and however often the client sends it. If the client repeats the command, it gets the
 * same answer as the first time.
 */
import { BySession } from '../by-session.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { AnsweredValue, Asked, NodeView } from '../views.ts';

const SOURCE = 'Raft §8; dissertation §6.3';

export class ExactlyOnce implements Checker {
  readonly name = 'exactly-once';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** The first answer to each command. */
  private readonly answers = new BySession<AnsweredValue>();

  constructor(context: CheckContext) {
    this.context = context;
  }

  onEffect(node: NodeView, index: number, asked: Asked, tookEffect: boolean): void {
    if (!tookEffect || asked.session === 0) return;
    const { ghosts, report } = this.context;
    const first = ghosts.effectOf(asked);
    if (first === undefined || first === index) return;
    report({
      checker: this,
      clause: 'took-effect-twice',
      kinds: ['apply'],
      message:
        `Command ${asked.sequence} of session ${asked.session} took effect at index ${index} on node ${node.id}, ` +
        `but it had already taken effect at index ${first}.`,
      source: SOURCE,
      node: node.id,
      involves: known(ghosts.applied(first)?.event),
    });
  }

  onAcknowledged(node: NodeView, position: number, _isOwn: boolean, asked: Asked, value: AnsweredValue): void {
    const { ghosts, report } = this.context;
    const { session, sequence } = asked;
    if (session === 0) return;
    const effect = ghosts.effectOf(asked);
    const first = this.answers.get(asked);
    if (first === undefined) this.answers.set(asked, value);
    if (effect === position && (first === undefined || first === value)) return;
    const start = `Node ${node.id} answered command ${sequence} of session ${session} with`;
    const [clause, message] =
      effect !== position
        ? [
            'answered-another-index',
            `${start} index ${position}, ` +
              `but it ${effect === undefined ? 'never took effect' : `took effect at index ${effect}`}.`,
          ]
        : ['answered-another-value', `${start} a different value than before.`];
    report({
      checker: this,
      clause,
      kinds: ['reply'],
      message,
      source: SOURCE,
      node: node.id,
      involves: known(effect === undefined ? undefined : ghosts.applied(effect)?.event),
    });
  }
}
