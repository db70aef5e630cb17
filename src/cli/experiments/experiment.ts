/**
 * `experiment`: runs the trials of an experiment on all worker threads, prints the result, and writes the
 * requested files.
 */
import { printable } from '../../base/printable.ts';
import { runAll } from '../../campaign/workers/run-all.ts';
import { type TrialEnd, TRIALS } from '../../campaign/workers/trials.ts';
import type { Sample, Trial } from '../../experiments/trial.ts';
import { EXIT, type ExitCode, failure, usageError } from '../../io/exit.ts';
import { flag, shown } from '../../io/invocation.ts';
import { type ProgressState, spanText } from '../../io/progress.ts';
import { type CatalogEntry, type ExperimentAsked, EXPERIMENTS } from '../../report/experiments/catalog.ts';
import { experimentText } from '../../report/experiments/render.ts';
import { fittedTable } from '../../report/terminal/fitted-table.ts';
import { counted, grouped } from '../../report/terminal/table.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import { withWorkers } from '../terminal/in-parallel.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { checkFiles, writeFiles } from './experiment-files.ts';
import type { ExperimentRequest } from './experiment-request.ts';

export async function experiment(request: ExperimentRequest, output: Output): Promise<ExitCode> {
  if (request.name === undefined) return list(request, output);
  const entry = entryOf(request.name);
  const asked = askedOf(entry, request);
  checkFiles(entry.name, request);
  const startMs = performance.now();
  const planned = entry.plan(asked);
  const { trials } = planned;
  const { ends, done } = await carryOut(trials, request, output);
  const wallSeconds = Math.round(performance.now() - startMs) / 1000;
  if (ends === null) {
    const trialsPlanned = trials.length;
    const count = { experiment: entry.name, interrupted: true, trials: done, trialsPlanned, wallSeconds };
    output.result(
      count,
      () =>
        `INTERRUPTED  ${entry.name}: ` +
        `only ${grouped(done)} of ${counted(trials.length, 'trial')} finished, so there is no result.`,
    );
    return EXIT.interrupted;
  }
  const { result, presentation } = planned.conclude(samplesOf(ends));
  const document = { ...result, interrupted: false, wallSeconds };
  const command = commandOf(entry, request);
  const written = writeFiles(presentation, document, command, wallSeconds, request);
  output.result(document, () =>
    [
      experimentText(presentation, { sentences: textWidth(), tables: tablesWidth() }, output.paint),
      ...written.files.map((file) => `written: ${printable(shown(file))}`),
      output.paint.dim(`${counted(trials.length, 'trial')} in ${wallSeconds.toFixed(1)} s; to repeat it: ${command}`),
    ].join('\n'),
  );
  if (written.error === null) return EXIT.passed;
  output.warn(written.error);
  return EXIT.failure;
}

/** Returns the width of the terminal. For a file or a pipe, it returns the width of sentences. */
function tablesWidth(): number {
  const { isTTY, columns } = process.stdout;
  return isTTY && columns > 0 ? columns : textWidth();
}

function list({ csv, out, force }: ExperimentRequest, output: Output): ExitCode {
  if (csv !== undefined || out !== undefined || force) {
    throw usageError(
      `--csv, --out and --force need the name of an experiment: ${EXPERIMENTS.map(({ name }) => name).join(', ')}`,
    );
  }
  const entries = EXPERIMENTS.map(({ name, tells, usualSeeds: seeds, seedsAre }) => ({ name, tells, seeds, seedsAre }));
  output.result(entries, () =>
    [
      fittedTable(
        [{ head: 'experiment' }, { head: 'what it measures' }],
        entries.map(({ name, tells }) => [name, tells]),
        tablesWidth(),
      ),
      '',
      `Run one with: ${output.paint.command(commandLine('experiment', entries[0]?.name))}`,
    ].join('\n'),
  );
  return EXIT.passed;
}

function entryOf(name: string): CatalogEntry {
  const entry = EXPERIMENTS.find((known) => known.name === name);
  if (entry !== undefined) return entry;
  throw usageError(
    `there is no experiment ${printable(name)}; ${suggestion(
      name,
      EXPERIMENTS.map((known) => known.name),
    )}`,
  );
}

function askedOf({ name }: CatalogEntry, { seeds, from, timing }: ExperimentRequest): ExperimentAsked {
  const given = Object.entries(timing).find(([, value]) => value !== undefined);
  if (name !== 'timing' && given !== undefined) {
    throw usageError(`--${given[0]} is an option of experiment timing, not of ${name}`);
  }
  // The default round-trip times are typical within a building, within a country and across a continent.
  const { election = [150, 300], rtt = [1, 10, 50], mtbf = 30 * 86_400, nodes = 5, disk = 2, loss = 0 } = timing;
  const [electionMinMs, electionMaxMs] = election;
  // Half of the shortest timeout, as in the paper.
  const { heartbeat = electionMinMs / 2 } = timing;
  if (heartbeat >= electionMinMs) {
    throw usageError(
      `--heartbeat ${heartbeat} must be less than the shortest election timeout, ` +
        `${electionMinMs} ms (--election MIN-MAX); otherwise followers time out between heartbeats`,
    );
  }
  return {
    seeds,
    from,
    timing: {
      heartbeatMs: heartbeat,
      electionMinMs,
      electionMaxMs,
      rttsMs: rtt,
      mtbfSeconds: mtbf,
      nodes,
      diskMs: disk,
      lossPercent: loss,
    },
  };
}

/** Runs all trials. `ends` is null if the user interrupted them. */
async function carryOut(
  trials: readonly Trial[],
  { jobs }: ExperimentRequest,
  output: Output,
): Promise<{ readonly ends: readonly TrialEnd[] | null; readonly done: number }> {
  const done = new Map<number, TrialEnd>();
  const startMs = performance.now();
  const progress = (): ProgressState => {
    const part = done.size / trials.length;
    const seconds = (performance.now() - startMs) / 1000;
    const left = part > 0.02 ? `, about ${spanText((seconds * (1 - part)) / part)} left` : '';
    return { part, text: `${grouped(done.size)} of ${counted(trials.length, 'trial')}${left}` };
  };
  const stopping = 'stopping after the current trials; press Ctrl-C again to stop at once';
  const ends = await withWorkers(TRIALS, { jobs, source: null, output, progress, stopping }, async (pool, isStopped) =>
    runAll(pool, TRIALS, { trials }, isStopped, undefined, done),
  );
  return { ends, done: done.size };
}

/** Throws if a trial failed. Only a bug in this program causes this, and the figures would be wrong. */
function samplesOf(ends: readonly TrialEnd[]): readonly Sample[] {
  return ends.map((end, i) => {
    if (end.type === 'ran') return end.sample;
    throw failure(`trial ${i + 1} failed: ${printable(end.reason)}`);
  });
}

/** The command that repeats the experiment. */
function commandOf({ name }: CatalogEntry, { seeds, from, timing }: ExperimentRequest): string {
  const { heartbeat, election, rtt, mtbf, nodes, disk, loss } = timing;
  return commandLine(
    'experiment',
    name,
    ...flag('--heartbeat', heartbeat),
    ...flag('--election', election?.join('-')),
    ...flag('--rtt', rtt?.join(',')),
    ...flag('--mtbf', mtbf),
    ...flag('--nodes', nodes),
    ...flag('--disk', disk),
    ...flag('--loss', loss),
    ...flag('--seeds', seeds),
    ...flag('--from', from === 0 ? undefined : from),
  );
}
