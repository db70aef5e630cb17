/**
 * `shrink`: finds a much smaller case with the same violation, and writes it as a case and as a scenario.
 * Without --checker, `run/target.ts` chooses the violation to keep.
 */
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { printable } from '../../base/printable.ts';
import { DEFAULT_OUT } from '../../campaign/engine/request.ts';
import { shrunkResult } from '../../campaign/engine/shrunk-result.ts';
import { programFileOf, subjectName } from '../../campaign/engine/subject-name.ts';
import { CASES } from '../../campaign/workers/case-trials.ts';
import { type Shrinking, shrinkingOf } from '../../campaign/workers/shrink-on-pool.ts';
import { NOTHING_TO_SHRINK, type ShrinkResult } from '../../debug/shrink/shrink-result.ts';
import { EXIT, type ExitCode, usageError } from '../../io/exit.ts';
import { kindOfPath } from '../../io/input-files.ts';
import { flag, shown } from '../../io/invocation.ts';
import type { ProgressState } from '../../io/progress.ts';
import { trapped } from '../../io/trap.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { caseFileName, shrunkName } from '../../loading/case-files.ts';
import { runUserCode } from '../../loading/whole-process.ts';
import { shrinkText } from '../../report/runs/shrink-text.ts';
import { scenarioSource } from '../../report/source/scenario-source.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import { formatCase } from '../../run/cases/case.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { findTarget, type ViolatingRun } from '../../run/target.ts';
import type { System } from '../../system-interface/system.ts';
import { withWorkers } from '../terminal/in-parallel.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import type { ShrinkRequest } from './shrink-request.ts';
import { loadSubject } from './subject.ts';

/** The files that were written. */
interface Files {
  readonly case: string | null;
  readonly scenario: string | null;
  /** Why a requested file was not written, or null. */
  readonly problem: string | null;
}

const NO_FILES: Files = { case: null, scenario: null, problem: null };

export async function shrink(request: ShrinkRequest, output: Output): Promise<ExitCode> {
  const { testCase, system, source, words } = await loadSubject(request, 'shrink');
  if (request.scenario !== undefined && system.name !== 'raft') {
    throw usageError(`--scenario works only for raft, and this case is of ${printable(system.name)}`);
  }
  const out = request.out ?? defaultFile(request, testCase);
  checkFiles(request, out);
  const userCode = `--system ${request.system ?? ''}`;
  const found = runUserCode(userCode, () => trapped(() => findTarget(testCase, system, request.checker)));
  let result = NOTHING_TO_SHRINK;
  let files = NO_FILES;
  let interrupted = false;
  if (found !== null) {
    const shrinking = shrinkingOf(found, system, source, request.attempts);
    interrupted = await drive(shrinking, request, output);
    result = runUserCode(userCode, () => trapped(() => shrunkResult(found, shrinking.shrinker, system)));
    files = runUserCode(userCode, () => trapped(() => write(result, found, system, out, request.scenario)));
  }
  output.result({ ...result, files }, () =>
    shrinkText(
      result,
      {
        system,
        name: subjectName(system, request.system),
        mutant: testCase.plan.mutant ?? null,
        checker: request.checker ?? null,
        files: [files.case, files.scenario].filter((file) => file !== null),
        longer: commandLine(
          'shrink',
          ...words,
          ...flag('--checker', request.checker),
          '--attempts',
          10 * request.attempts,
        ),
        next: nextCommands(files, request, testCase.plan.mutant),
        verbose: !output.quiet,
        width: textWidth(),
      },
      output.paint,
    ),
  );
  if (files.problem !== null) output.warn(files.problem);
  if (interrupted) return EXIT.interrupted;
  return files.problem === null ? EXIT.passed : EXIT.failure;
}

function nextCommands({ case: file, scenario }: Files, { system }: ShrinkRequest, mutant: string | undefined): Advice {
  if (file === null) return [];
  const named = [file, ...flag('--system', system)];
  const scripts: Advice =
    scenario === null
      ? []
      : [
          [
            commandLine('scenario', 'run', scenario, ...flag('--break', mutant)),
            'Run the scenario with the mutant: it fails',
          ],
          ...(mutant === undefined
            ? []
            : [[commandLine('scenario', 'run', scenario), 'Run the scenario without the mutant: it passes'] as const]),
        ];
  return [
    [commandLine('explain', ...named), 'Explain the violation step by step'],
    [commandLine('replay', ...named, '--trace'), 'Print all events of the run'],
    ...scripts,
    [commandLine('bisect', ...named), 'Find out when the violation became inevitable'],
  ];
}

/** Shrinks until nothing more can be removed or a limit is reached. Returns whether the user stopped it. */
async function drive(shrinking: Shrinking, { jobs, seconds }: ShrinkRequest, output: Output): Promise<boolean> {
  const endMs = performance.now() + 1000 * (seconds ?? Infinity);
  const progress = (): ProgressState => shrinking.progress();
  const stopping = 'stopping with the smallest case found so far; press Ctrl-C again to stop immediately';
  return withWorkers(CASES, { jobs, source: shrinking.source, output, progress, stopping }, async (pool, isStopped) => {
    await shrinking.run(pool, () => isStopped() || performance.now() >= endMs);
    return isStopped();
  });
}

/** Returns a file next to the case. For a seed, it is in the folder of campaigns. */
function defaultFile({ case: path, profile, nodes, seed, system: given }: ShrinkRequest, testCase: Case): string {
  if (path !== undefined) return shrunkName(path);
  const {
    plan: { system, mutant },
    stopAt,
  } = testCase;
  const name = caseFileName({
    system,
    mutant,
    program: programFileOf(given),
    stopAt,
    profile: profile ?? 'default',
    nodes,
    seed: seed ?? 0,
  });
  return `${DEFAULT_OUT}/${shrunkName(name)}`;
}

/** Checks the output files before anything is run. */
function checkFiles({ out, scenario, force }: ShrinkRequest, file: string): void {
  if (scenario !== undefined && !/\.[cm]?ts$/.test(scenario)) {
    throw usageError(
      `--scenario ${printable(scenario)}: ` +
        `must be a TypeScript file, such as ${printable(basename(scenario).replace(/\.\w+$/, ''))}.ts`,
    );
  }
  if (scenario !== undefined && resolve(scenario) === resolve(file)) {
    throw usageError(`--scenario ${printable(scenario)}: must not be the file of the case`);
  }
  for (const each of [file, scenario]) {
    if (each !== undefined && existsSync(each) && kindOfPath(each) === 'folder') {
      throw usageError(`${printable(each)}: is a folder; give a file`);
    }
  }
  if (force) return;
  const taken = [
    [out === undefined ? '' : '--out ', file],
    ['--scenario ', scenario],
  ] as const;
  for (const [option, each] of taken) {
    if (each === undefined || !existsSync(each)) continue;
    if (option === '') {
      throw usageError(
        `${printable(each)} already exists: this case has been shrunk. ` +
          'To shrink it again, add --force, or --out FILE for another file',
      );
    }
    throw usageError(`${option}${printable(each)}: already exists; give another file, or --force to overwrite it`);
  }
}

function write(
  result: ShrinkResult,
  found: ViolatingRun,
  system: System,
  out: string,
  script: string | undefined,
): Files {
  if (result.case === null) return NO_FILES;
  const lost = writeFile(out, formatCase(result.case), '--out');
  const written = { case: lost === null ? shown(out) : null, scenario: null, problem: lost };
  if (script === undefined) return written;
  const name = basename(script).replace(/\.[cm]?ts$/, '');
  const source = scenarioSource(result.case, system, result.violation ?? found.violation, { name });
  if (!source.ok) {
    return { ...written, problem: lost ?? `--scenario: no script was written: ${printable(source.reason)}` };
  }
  const unwritten = writeFile(script, source.text, '--scenario');
  return unwritten === null ? { ...written, scenario: shown(script) } : { ...written, problem: lost ?? unwritten };
}

/** Returns an error message, or null on success. Does not throw, because the result is still printed. */
function writeFile(file: string, text: string, option: string): string | null {
  const problem = tryWrite(file, text);
  return problem === null
    ? null
    : `${printable(file)}: can't be written (${printable(problem)}); choose another file with ${option}`;
}
