/**
 * Compares the events per second of campaigns on libraries with those of the included Raft of an older version. Both
 * run alternately, on one worker, with all checkers. Also prints how long 60 virtual seconds of three nodes take.
 * Libraries that are not built are skipped. The arguments are the folders of the compiled versions, the older one
 * first.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from '../support/measured-version.ts';

const LIBRARIES = [
  'javascript/raft.js',
  'coaty/coaty.js',
  'etcd-raft/libetcdraft.so',
  'raft-rs/libraft-rs.so',
  'openraft/libopenraft.so',
  'libraft/libraft.so',
].map((file) => join('examples', 'libraries', file));
const ROUNDS = 3;
const SEEDS = 200;

const [older = '', newer = ''] = process.argv.slice(2);
const out = mkdtempSync(join(tmpdir(), 'whitewater-bench-'));
try {
  for (const library of LIBRARIES) {
    if (existsSync(library)) compare(library);
    else print(`${library}: not built`);
  }
} finally {
  rmSync(out, { recursive: true, force: true });
}

function compare(library: string): void {
  const ratios: number[] = [];
  const rates: number[] = [];
  const milliseconds: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const before = run(older);
    const { rate } = run(newer, '--system', library);
    const { perMinute } = run(newer, '--system', library, '--nodes', '3');
    ratios.push(rate / before.rate);
    rates.push(rate);
    milliseconds.push(perMinute);
  }
  print(
    `${library}: ${Math.round(median(rates)).toLocaleString('en')} events/s, ratio ${median(ratios).toFixed(2)}; ` +
      `60 virtual seconds of three nodes take ${Math.round(median(milliseconds))} ms`,
  );
}

function run(version: string, ...options: readonly string[]): { readonly rate: number; readonly perMinute: number } {
  const words = [
    'campaign',
    '--seeds',
    String(SEEDS),
    '--jobs',
    '1',
    '--shrink-attempts',
    '0',
    '--json',
    '--quiet',
    '--out',
    out,
    ...options,
  ];
  const { stdout } = spawnSync(process.execPath, [join(version, 'cli', 'main.js'), ...words], {
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  const { events, wallSeconds, virtualSeconds } = JSON.parse(stdout) as {
    events: number;
    wallSeconds: number;
    virtualSeconds: number;
  };
  return { rate: events / wallSeconds, perMinute: (60_000 * wallSeconds) / virtualSeconds };
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
