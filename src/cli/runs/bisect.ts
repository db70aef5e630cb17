/**
 * `bisect`: finds the event that made a violation inevitable. It repeats the run up to an event, continues it
 * many times with different random decisions, and counts how often the same violation occurs. It then does
 * the same for other events.
 */
import { existsSync } from 'node:fs';
import { printable } from '../../base/printable.ts';
import { wilson } from '../../base/statistics.ts';
import { BatchSize } from '../../campaign/workers/batch-size.ts';
import { CASES } from '../../campaign/workers/case-trials.ts';
import { runAll } from '../../campaign/workers/run-all.ts';
import { BisectPlan } from '../../debug/bisect/bisect-plan.ts';
import type { BisectPoint, BisectResult } from '../../debug/bisect/bisect-result.ts';
import { continuations } from '../../debug/bisect/continuations.ts';
import { inevitableFrom, jumpOf } from '../../debug/bisect/rise.ts';
import { probabilityOf, type Tally } from '../../debug/bisect/tally.ts';
import type { Violation } from '../../facts/checker.ts';
import { EXIT, type ExitCode, usageError } from '../../io/exit.ts';
import { flag, shown } from '../../io/invocation.ts';
import type { ProgressState } from '../../io/progress.ts';
import { trapped } from '../../io/trap.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { Trace } from '../../kernel/trace.ts';
import type { SystemSource } from '../../loading/systems.ts';
import { runUserCode } from '../../loading/whole-process.ts';
import { bisectSvg } from '../../report/bisect/bisect-svg.ts';
import { bisectText } from '../../report/bisect/bisect-text.ts';
import { EventWords } from '../../report/runs/event-words.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { run } from '../../run/run.ts';
import { findTarget, type ViolatingRun } from '../../run/target.ts';
import type { System } from '../../system-interface/system.ts';
import { withWorkers } from '../terminal/in-parallel.ts';
import { commandLine } from '../terminal/invocation.ts';
import { tableWidth, textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { type BisectRequest, MOST_POINTS, MOST_RUNS } from './bisect-request.ts';
import { loadSubject } from './subject.ts';

/** The maximum width of the table if the output is not a terminal, so that it remains readable in one. */
const WIDEST_TABLE = 160;

export async function bisect(request: BisectRequest, output: Output): Promise<ExitCode> {
  const { testCase, system, source, words } = await loadSubject(request, 'bisect');
  const { checker, svg, runs } = request;
  checkSvg(request);
  const userCode = `--system ${request.system ?? ''}`;
  const found = runUserCode(userCode, () => trapped(() => findTarget(testCase, system, checker)));
  const common = { system: system.name, mutant: testCase.plan.mutant ?? null, runs };
  const nothing = { violation: null, points: [], jump: null, inevitableFrom: null, interrupted: false };
  let result: BisectResult = { ...common, ...nothing };
  if (found !== null) {
    const { tallies, interrupted } = await countAll(found, source, request, output);
    const eventWords = runUserCode(userCode, () => trapped(() => tracedWords(found.testCase, system)));
    result = { ...common, ...findingsOf(tallies, eventWords, found.violation), interrupted };
  }
  const wanted = result.points.length === 0 ? undefined : svg;
  // Reported after the result, which is still worth printing.
  const svgError = wanted === undefined ? null : tryWrite(wanted, bisectSvg(result));
  const svgFile = wanted === undefined || svgError !== null ? null : shown(wanted);
  output.result(result, () =>
    bisectText(
      result,
      {
        look: (event) => commandLine('replay', ...words, '--at', event),
        again: commandLine(
          'bisect',
          ...words,
          ...flag('--checker', checker),
          '--runs',
          Math.min(MOST_RUNS, 4 * runs),
          '--points',
          Math.min(MOST_POINTS, 2 * request.points),
        ),
        all: commandLine('replay', ...words, '--stop-at', 'end'),
        verbose: !output.quiet,
        width: textWidth(),
        tableWidth: Math.min(WIDEST_TABLE, tableWidth()),
        svg: svgFile,
        checker: checker ?? null,
      },
      output.paint,
    ),
  );
  if (svgError !== null) {
    output.warn(
      `${printable(wanted ?? '')}: the plot can't be written (${printable(svgError)}); choose another file with --svg`,
    );
    return EXIT.failure;
  }
  return result.interrupted ? EXIT.interrupted : EXIT.passed;
}

/**
 * Runs the continuations of one point after the other, on all workers. Returns the counts so far, and whether
 * the user interrupted it.
 */
async function countAll(
  { testCase, violation }: ViolatingRun,
  source: SystemSource,
  request: BisectRequest,
  output: Output,
): Promise<{ readonly tallies: readonly Tally[]; readonly interrupted: boolean }> {
  const { runs, points } = request;
  const plan = new BisectPlan(violation.event, points);
  const size = new BatchSize();
  let hasBroken = false;
  const progress = (): ProgressState => {
    const { most, tallies } = plan;
    return { part: tallies.length / most, text: `${tallies.length} of at most ${most} points, ${runs} runs each` };
  };
  const stopping = 'stopping; press Ctrl-C again to stop immediately';
  const jobs = Math.min(request.jobs, runs);
  return withWorkers(CASES, { jobs, source, output, progress, stopping }, async (pool, isStopped) => {
    for (let event = plan.next(); event !== null; event = plan.next()) {
      const aim = { target: violation, sparesTheUnbroken: false };
      const task = { source, aim, cases: continuations(testCase, event, runs) };
      const trials = await runAll(pool, CASES, task, isStopped, size);
      if (trials === null) return { tallies: plan.tallies, interrupted: true };
      const broken = trials.find((trial) => trial.type === 'broken');
      if (broken !== undefined && !hasBroken) {
        output.warn(`some runs from event ${event} failed and are not counted: ${printable(broken.reason)}`);
        hasBroken = true;
      }
      const ran = trials.filter(({ type }) => type !== 'broken');
      plan.learn({ event, shown: ran.filter(({ type }) => type === 'shown').length, runs: ran.length });
    }
    return { tallies: plan.tallies, interrupted: false };
  });
}

/** Combines the counts with descriptions of what happened at these events. */
function findingsOf(
  tallies: readonly Tally[],
  words: EventWords,
  violation: Violation,
): Pick<BisectResult, 'violation' | 'points' | 'jump' | 'inevitableFrom'> {
  const msOf = (event: number): number => words.timeOf(event) / 1000;
  const points = tallies.map((tally): BisectPoint => {
    const { event, shown: count, runs } = tally;
    const figures = { probability: probabilityOf(tally), ...wilson(count, runs), shown: count, runs };
    return { event, virtualMs: msOf(event), ...figures, text: words.at(event) };
  });
  const rise = jumpOf(tallies);
  const inevitable = inevitableFrom(tallies);
  return {
    violation,
    points,
    jump:
      rise === null
        ? null
        : {
            event: rise.until.event,
            virtualMs: msOf(rise.until.event),
            afterEvent: rise.after.event,
            from: probabilityOf(rise.after),
            to: probabilityOf(rise.until),
            text: words.between(rise.after.event, rise.until.event),
          },
    inevitableFrom: inevitable === null ? null : { event: inevitable.event, virtualMs: msOf(inevitable.event) },
  };
}

function tracedWords(testCase: Case, system: System): EventWords {
  const trace = new Trace(system.narrate.changes(), Infinity);
  run(testCase, system, [trace.watch]);
  const { clients, operator } = testCase.plan.workload;
  return new EventWords(trace, system.narrate, operator === undefined ? undefined : clients + 1);
}

/** Checks the options for the plot before anything is run. */
function checkSvg({ svg, force }: BisectRequest): void {
  if (svg === undefined && force) throw usageError('--force needs --svg FILE');
  if (svg === undefined || force || !existsSync(svg)) return;
  throw usageError(`--svg ${printable(svg)}: already exists; give another file, or --force to overwrite it`);
}
