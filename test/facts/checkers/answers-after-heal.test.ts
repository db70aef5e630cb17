import { expect, test } from 'vitest';
import { at } from '../../../src/base/assert.ts';
import { AnswersAfterHeal } from '../../../src/facts/checkers/answers-after-heal.ts';
import { asks, type FakeNode, History } from '../../support/history.ts';

const LIMIT_US = 1000;

function cluster(): { readonly history: History; readonly nodes: readonly FakeNode[] } {
  const history = new History([(context) => new AnswersAfterHeal(context, LIMIT_US)]);
  return { history, nodes: [1, 2, 3].map((id) => history.node(id, [1])) };
}

test('a request that is sent after all faults have ended needs an answer', () => {
  const { history, nodes } = cluster();
  history.checks.facts.onHeal();
  history.checks.facts.onInvoked(asks({ client: 0, kind: 'read', way: 'lease' }));
  history.nowUs = LIMIT_US;
  history.checks.facts.onEnd(nodes, true);
  expect(history.clauses).toEqual(['no-answer[lease read]']);
  expect(history.violations[0]?.message).toContain('The probe sent a request');
});

test.each<[string, (history: History, nodes: readonly FakeNode[]) => void]>([
  [
    'it was answered',
    ({ checks: { facts } }) => {
      const asked = asks();
      facts.onHeal();
      facts.onInvoked(asked);
      facts.onReturned(asked, 1, null);
    },
  ],
  [
    'its client gave up',
    ({ checks: { facts } }) => {
      const asked = asks();
      facts.onHeal();
      facts.onInvoked(asked);
      facts.onGivenUp(asked);
    },
  ],
  [
    'it was sent before',
    ({ checks: { facts } }) => {
      facts.onInvoked(asks());
      facts.onHeal();
    },
  ],
  [
    'it was sent a moment ago',
    (history) => {
      history.checks.facts.onHeal();
      history.nowUs = 1;
      history.checks.facts.onInvoked(asks());
    },
  ],
  [
    'most nodes are gone for good',
    ({ checks: { facts } }, nodes) => {
      facts.onHeal();
      facts.onRetired(at(nodes, 0));
      facts.onRefusedToRun(2);
      facts.onInvoked(asks());
    },
  ],
])('nobody is blamed if %s', (_why, play) => {
  const { history, nodes } = cluster();
  play(history, nodes);
  history.nowUs = LIMIT_US;
  history.checks.facts.onEnd(nodes, true);
  expect(history.violations).toEqual([]);
});

test('a run that did not complete its plan is not judged', () => {
  const { history, nodes } = cluster();
  history.checks.facts.onHeal();
  history.checks.facts.onInvoked(asks());
  history.nowUs = LIMIT_US;
  history.checks.facts.onEnd(nodes, false);
  expect(history.violations).toEqual([]);
});
