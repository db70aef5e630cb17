/**
 * `scenario list` and `scenario run`: lists scenarios, or runs them one after the other in this process.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, extname } from 'node:path';
import { DEFAULT_OUT } from '../../campaign/engine/request.ts';
import type { PlayedCluster, ScenarioResult } from '../../debug/scenario/result.ts';
import { playScenario } from '../../debug/scenario/scenario.ts';
import { EXIT, type ExitCode, reasonOf, usageError } from '../../io/exit.ts';
import { flag, shown } from '../../io/invocation.ts';
import { trapped } from '../../io/trap.ts';
import { Trace } from '../../kernel/trace.ts';
import { saveCase } from '../../loading/case-files.ts';
import { checkMutant } from '../../loading/run-options.ts';
import { builtInNames, loadBuiltIn, loadScenario } from '../../loading/scenario-files.ts';
import { runUserCode } from '../../loading/whole-process.ts';
import { scenarioTests } from '../../report/ci/scenario-tests.ts';
import { scenarioListText, scenarioText } from '../../report/runs/scenario-text.ts';
import { timeline } from '../../report/runs/timeline.ts';
import { run } from '../../run/run.ts';
import { raftSystem } from '../../systems/raft/system.ts';
import { commandLine } from '../terminal/invocation.ts';
import { lookOf, textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

export interface ScenarioRequest {
  /** Names of built-in scenarios, and paths of files. */
  readonly which: readonly string[];
  readonly mutant: string | undefined;
  readonly caseFile: string | undefined;
  readonly trace: boolean;
}

export async function listScenarios(output: Output): Promise<ExitCode> {
  const scenarios = await Promise.all(builtInNames().map(loadBuiltIn));
  const list = scenarios.map(({ name, scenario: { title, source, brokenBy = {} } }) => ({
    name,
    title,
    source,
    brokenBy: Object.keys(brokenBy),
  }));
  output.result(list, () => scenarioListText(list, commandLine('scenario', 'run'), output.paint));
  return EXIT.passed;
}

export async function runScenarios(request: ScenarioRequest, output: Output): Promise<ExitCode> {
  const { which, mutant } = request;
  if (which.length === 0) {
    throw usageError(
      'scenario run needs the name of a built-in scenario or the path of your own; ' +
        `the built-in ones are:\n  ${builtInNames().join('\n  ')}`,
    );
  }
  checkMutant(raftSystem, mutant);
  const scenarios = [];
  for (const each of which) scenarios.push({ given: each, ...(await loadScenario(each)) });
  const played = scenarios.map(({ given, name, scenario }) => {
    const options = { name, ...(mutant === undefined ? {} : { mutant }) };
    const result = runUserCode(given, () => trapped(() => playScenario(scenario, options)));
    const { cases, error } = saved(request.caseFile, result, which.length > 1);
    const traces = request.trace ? result.clusters.map((cluster) => traceOf(cluster, output)) : [];
    return { result, cases, error, traces, given, brokenBy: Object.keys(scenario.brokenBy ?? {}) };
  });
  const documents = played.map(({ result, cases }) => documentOf(result, cases));
  output.result(
    documents.length === 1 ? documents[0] : documents,
    () =>
      played
        .map(({ result, cases, traces, given, brokenBy }) =>
          scenarioText(
            result,
            {
              verbose: !output.quiet,
              width: textWidth(),
              cases,
              traces,
              brokenBy: brokenBy.map((id) => commandLine('scenario', 'run', given, '--break', id)),
              replay: (file) => commandLine('replay', shown(file), '--trace'),
              save: request.caseFile === undefined ? saveLine(given, result) : undefined,
            },
            output.paint,
          ),
        )
        .join('\n\n'),
    () =>
      scenarioTests(
        played.map(({ result, given }) => ({
          result,
          file: existsSync(given) ? given : null,
          command: commandLine('scenario', 'run', given, ...flag('--break', mutant)),
        })),
      ),
  );
  const errors = played.map(({ error }) => error).filter((error) => error !== null);
  for (const error of errors) output.warn(error);
  if (errors.length > 0) return EXIT.failure;
  return played.every(({ result }) => result.passed) ? EXIT.passed : EXIT.violation;
}

/** Returns the command that repeats the scenario and saves its cases. Undefined if it has no clusters. */
function saveLine(given: string, { name, mutant, clusters }: ScenarioResult): string | undefined {
  if (clusters.length === 0) return undefined;
  return commandLine(
    'scenario',
    'run',
    given,
    ...flag('--break', mutant ?? undefined),
    '--case',
    `${DEFAULT_OUT}/${name}.json`,
  );
}

/** Returns the document for `--json`, without the cases, because they are very long. */
function documentOf(result: ScenarioResult, cases: readonly string[]): object {
  const { name, title, source, mutant, passed, checks, violations, clusters, digest } = result;
  const overwritten = clusters.flatMap((cluster) =>
    cluster.overwritten.map((entry) => ({ cluster: cluster.name, ...entry })),
  );
  return {
    name,
    title,
    source,
    mutant,
    passed,
    checks,
    violations,
    overwritten,
    digest,
    cases,
    clusters: clusters.map((each, i) => ({ name: each.name, digest: each.digest, case: cases[i] ?? null })),
  };
}

/**
 * Saves one case for each cluster, if requested. If there are several, their names are added: `FILE-d.json`.
 * Returns errors, because they do not change the scenario's result.
 */
function saved(
  file: string | undefined,
  { name, clusters }: ScenarioResult,
  ofMany: boolean,
): { readonly cases: readonly string[]; readonly error: string | null } {
  if (file === undefined) return { cases: [], error: null };
  const extension = extname(file) === '' ? '.json' : extname(file);
  const stem = basename(file, extname(file));
  try {
    const cases = clusters.map((cluster, i) => {
      const label = cluster.name.replaceAll(/[^\w.]+/g, '-').replaceAll(/^-|-$/g, '') || String(i + 1);
      const words = [stem, ...(ofMany ? [name] : []), ...(clusters.length > 1 ? [label] : [])];
      return saveCase(dirname(file), `${words.join('-')}${extension}`, cluster.case, '--case FILE');
    });
    return { cases, error: null };
  } catch (error) {
    return { cases: [], error: reasonOf(error) };
  }
}

/** Runs the recorded case again to create the timeline. */
function traceOf(cluster: PlayedCluster, output: Output): readonly string[] {
  const trace = new Trace(raftSystem.narrate.changes());
  const { violations } = trapped(() => run(cluster.case, raftSystem, [trace.watch]));
  const lines = timeline(trace, raftSystem.narrate, violations, lookOf(output));
  return cluster.name === '' ? lines : [output.paint.bold(cluster.name), ...lines];
}
