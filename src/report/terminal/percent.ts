/** Formats probabilities. */

/**
 * Formats a probability as `71 %`. Values close to 0 or 1 become `<1 %` and `>99 %`, so that only exact
 * values are shown as 0 % and 100 %.
 */
export function percent(probability: number): string {
  if (probability > 0 && probability < 0.005) return '<1 %';
  if (probability < 1 && probability > 0.995) return '>99 %';
  return `${Math.round(probability * 100)} %`;
}

/** Formats an interval as `91–99 %`. */
export function percentRange(low: number, high: number): string {
  return `${Math.floor(low * 100)}–${Math.ceil(high * 100)} %`;
}
