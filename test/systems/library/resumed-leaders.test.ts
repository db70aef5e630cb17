// Leaders that continue in their term after a restart, as those of openraft do.
import { expect, test } from 'vitest';
import { present } from '../../../src/base/assert.ts';
import { findProfile } from '../../../src/run/plans/profile.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { LibraryFeature, LibraryHost, RecoveredDisk } from '../../../src/systems/library/library.ts';
import { SmallNode, type SmallRaft, smallRaft } from './small-raft.ts';

interface Options {
  readonly features?: readonly LibraryFeature[];
  /** Whether a node that restarts with this disk leads again. */
  readonly resumes?: (disk: RecoveredDisk, id: number) => boolean;
  /** Whether the leader sends entries before they are on its own disk. */
  readonly isHasty?: boolean;
}

/** Runs 25 seeds with crashes. Returns the violations, and how often a leader continued. */
function campaign({ features = ['resumed-leaders'], resumes = ({ leads }) => leads, isHasty = false }: Options = {}): {
  readonly found: ReadonlySet<string>;
  readonly resumed: number;
} {
  let resumed = 0;
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        constructor(itself: LibraryHost) {
          super(itself);
          if (!resumes(itself.disk, itself.id)) return;
          resumed++;
          this.votes = new Set(itself.voters);
          this.countVotes();
        }
        override countVotes(): void {
          super.countVotes();
          const { term, vote, commit, role } = this;
          if (role === 'leader') this.host.writeAndWait([{ type: 'state', term, vote, commit, leads: true }]);
        }
        override append(index: number, entries: SmallRaft['log'], then: () => void): void {
          if (isHasty) {
            super.append(index, entries, then);
            return;
          }
          if (entries.length > 0) this.log = [...this.log.slice(0, index - 1), ...entries];
          this.host.writeAndWait(entries.map(({ term, data }, i) => ({ type: 'entry', index: index + i, term, data })));
          then();
        }
      })(host),
    { features },
  );
  const found = new Set<string>();
  const profile = present(findProfile(system, 'crashes'), 'crashes');
  for (let seed = 0; seed < 25; seed++) {
    for (const { signature } of run(drawCase(system, profile, seed, 'end', {}), system).violations) {
      found.add(signature);
    }
  }
  return { found, resumed };
}

test('a leader may continue in its term after a restart if the library says that it does', () => {
  const { found, resumed } = campaign();
  expect([...found]).toEqual([]);
  expect(resumed).toBeGreaterThan(10);
});

test('otherwise it needs a new election', () => {
  expect(campaign({ features: [] }).found).toContain('one-vote-per-term/no-quorum[becomeLeader]');
});

test('a node that had not won its election can not continue as a leader', () => {
  const { found } = campaign({ resumes: ({ vote }, id) => vote === id });
  expect(found).toContain('one-vote-per-term/no-quorum[becomeLeader]');
});

test('a leader that continues must not replace entries that it has sent', () => {
  expect(campaign({ isHasty: true }).found).toContain('log-matching/prefixes-differ[append]');
});
