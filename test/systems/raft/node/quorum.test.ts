// Majorities of one or two sets of voters, compared with a model that counts subsets.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Configuration } from '../../../../src/consensus/log/configuration.ts';
import { adopted } from '../../../../src/systems/raft/node/active-configuration.ts';
import { isQuorum, quorumReached } from '../../../../src/systems/raft/node/quorum.ts';
import { rules } from '../../../../src/systems/raft/node/rules.ts';
import type { RaftState } from '../../../../src/systems/raft/node/state.ts';
import { leader } from '../../../support/raft-node.ts';

const some = fc.uniqueArray(fc.integer({ min: 1, max: 7 }), { maxLength: 7 });
const voters = fc.uniqueArray(fc.integer({ min: 1, max: 7 }), { minLength: 1, maxLength: 7 });
const configuration: fc.Arbitrary<Configuration> = fc.record({
  voters,
  oldVoters: fc.option(voters, { nil: null }),
  learners: some,
});

/** Whether the nodes are more than half of each set. */
function hasMajorities({ voters: now, oldVoters }: Configuration, nodes: readonly number[]): boolean {
  const isMajority = (set: readonly number[]): boolean =>
    2 * set.filter((voter) => nodes.includes(voter)).length > set.length;
  return isMajority(now) && isMajority(oldVoters ?? now);
}

test('a quorum is a majority of each set of voters, and other nodes do not count', () => {
  fc.assert(
    fc.property(configuration, some, (held, nodes) => {
      expect(isQuorum(rules, adopted(rules, 0, held), nodes)).toBe(hasMajorities(held, nodes));
    }),
  );
});

test('two quorums of a configuration share a voter, and so do a joint quorum and a quorum of either set', () => {
  fc.assert(
    fc.property(configuration, some, some, (held, nodes, others) => {
      const { voters: now, oldVoters } = held;
      for (const set of [now, oldVoters ?? now]) {
        const simple = { voters: set, oldVoters: null, learners: [] };
        if (!hasMajorities(held, nodes) || !hasMajorities(simple, others)) continue;
        expect(nodes.some((node) => set.includes(node) && others.includes(node))).toBe(true);
      }
    }),
  );
});

test('the number reached by a quorum is the highest one that all nodes of some quorum have reached', () => {
  const numbers = fc.array(fc.nat(9), { minLength: 7, maxLength: 7 });
  fc.assert(
    fc.property(configuration, numbers, fc.nat(9), fc.nat(9), (held, reached, own, above) => {
      const state = stateOf(held);
      const at = (node: number): number => (node === 1 ? own : (reached[node - 1] ?? 0));
      const possible = Array.from({ length: 10 }, (_, i) => 9 - i).find((number) =>
        hasMajorities(
          held,
          [1, 2, 3, 4, 5, 6, 7].filter((node) => at(node) >= number),
        ),
      );
      for (const follower of state.progress) follower.round = at(follower.id);
      const found = quorumReached(rules, state, 'round', own, above);
      expect(found > above ? found : 0).toBe(possible !== undefined && possible > above ? possible : 0);
    }),
  );
});

/** The state of node 1 as a leader that has all other nodes as followers. */
function stateOf(held: Configuration): RaftState {
  const { state } = leader({ nodes: [1, 2, 3, 4, 5, 6, 7] });
  state.adopted = adopted(rules, 0, held);
  return state;
}
