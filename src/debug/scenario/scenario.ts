/**
 * A scenario is a script that drives the simulator through a sequence of events, such as a figure of the Raft
 * paper, and checks the result. Each of its clusters is recorded as a case, so that it can be replayed,
 * shrunk and shown as a page.
 */
import { Digest } from '../../base/digest.ts';
import type { Watcher } from '../../run/run.ts';
import type { ScenarioResult } from './result.ts';
import { ScenarioWorld } from './scenario-world.ts';
import { ScriptEnded } from './script.ts';

export interface Scenario {
  /** In kebab-case. Default: the name of the file. */
  readonly name?: string;
  /** One sentence that says what the scenario shows. */
  readonly title: string;
  /** Where the sequence of events comes from, such as `Raft Fig. 8, §5.4.2`. */
  readonly source: string;
  /**
   * The mutants under which the scenario must fail, each with the checkers that must report a violation. An
   * empty list means that only the checks of the script fail.
   */
  readonly brokenBy?: { readonly [mutant: string]: readonly string[] };
  /** Runs the script. It must be synchronous and must not return a promise. */
  play(world: ScenarioWorld): void;
}

/** Defines a scenario. Use the result as the default export of a file. */
export function scenario(definition: Scenario): Scenario {
  return definition;
}

export interface PlayOptions {
  /** The name of the scenario if it has none of its own. */
  readonly name?: string;
  /** Runs the scenario with this mutant of Raft, which must exist. */
  readonly mutant?: string;
  /** Additional observers for each cluster. */
  readonly watchers?: readonly Watcher[];
}

/** Runs a scenario. This never throws: if the script throws an error, that is a failed check. */
export function playScenario(played: Scenario, options: PlayOptions = {}): ScenarioResult {
  const world = new ScenarioWorld(options.mutant ?? null, options.watchers ?? []);
  try {
    const script: { play(world: ScenarioWorld): unknown } = played;
    const returned = script.play(world);
    if (isPromise(returned)) {
      // The scenario is over before the promise is settled, so its result is ignored.
      returned.then(nothing, nothing);
      world.record('play must not return a promise', false, 'a scenario runs synchronously; write it without async');
    }
  } catch (error) {
    if (!(error instanceof ScriptEnded)) {
      world.record('the script ran to its end', false, `it threw ${describeError(error)}`);
    } else if (!world.hasFailed) world.record('the script ran to its end', false, error.message);
  }
  const { checks, story } = world;
  if (checks.length === 0) {
    world.record('the scenario has a check', false, 'it has none; add world.expect or cluster.until');
  }
  const clusters = world.finish();
  const violations = clusters.flatMap((cluster) => cluster.violations);
  return {
    name: played.name ?? options.name ?? 'unnamed',
    title: played.title,
    source: played.source,
    mutant: options.mutant ?? null,
    passed: violations.length === 0 && checks.every(({ passed }) => passed),
    checks,
    story,
    clusters,
    violations,
    digest: digestOf(clusters.map(({ digest }) => digest)),
  };
}

function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && typeof Reflect.get(value, 'then') === 'function';
}

function nothing(): void {}

function digestOf(digests: readonly string[]): string {
  const [first] = digests;
  if (digests.length === 1 && first !== undefined) return first;
  const digest = new Digest();
  for (const each of digests) digest.text(each);
  return digest.hex();
}

/** Adds the line of the script that threw the error. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const where = error.stack
    ?.split('\n')
    .find((line) => /^\s+at [^(/]*play/.test(line))
    ?.trim();
  return `${error.name}: ${error.message}${where === undefined ? '' : ` (${where})`}`;
}
