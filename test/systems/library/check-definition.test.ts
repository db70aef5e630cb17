// Mistakes in adapters that are written in JavaScript, where no compiler finds them.
import { expect, test } from 'vitest';
import { present } from '../../../src/base/assert.ts';
import { findProfile } from '../../../src/run/plans/profile.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { LibraryHost, LibraryNode, RaftLibrary } from '../../../src/systems/library/library.ts';
import { SmallNode, smallRaft } from './small-raft.ts';

test.each([
  ['a member', { faetures: [] }, 'does not know the member `faetures`; did you mean features?'],
  ['a feature', { features: ['snapshot'] }, 'does not know the feature `snapshot`; did you mean snapshots?'],
  [
    'a fixed setting',
    { fixed: { prevote: false } },
    'does not know the setting in `fixed` `prevote`; did you mean preVote?',
  ],
  ['the function that starts a node', { start: undefined }, 'needs a function `start`'],
])('a definition with a mistake in %s is refused', (_, mistake, message) => {
  expect(() => smallRaft(undefined, mistake as Partial<RaftLibrary>)).toThrow(message);
});

/** The message of the first violation, in a run in which the host reads as well. */
function complaint(start: (host: LibraryHost) => unknown, ...features: RaftLibrary['features'] & object): string {
  const system = smallRaft(start as RaftLibrary['start'], { features });
  const profile = present(findProfile(system, features.includes('reads') ? 'reads' : 'calm'), 'a profile');
  return run(drawCase(system, profile, 0, 'end', {}), system).violations.at(-1)?.message ?? 'none';
}

test('a node with a mistake is refused when it starts', () => {
  const renamed = (host: LibraryHost, from: keyof LibraryNode, to: string): object =>
    Object.assign(new SmallNode(host), { [from]: undefined, [to]: () => undefined });
  expect(complaint(() => undefined)).toContain('`start` must return the node, but returned undefined');
  expect(complaint((host) => renamed(host, 'receive', 'recieve'))).toContain(
    'the node has no method `receive`, but `recieve`; is it misspelt?',
  );
  expect(complaint((host) => renamed(host, 'tick', 'tik'))).toContain(
    'the node has no method `tick` and no method `wake`, but `tik`; is it misspelt?',
  );
  expect(complaint((host) => new SmallNode(host), 'transfer')).toContain(
    'the node has no method `transfer`, which the feature `transfer` needs',
  );
  expect(complaint((host) => Object.assign(new SmallNode(host), { recieve: 1, more: 2 }))).toBe('none');
});

test('the error for a misspelt call of the host suggests the right name', () => {
  const message = complaint(
    (host) =>
      Object.assign(new SmallNode(host), {
        read(): void {
          (host as LibraryHost & { confirm_read: () => void }).confirm_read();
        },
      }),
    'reads',
  );
  expect(message).toContain('host.confirm_read is not a function; did you mean confirmRead?');
});
