/**
 * The limit of time for code of a system that never returns. A run has no clock, so the command line sets the limit.
 * Without it, such a run never ends.
 */

/** Code of the system did not return. Only an endless loop takes that long. */
export class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop';
}

/** Runs a part of a run. Throws an `EndlessLoop` if it does not return. */
type Limited = (part: () => void) => void;

let limited: Limited = (part) => {
  part();
};

export function setTimeLimit(run: Limited): void {
  limited = run;
}

export function withinTimeLimit(part: () => void): void {
  limited(part);
}
