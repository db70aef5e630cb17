/**
 * Prints a status line at a regular interval, for logs and other outputs without a progress bar.
 */
import type { Output } from './output.ts';

/**
 * `seconds` is the interval; undefined: never. On a terminal, the progress bar replaces these lines. Returns
 * a function that ends them.
 */
export function startHeartbeat(seconds: number | undefined, output: Output, text: () => string): () => void {
  if (seconds === undefined || output.hasProgress) return () => undefined;
  const timer = setInterval(() => {
    output.note(`${new Date().toISOString().slice(0, 19)}Z ${text()}`);
  }, 1000 * seconds);
  return () => {
    clearInterval(timer);
  };
}
