/** Checks and writes the output files of an experiment. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { printable } from '../../base/printable.ts';
import { usageError } from '../../io/exit.ts';
import { tryWrite } from '../../io/whole-file.ts';
import type { Presentation } from '../../report/experiments/presentation.ts';
import { csvText, experimentPage } from '../../report/experiments/render.ts';
import type { ExperimentRequest } from './experiment-request.ts';

export interface Written {
  /** The written files in order. */
  readonly files: readonly string[];
  /** The first error, after which no more files were written. Null if there was none. */
  readonly error: string | null;
}

/** Checks the options for output files before anything is run. */
export function checkFiles(name: string, { csv, out, force }: ExperimentRequest): void {
  if (csv === undefined && out === undefined) {
    if (force) throw usageError('--force needs --out DIR or --csv FILE');
    return;
  }
  if (out !== undefined && existsSync(out) && !statSync(out).isDirectory()) {
    throw usageError(`--out ${printable(out)} is not a folder; choose another name`);
  }
  if (force) return;
  const otherwise = 'already exists; choose another name, or add --force to overwrite it';
  if (csv !== undefined && existsSync(csv)) throw usageError(`--csv ${printable(csv)} ${otherwise}`);
  const there = out === undefined ? undefined : filesOf(name, out)[0];
  if (there !== undefined) throw usageError(`--out ${printable(out ?? '')}: ${printable(there)} ${otherwise}`);
}

/** Returns the existing output files of this experiment in a folder. */
function filesOf(name: string, folder: string): readonly string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter(
      (file) =>
        ['json', 'html', 'csv'].some((type) => file === `${name}.${type}`) ||
        (file.startsWith(`${name}-`) && file.endsWith('.svg')),
    )
    .sort();
}

/** Returns an error instead of throwing it, because the results are still worth printing. */
export function writeFiles(
  presented: Presentation,
  document: object,
  command: string,
  seconds: number,
  { csv, out }: ExperimentRequest,
): Written {
  const { name, charts, data } = presented;
  const wanted: (readonly [file: string, text: string])[] = csv === undefined ? [] : [[csv, csvText(data)]];
  if (out !== undefined) {
    wanted.push(
      [join(out, `${name}.html`), experimentPage(presented, command, seconds)],
      ...charts.map((chart) => [join(out, `${name}-${chart.name}.svg`), chart.svg] as const),
      [join(out, `${name}.csv`), csvText(data)],
      [join(out, `${name}.json`), `${JSON.stringify(document, null, 2)}\n`],
    );
  }
  const files: string[] = [];
  for (const [file, text] of wanted) {
    const problem = tryWrite(file, text);
    if (problem !== null) return { files, error: `${printable(file)} can't be written: ${printable(problem)}` };
    files.push(file);
  }
  return { files, error: null };
}
