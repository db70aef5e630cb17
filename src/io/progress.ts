/** Describes how far long work has come. */

export interface ProgressState {
  /** The completed fraction, from 0 to 1. */
  readonly part: number;
  /** One line for people. */
  readonly text: string;
}

/** Formats a duration: `42 s`, `3 min 20 s` or `1 h 5 min`. */
export function spanText(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}
