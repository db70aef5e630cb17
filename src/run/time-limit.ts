/**
 * The error for code of a system that never returns. A run has no clock, so the system brings its own limit
 * (`System.limitTime`). Without one, such a run never ends.
 */

/** Code of the system did not return. Only an endless loop takes that long. */
export class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop';
}
