/**
 * Handles errors when writing to standard output and standard error. It imports almost nothing, because it
 * must run before everything else.
 */
import { EXIT } from '../../io/exit.ts';

/** Ignores a closed pipe, as in `| head`. Other errors, such as a full disk, end the process. */
export function guardStreams(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') return;
    process.stderr.write(`whitewater: the result can't be written to standard output (${error.message})\n`);
    process.exit(EXIT.failure);
  });
  process.stderr.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') process.exit(EXIT.failure);
  });
}
