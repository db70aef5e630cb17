/**
 * The progress bar. It is shown on standard error, and only if that is a terminal.
 */
import cliProgress from 'cli-progress';
import type { Output } from './output.ts';

const REDRAW_MS = 200;

/** The content of the progress bar. `part` is the completed fraction, from 0 to 1. */
export interface ProgressState {
  readonly part: number;
  readonly text: string;
}

/** Shows the bar until the returned function is called. Other messages of `output` appear above it. */
export function showProgress(output: Output, state: () => ProgressState): () => void {
  if (!output.hasProgress) return () => undefined;
  const bar = new cliProgress.SingleBar(
    {
      format: '{bar} {percentage}% | {text}',
      stream: process.stderr,
      hideCursor: true,
      clearOnComplete: true,
      stopOnComplete: false,
      barsize: 24,
      gracefulExit: false,
      linewrap: false,
      emptyOnZero: true,
    },
    cliProgress.Presets.shades_classic,
  );
  const draw = (): void => {
    bar.start(1000, thousandths(state().part), { text: state().text });
  };
  const redraw = (): void => {
    bar.update(thousandths(state().part), { text: state().text });
  };
  const remove = (): void => {
    bar.stop();
  };
  output.writeAside = (write) => {
    remove();
    write();
    draw();
  };
  draw();
  // Restores the cursor, however the program ends.
  process.once('exit', remove);
  const timer = setInterval(redraw, REDRAW_MS);
  return () => {
    output.writeAside = null;
    clearInterval(timer);
    process.off('exit', remove);
    remove();
  };
}

function thousandths(part: number): number {
  return Math.floor(Math.min(1, part) * 1000);
}

/** Formats a duration: `42 s`, `3 min 20 s` or `1 h 5 min`. */
export function spanText(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}
