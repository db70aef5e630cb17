/** `worker`: runs seeds from a queue until the user stops it, and prints how many it has run. */
import { FAREWELL_MS } from '../../campaign/queue/redis.ts';
import { type WorkerRequest, workUntil } from '../../campaign/queue/worker.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { counted } from '../../report/terminal/table.ts';
import { handleInterrupt } from '../terminal/interrupt.ts';
import type { Output } from '../terminal/output.ts';

export async function work(request: Omit<WorkerRequest, 'onStuck'>, output: Output): Promise<ExitCode> {
  const stop = new AbortController();
  // Created first, because the first process of a container ignores signals without a listener.
  const ignoreInterrupt = handleInterrupt(() => {
    output.note('stopping after the current batches; press Ctrl-C again to stop at once');
    stop.abort();
  });
  const onStuck = (): void => {
    setTimeout(() => process.exit(), FAREWELL_MS).unref();
  };
  try {
    const result = await workUntil(stop, { ...request, onStuck }, output);
    const refused = result.refused === 0 ? '' : `, ${counted(result.refused, 'job')} refused`;
    output.result(result, () => `${counted(result.seeds, 'seed')} run${refused}`);
    return EXIT.passed;
  } finally {
    ignoreInterrupt();
  }
}
