import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { trapped } from '../../../../src/io/trap.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { run, type Outcome } from '../../../../src/run/run.ts';
import { raftLibrary } from '../../../../src/systems/library/system.ts';
import { onVirtualTime } from '../../../../src/systems/library/virtual-time/virtual-time.ts';
import { written } from '../../../support/javascript-program.ts';

const SMALL_RAFT = {
  'raft.js': readFileSync('examples/libraries/javascript/raft.js', 'utf8'),
  'node_modules/whitewater/package.json': '{ "type": "module", "exports": "./index.js" }',
  'node_modules/whitewater/index.js': 'export const raftLibrary = (library) => library;',
  'package.json': '{ "type": "module" }',
};

/** The small Raft of the examples, with an interval instead of ticks, and with answers that wait for promises. */
const TIMED_RAFT = `
  import { setTimeout as sleep } from 'node:timers/promises';
  import { Node } from './raft.js';
  export function start(host) {
    const node = new Node(host);
    setInterval(() => node.tick(), host.settings.tickUs / 1000);
    return {
      status: () => node.status(),
      receive: async (from, message) => {
        await null;
        if (message.type === 'appendEntries') await sleep(1);
        node.receive(from, message);
      },
      propose: (data) => node.propose(data),
    };
  }`;

async function outcomes(source: string, profileName: string, seeds: readonly number[]): Promise<Outcome[]> {
  const start = await onVirtualTime(written({ 'node.js': source, ...SMALL_RAFT }));
  const system = raftLibrary({ name: 'timed-raft', start, fixed: { preVote: false, checkQuorum: false } });
  const profile = system.profiles.find(({ name }) => name === profileName);
  if (profile === undefined) throw new Error(`no profile ${profileName}`);
  return seeds.map((seed) => trapped(() => run(drawCase(system, profile, seed, 'outcome', {}), system)));
}

it('a Raft with timers and promises of its own keeps to the rules', async () => {
  const results = await outcomes(TIMED_RAFT, 'default', [0, 1, 2, 3]);
  expect(results.flatMap(({ violations }) => violations.map(({ message }) => message))).toEqual([]);
  expect(results.every(({ digest }, i) => results.findIndex((other) => other.digest === digest) === i)).toBe(true);
});

it('equal seeds give equal runs', async () => {
  const [one, same] = await outcomes(TIMED_RAFT, 'default', [5, 5]);
  expect(one?.digest).toBe(same?.digest);
});

it('an error that the library does not handle is a violation, with its place', async () => {
  const source = TIMED_RAFT.replace(
    'setInterval(() => node.tick()',
    "setInterval(() => { Promise.reject(new Error('lost')); }",
  );
  const [result] = await outcomes(source, 'calm', [0]);
  expect(result?.violations[0]?.message).toMatch(/threw Error: Error: lost\s+at .*node\.js:6:/);
});
