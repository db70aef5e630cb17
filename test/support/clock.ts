// A clock for tests of time limits that does not depend on the speed of the machine.

import { onTestFinished, vi } from 'vitest';

/** Until this test ends, `performance.now()` advances by `stepMs` with each call, and not in between. */
export function useSteppingClock(stepMs: number): void {
  let nowMs = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += stepMs));
  onTestFinished(() => {
    clock.mockRestore();
  });
}
