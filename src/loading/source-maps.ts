/** Makes stack traces name the user's files instead of the compiled ones. A thread has only one such setting. */

/** The number of scopes that need source maps, and the setting before the first of them. */
const demand = { scopes: 0, before: false };

/** Enables source maps until `ended` is aborted. Without `ended`, they stay enabled. */
export function enableSourceMaps(ended: AbortSignal | undefined): void {
  if (demand.scopes++ === 0) demand.before = process.sourceMapsEnabled;
  process.setSourceMapsEnabled(true);
  ended?.addEventListener('abort', () => {
    if (--demand.scopes === 0) process.setSourceMapsEnabled(demand.before);
  });
}
