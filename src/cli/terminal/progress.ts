/**
 * The progress bar. It is shown on standard error, and only if that is a terminal.
 */
import type { ProgressState } from '../../io/progress.ts';
import type { Output } from './output.ts';
import cliProgress from 'cli-progress';

const REDRAW_MS = 200;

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
