/**
 * Runs one version of the simulator in its own process, and measures its time. The first argument is the
 * folder with the compiled version. The second one is that of the version whose plans are used if a job asks for
 * them. The parent process sends jobs, one at a time (`measured-version.ts`).
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { at, present } from '../../src/base/assert.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import type { drawCase } from '../../src/run/plans/swarm.ts';
import type { run } from '../../src/run/run.ts';
import type { System } from '../../src/system-interface/system.ts';
import type { raftSystem } from '../../src/systems/raft/system.ts';
import { recording, repeating } from './answers.ts';
import type { Job, Measured } from './measured-version.ts';

interface Version {
  readonly drawCase: typeof drawCase;
  readonly run: typeof run;
  readonly raftSystem: typeof raftSystem;
}

const [, , folder, plansFolder] = process.argv;
const version = await load(present(folder, 'the folder of a compiled version'));
const other = plansFolder === undefined || plansFolder === folder ? version : await load(plansFolder);

process.on('message', (job: Job) => process.send?.(resultOf(job)));

function resultOf(job: Job): Measured {
  switch (job.type) {
    case 'mutants':
      return { mutants: version.raftSystem.mutants.map(({ id }) => id), events: 0, seconds: 0, isFound: false };
    case 'search':
      return search(job);
    case 'run':
      return runAll(job);
    case 'checked': {
      const answers = Array.from({ length: job.seeds }, () => ({ decisions: [], members: [] }));
      return {
        ...runFive(
          job.from,
          answers.map((each) => recording(version.raftSystem, each)),
        ),
        answers,
      };
    }
    case 'bare':
      return runFive(
        job.from,
        job.answers.map((each) => repeating(version.raftSystem, each)),
      );
  }
}

/** Runs seeds with a mutant until one shows its damage. */
function search({ mutant, from, seeds }: Job & { readonly type: 'search' }): Measured {
  const name = version.raftSystem.mutants.find(({ id }) => id === mutant)?.profile;
  const secondsSince = stopwatch(processorSeconds);
  let events = 0;
  for (let seed = from; seed < from + seeds; seed++) {
    const outcome = version.run(draw(version, seed, name, mutant), version.raftSystem);
    events += outcome.events;
    if (outcome.violations.some((violation) => violation.class !== 'rule')) {
      return { events, seconds: secondsSince(), isFound: true };
    }
  }
  return { events, seconds: secondsSince(), isFound: false };
}

function runAll({ from, seeds, plans }: Job & { readonly type: 'run' }): Measured {
  const cases = Array.from({ length: seeds }, (_, i) => draw(plans === 'own' ? version : other, from + i));
  const secondsSince = stopwatch(elapsedSeconds);
  const events = cases.reduce((sum, testCase) => sum + version.run(testCase, version.raftSystem).events, 0);
  return { events, seconds: secondsSince(), isFound: false };
}

/** Runs one seed with five nodes on each of these systems. */
function runFive(from: number, systems: readonly System[]): Measured {
  const { drawCase, raftSystem, run } = version;
  const cases = systems.map((_, i) =>
    drawCase(raftSystem, at(raftSystem.profiles, 0), from + i, 'outcome', { nodes: 5 }),
  );
  const secondsSince = stopwatch(elapsedSeconds);
  const events = cases.reduce((sum, testCase, i) => sum + run(testCase, at(systems, i)).events, 0);
  return { events, seconds: secondsSince(), isFound: false };
}

function draw({ drawCase, raftSystem }: Version, seed: number, name?: string, mutant?: string): Case {
  const profile = present(
    raftSystem.profiles.find((each) => name === undefined || each.name === name),
    'a profile',
  );
  return drawCase(raftSystem, profile, seed, 'outcome', mutant === undefined ? {} : { mutant });
}

function stopwatch(seconds: () => number): () => number {
  const before = seconds();
  return () => seconds() - before;
}

/** Includes the threads in which V8 compiles code and collects garbage. */
function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/**
 * Measures the cost of an event. It leaves out V8's compiler, which still works in another thread long after the
 * warm-up.
 */
function elapsedSeconds(): number {
  return performance.now() / 1000;
}

/** Runs are made through the entry of the package, as users make them. It does not export `drawCase`. */
async function load(from: string): Promise<Version> {
  const places = ['run/plans/swarm.js', 'run/swarm.js', 'fuzz/swarm.js'];
  const swarm = places.find((file) => existsSync(join(from, file)));
  const files = [present(swarm, `${from} has none of the files ${places.join(', ')}`), 'index.js'];
  const modules = await Promise.all(
    files.map((file) => import(pathToFileURL(join(from, file)).href) as Promise<object>),
  );
  return Object.assign({}, ...modules) as Version;
}
