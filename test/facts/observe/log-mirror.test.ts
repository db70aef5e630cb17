import { expect, test } from 'vitest';
import { createEntry } from '../../../src/consensus/log/entry.ts';
import { Log } from '../../../src/consensus/log/log.ts';
import { Facts } from '../../../src/facts/facts.ts';
import { LogMirror } from '../../../src/facts/observe/log-mirror.ts';
import { PrefixLog } from '../../../src/facts/observe/prefix-log.ts';
import type { NodeView } from '../../../src/facts/views.ts';

const cluster = { index: 0, voters: [1, 2, 3], oldVoters: null, learners: [] };

function logOf(...terms: readonly number[]): Log {
  const log = new Log();
  for (const term of terms) log.append(createEntry(term, null));
  return log;
}

/** Notes which prefixes are appended. */
function listener(heard: string[]): Facts {
  return Object.assign(new Facts(), {
    onAppend: (_node: NodeView, index: number, term: number, prefixHash: number) => {
      heard.push(`${index}/${term}/${prefixHash}`);
    },
  });
}

test('a log whose lowest change is above an entry that the step appended is refused', () => {
  const mirror = new LogMirror({ id: 1 } as NodeView, cluster, new Facts(), () => undefined);
  mirror.recover(logOf(1), cluster);
  expect(() => mirror.step(Object.assign(logOf(1, 1, 1), { lowestChange: 3 }), null)).toThrow(
    '`lowestChange` of a log must not skip',
  );
  expect(mirror.step(Object.assign(logOf(1, 1, 1), { lowestChange: 2 }), null)).toBe(true);
});

test('a snapshot that replaced a whole log, and was lost in a crash, leaves the log as it was', () => {
  const hashes = new PrefixLog();
  for (const term of [1, 1, 1]) hashes.append(createEntry(term, null));
  const known = (index: number, term: number): number | undefined =>
    index >= 1 && index <= 3 && term === 1 ? hashes.prefixHashAt(index) : undefined;
  const heard: string[] = [];
  const mirror = new LogMirror({ id: 1 } as NodeView, cluster, listener(heard), known);
  mirror.recover(logOf(1, 1, 1), cluster);

  const replaced = logOf(1, 1, 1);
  replaced.beginStep();
  replaced.compactTo(2, 5);
  mirror.step(replaced, { index: 2, term: 5, configuration: cluster, stateHash: 0 });
  expect([mirror.log.firstIndex, mirror.log.lastIndex]).toEqual([3, 2]);

  heard.length = 0;
  mirror.recover(logOf(1, 1, 1), cluster);
  expect(heard).toEqual([`3/1/${hashes.prefixHashAt(3)}`]);
});
