/** Waits for the disk without stopping the process. */
import { addTick, runCallback, state, turn } from '../event-loop/event-loop.ts';
import { bound } from '../event-loop/frames.ts';
import { host } from '../host.ts';

export function whenSynchronized(done: () => void): void {
  state.pending++;
  const callback = bound(done);
  let isReturned = false;
  host.sync(() => {
    const proceed = (): void => {
      state.pending--;
      callback();
    };
    if (isReturned) {
      turn(() => {
        runCallback(proceed);
      });
    } else addTick(proceed);
  });
  isReturned = true;
}

export function synchronize(): Promise<void> {
  return new Promise((resolve) => {
    whenSynchronized(resolve);
  });
}
