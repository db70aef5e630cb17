import { expect, test } from 'vitest';
import { checkAdapter } from '../../src/debug/adapter/adapter-checks.ts';
import type { LibraryHost, LibraryNode } from '../../src/systems/library/library.ts';
import { SmallNode, smallRaft } from '../systems/library/small-raft.ts';

const problems = (start: (host: LibraryHost) => LibraryNode): readonly string[] =>
  [...checkAdapter(smallRaft(start), 5)].flatMap(({ name, problem }) => (problem === null ? [] : [name]));

test('a correct adapter passes all checks', () => {
  expect(problems((host) => new SmallNode(host))).toEqual([]);
});

test('the checks end if a node never writes anything', () => {
  expect(
    problems(
      (host) =>
        new (class extends SmallNode {
          override tick(): void {
            if (host.id !== 2) super.tick?.();
          }
          override campaign(): void {}
          override receive(from: number, body: unknown): void {
            if (host.id !== 2) super.receive(from, body);
          }
        })(host),
    ),
  ).not.toContain('it starts again from every prefix of its journal');
});

let calls = 0;

/** Each adapter makes one mistake, and the check with this name must notice it. */
const MISTAKES: readonly (readonly [check: string, start: (host: LibraryHost) => LibraryNode])[] = [
  [
    'a cluster without faults elects a leader and answers its clients',
    (host) =>
      new (class extends SmallNode {
        override receive(from: number, body: unknown): void {
          if (from !== 1) super.receive(from, body);
        }
      })(host),
  ],
  [
    'equal events give equal results',
    (host) =>
      new (class extends SmallNode {
        override waitForLeader(): void {
          super.waitForLeader();
          this.ticks += ++calls % 7;
        }
      })(host),
  ],
  [
    'it works without randomness',
    (host) => {
      if (host.seed === null) throw new Error('a seed is needed');
      return new SmallNode(host);
    },
  ],
  [
    'it does not change messages after they were sent or received',
    (host) =>
      new (class extends SmallNode {
        override receive(from: number, body: unknown): void {
          Object.assign(body as object, { seenBy: host.id });
          super.receive(from, body);
        }
      })(host),
  ],
  [
    'it stores what a message promises before it sends the message',
    (host) =>
      new (class extends SmallNode {
        override store(term: number, vote: number | null): void {
          this.term = term;
          this.vote = vote;
          this.host.write([{ type: 'state', term, vote, commit: this.commit }]);
        }
      })(host),
  ],
  [
    'its commit index stays within the log that it has written',
    (host) =>
      new (class extends SmallNode {
        override status() {
          const status = super.status();
          return { ...status, commit: status.commit + 1 };
        }
      })(host),
  ],
  [
    'it starts again from every prefix of its journal',
    (host) => {
      const node = new SmallNode(host);
      node.term = 0;
      return node;
    },
  ],
  [
    'it waits between one and two election timeouts for a leader',
    (host) =>
      new (class extends SmallNode {
        override waitForLeader(): void {
          this.ticks = 10 + 2 * host.id;
        }
      })(host),
  ],
];

test.each(MISTAKES)('it notices when this is wrong: %s', (check, start) => {
  // The checks run one after the other, so the later ones need not run. One seed must show each of these mistakes.
  for (const { name, problem } of checkAdapter(smallRaft(start), 1)) {
    if (name !== check) continue;
    expect(problem).not.toBeNull();
    return;
  }
  expect.unreachable('the check did not run');
});

test('an adapter that throws gets a result, not an error', () => {
  const found = problems(() => {
    throw new TypeError('no such member');
  });
  expect(found).toContain('it waits between one and two election timeouts for a leader');
});
