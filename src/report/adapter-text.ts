/** Prints the results of `check-adapter`. */
import { printable } from '../base/printable.ts';
import type { AdapterCheck } from '../debug/adapter/adapter-checks.ts';
import type { Paint } from './terminal/paint.ts';
import { indented } from './terminal/wrap.ts';

/** The result of one check. `replay` returns the command that shows a seed of a profile. */
export function adapterCheckText(
  { name, problem, advice, seen }: AdapterCheck,
  replay: (seen: NonNullable<AdapterCheck['seen']>) => string,
  width: number,
  paint: Paint,
): string {
  if (problem === null) return `${paint.good('ok    ')} ${name}`;
  return [
    `${paint.bad('WRONG ')} ${name}`,
    ...indented(printable(problem), width),
    ...indented(advice, width).map((line) => paint.dim(line)),
    ...(seen === undefined ? [] : [`    ${paint.command(replay(seen))}`]),
  ].join('\n');
}

export function adapterSummary(checks: readonly AdapterCheck[], paint: Paint): string {
  const wrong = checks.filter(({ problem }) => problem !== null).length;
  if (wrong === 0) return `\n${paint.good('The adapter passed all checks.')}`;
  return `\n${paint.bad(`${wrong} of ${checks.length} checks failed.`)}`;
}
