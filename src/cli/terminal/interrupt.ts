/**
 * Handles Ctrl-C. The first signal asks for a clean end, and the second one ends the process at once.
 */
import { EXIT } from '../../io/exit.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Calls `onFirst` for the first signal. Returns a function that restores the default behaviour. */
export function handleInterrupt(onFirst: () => void): () => void {
  let isRequested = false;
  const listener = (): void => {
    if (isRequested) process.exit(EXIT.interrupted);
    isRequested = true;
    onFirst();
  };
  for (const signal of SIGNALS) process.on(signal, listener);
  return () => {
    for (const signal of SIGNALS) process.off(signal, listener);
  };
}
