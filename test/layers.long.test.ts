// The layer rule can fail: in a tree where every layer imports every other one, exactly the pairs outside the table are
// refused.

import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';

const root = fileURLToPath(new URL('..', import.meta.url));
const tree = mkdtempSync(join(tmpdir(), 'layers-'));

/** From top to bottom, with the file that stands for the layer or for a folder with rules of its own. */
const files: Readonly<Record<string, string>> = {
  base: 'src/base/base.ts',
  protocol: 'src/protocol.ts',
  io: 'src/io/io.ts',
  history: 'src/history/history.ts',
  kernel: 'src/kernel/kernel.ts',
  facts: 'src/facts/facts.ts',
  interface: 'src/system-interface/system.ts',
  log: 'src/consensus/log/log.ts',
  consensus: 'src/consensus/consensus.ts',
  runtimes: 'src/runtimes/go/go.ts',
  process: 'src/runtimes/process/process.ts',
  node: 'src/systems/raft/node/node.ts',
  mutants: 'src/systems/raft/mutants/mutants.ts',
  raft: 'src/systems/raft/system.ts',
  library: 'src/systems/library/system.ts',
  registry: 'src/systems/registry.ts',
  run: 'src/run/run.ts',
  debug: 'src/debug/debug.ts',
  results: 'src/campaign/results/results.ts',
  experiments: 'src/experiments/experiments.ts',
  report: 'src/report/report.ts',
  page: 'src/page/page.ts',
  index: 'src/index.ts',
  testing: 'src/testing/testing.ts',
  loading: 'src/loading/loading.ts',
  workers: 'src/campaign/workers/workers.ts',
  engine: 'src/campaign/engine/engine.ts',
  cli: 'src/cli/cli.ts',
};
const names = Object.keys(files);

const above = (name: string, ...except: readonly string[]): readonly string[] =>
  names.slice(0, names.indexOf(name)).filter((other) => !except.includes(other));
const pureAbove = (name: string, ...except: readonly string[]) => above(name, 'io', 'process', ...except);

const mayImport: Readonly<Record<string, readonly string[]>> = {
  base: [],
  protocol: ['base'],
  io: ['base', 'protocol'],
  history: ['base'],
  kernel: ['base', 'protocol'],
  facts: ['base', 'protocol', 'history', 'kernel'],
  interface: pureAbove('interface'),
  log: ['base', 'protocol'],
  consensus: pureAbove('consensus'),
  runtimes: ['base', 'protocol', 'log'],
  process: ['base', 'protocol', 'io', 'log', 'runtimes'],
  node: ['base', 'protocol', 'log'],
  mutants: ['base', 'protocol', 'log', 'node'],
  raft: pureAbove('raft'),
  library: pureAbove('node'),
  registry: pureAbove('registry'),
  run: pureAbove('run'),
  debug: pureAbove('debug'),
  results: pureAbove('results'),
  experiments: pureAbove('results'),
  report: pureAbove('report'),
  page: pureAbove('page', 'experiments'),
  index: pureAbove('page', 'experiments'),
  testing: above('page', 'experiments'),
  loading: above('loading', 'page'),
  workers: above('cli', 'page'),
  engine: above('cli', 'page'),
  cli: above('cli', 'page'),
};

const packages = ['seedrandom', 'zod', 'fast-check', 'preact', 'yargs', 'node:fs'] as const;
const usersOf = (used: readonly string[], users: string) => users.split(' ').map((user) => [user, used] as const);
const mayUse: Readonly<Record<string, readonly string[]>> = Object.fromEntries([
  ...usersOf(['seedrandom'], 'base'),
  ...usersOf(['zod'], 'history kernel interface log consensus node mutants raft library registry'),
  ...usersOf(['zod'], 'run debug results report'),
  ...usersOf(['zod', 'preact'], 'page'),
  ...usersOf(['fast-check', 'node:fs'], 'testing'),
  ...usersOf(packages, 'io process loading workers engine cli'),
]);

const Violation = z.object({ from: z.string(), to: z.string(), rule: z.object({ name: z.string() }) });
const Report = z.object({ summary: z.object({ violations: z.array(Violation) }) });

let refused: readonly z.infer<typeof Violation>[] = [];

beforeAll(() => {
  for (const file of Object.values(files)) plant(file, 'export {};\n');
  for (const from of Object.keys(mayImport)) {
    for (const to of names) if (to !== from) plant(importer(from, to), `import '${pathBetween(from, to)}';\n`);
    for (const name of packages) plant(importer(from, name), `import '${name}';\n`);
  }
  plant('src/base/one.ts', "import './other.ts';\n");
  plant('src/base/other.ts', "import './one.ts';\n");
  plant('src/kernel/faults/one.ts', "import type { Other } from './other.ts';\nexport type One = Other[];\n");
  plant('src/kernel/faults/other.ts', "import type { One } from './one.ts';\nexport type Other = One[];\n");
  plant('src/base/typed.ts', "import type { One } from '../kernel/faults/one.ts';\nexport type Two = One;\n");
  plant('src/nowhere/lost.ts', "import '../base/base.ts';\n");
  plant('scenarios/inside.ts', "import '../src/kernel/kernel.ts';\n");
  plant('tsconfig.json', '{ "compilerOptions": { "module": "NodeNext", "noEmit": true } }\n');
  for (const name of packages) plant(`node_modules/${name}/index.js`, 'export {};\n');
  refused = violations();
});

afterAll(() => {
  rmSync(tree, { recursive: true, force: true });
});

describe('the layer rule', () => {
  test.each(Object.keys(mayImport))('lets %s import what the table says and no more', (from) => {
    const accepted = names.filter((to) => to !== from && !isRefused(importer(from, to), at(to)));
    expect(accepted).toEqual(names.filter((to) => to !== from && mayImport[from]?.includes(to)));
  });

  test.each(Object.keys(mayImport))('lets %s use its own packages and no more', (from) => {
    expect(packages.filter((name) => !isRefused(importer(from, name), name.replace('node:', '')))).toEqual(
      mayUse[from] ?? [],
    );
  });

  test('refuses a cycle, also one of types', () => {
    const inCycles = refused.filter(({ rule }) => rule.name === 'no-cycles').map(({ from }) => from);
    expect(inCycles).toEqual(expect.arrayContaining(['src/base/one.ts', 'src/kernel/faults/one.ts']));
  });

  test('refuses the import of a type from a lower layer', () => {
    expect(isRefused('src/base/typed.ts', 'src/kernel/faults/one.ts')).toBe(true);
  });

  test('refuses a file outside the layers, and a scenario that reaches inside', () => {
    expect(isRefused('src/nowhere/lost.ts', at('base'))).toBe(true);
    expect(isRefused('scenarios/inside.ts', at('kernel'))).toBe(true);
  });
});

function plant(file: string, text: string): void {
  mkdirSync(dirname(join(tree, file)), { recursive: true });
  appendFileSync(join(tree, file), text);
}

function at(name: string): string {
  return files[name] ?? name;
}

/** The file that imports `to`: one for each pair, but the imports of a single file stand together. */
function importer(from: string, to: string): string {
  return ['protocol', 'registry', 'index'].includes(from)
    ? at(from)
    : `${dirname(at(from))}/to-${to.replaceAll(/[^\w]+/g, '-')}.ts`;
}

function pathBetween(from: string, to: string): string {
  const path = relative(dirname(at(from)), at(to));
  return path.startsWith('.') ? path : `./${path}`;
}

/** `to` is a file, or the name of a package. Cycles do not count, because the single files import each other. */
function isRefused(from: string, to: string): boolean {
  return refused.some((each) => each.rule.name !== 'no-cycles' && each.from === from && each.to.includes(to));
}

function violations(): typeof refused {
  const depcruise = join(root, 'node_modules', 'dependency-cruiser', 'bin', 'dependency-cruise.mjs');
  const args = [
    depcruise,
    '--config',
    join(root, '.dependency-cruiser.cjs'),
    '--output-type',
    'json',
    'src',
    'scenarios',
  ];
  const ended = spawnSync(process.execPath, args, { cwd: tree, encoding: 'utf8', maxBuffer: 1 << 28 });
  return Report.parse(JSON.parse(ended.stdout)).summary.violations;
}
