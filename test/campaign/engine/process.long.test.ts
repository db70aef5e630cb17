// Several campaigns in the process of one script.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, root, spawned } from '../../cli/program.ts';
import { wasmModule } from '../../support/wasm-module.ts';
import { ranScript } from './installed-script.ts';

/** The register under another name. Each thread that loads it writes down its process. */
const registerCalled = (name: string): string => `
  import { appendFileSync } from 'node:fs';
  import { registerSystem } from 'whitewater';
  appendFileSync(new URL('pids', import.meta.url), process.pid + '\\n');
  export default { ...registerSystem, name: '${name}' };`;

const SEVERAL = `
  import { readFileSync } from 'node:fs';
  import { runCampaign } from 'whitewater/campaign';
  const state = () => [
    ...[globalThis, console, Math, performance, process.env].flatMap((holder) => Reflect.ownKeys(holder)),
    ...Object.values(console), Date, Math.random, setTimeout, process.nextTick,
    ...process.eventNames().flatMap((name) => [name, ...process.listeners(name)]),
    process.exitCode, process.sourceMapsEnabled,
  ];
  // Node.js adds members and listeners of its own when a script first uses its streams and \`fetch\`.
  void [process.stdout, process.stderr, fetch, Response];
  const before = state();
  const systems = JSON.parse(readFileSync('systems.json', 'utf8'));
  const digestOf = async (options, i) => {
    const summary = await runCampaign({ ...options, seeds: 1, jobs: 1, shrinkAttempts: 0, out: 'reports-' + i });
    return summary.system + ' ' + summary.digest;
  };
  const together = await Promise.all(systems.map(digestOf));
  const inTurn = [];
  for (const [i, system] of systems.entries()) inTurn.push(await digestOf(system, i));
  const after = state();
  const changed = [...before, ...after].filter((each) => before.includes(each) !== after.includes(each));
  const pids = [...new Set(readFileSync('pids', 'utf8').trim().split('\\n'))];
  const otherProcesses = pids.filter((pid) => pid !== String(process.pid));
  console.log(JSON.stringify({ together, inTurn, changed: changed.map(String), otherProcesses }));`;

test('campaigns with different systems affect neither each other nor the script, together or in turn', async () => {
  const place = folder();
  const files = { 'idle.wasm': wasmModule({}), 'one.ts': registerCalled('one'), 'other.mjs': registerCalled('other') };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(place, name), content);
  const systems = [
    ...Object.keys(files).map((name) => ({ system: join(place, name) })),
    { system: `maelstrom:${join(root, 'examples/maelstrom/broadcast.mjs')}`, profile: 'broadcast', nodes: 2 },
    { system: `pipe:node ${join(root, 'test/systems/library/pipe/piped-raft.mjs')}`, profile: 'calm', nodes: 1 },
  ];
  writeFileSync(join(place, 'systems.json'), JSON.stringify(systems));
  const { stdout, stderr } = await ranScript(place, SEVERAL);
  const alone: string[] = [];
  for (const system of systems) {
    const words = Object.entries(system).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const options = ['--seeds', '1', '--jobs', '1', '--shrink-attempts', '0', '--out', folder(), '--json'];
    const { campaign } = await spawned('campaign', ...words, ...options);
    alone.push(`${campaign.system} ${campaign.digest}`);
  }
  expect(new Set(alone).size).toBe(systems.length);
  // Only the library, which comes first, needs worker processes.
  expect(JSON.parse(stdout)).toEqual({ together: alone, inTurn: alone, changed: [], otherProcesses: [] });
  expect(stderr).toBe('');
});
