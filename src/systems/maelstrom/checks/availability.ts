/** Counts how many requests of clients succeed, for `--availability`. */
import type { Finding } from '../../../facts/violation-collector.ts';

export class Availability {
  private readonly wanted: number;
  private requests = 0;
  private successes = 0;
  /** The event in which the first request without success ended. */
  private firstFailure: number | null = null;

  constructor(wanted: number) {
    this.wanted = wanted;
  }

  ended(isSuccess: boolean, event: number): void {
    this.requests++;
    if (isSuccess) this.successes++;
    else this.firstFailure ??= event;
  }

  finding(): Finding | null {
    const { requests, successes, wanted, firstFailure } = this;
    if (requests === 0 || successes >= wanted * requests) return null;
    const share = `${((100 * successes) / requests).toFixed(1)} %`;
    return {
      clause: 'unavailable',
      involves: firstFailure === null ? [] : [firstFailure],
      message: `Only ${successes} of ${requests} requests succeeded (${share}), but ${100 * wanted} % must.`,
    };
  }
}
