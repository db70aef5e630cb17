/**
 * The clocks of one node. The monotonic clock drifts but never jumps. The wall clock is the monotonic clock
 * plus all jumps.
 */
import type { Micros } from '../protocol.ts';

export class NodeClock {
  private ppm: number;
  /** The true time since which this rate applies, and what the clock showed then. */
  private sinceUs: Micros = 0;
  private shownUs: Micros = 0;
  private jumpedUs: Micros = 0;

  constructor(ppm: number) {
    this.ppm = ppm;
  }

  /** What the monotonic clock shows at a true time. */
  monotonic(trueUs: Micros): Micros {
    if (this.ppm === 0 && this.sinceUs === 0) return trueUs;
    const elapsed = trueUs - this.sinceUs;
    return unboxed(this.shownUs + elapsed + Math.floor((elapsed * this.ppm) / 1_000_000));
  }

  /** What the wall clock shows while the monotonic clock shows this time. */
  wall(monotonicUs: Micros): Micros {
    return monotonicUs + this.jumpedUs;
  }

  /**
   * The true time in which this clock counts at least `spanUs`, so that no timer fires early by the node's
   * own clock.
   */
  trueSpan(spanUs: Micros): Micros {
    if (this.ppm === 0) return spanUs;
    return Math.ceil((spanUs * 1_000_000) / (1_000_000 + this.ppm));
  }

  setDrift(ppm: number, trueUs: Micros): void {
    this.shownUs = this.monotonic(trueUs);
    this.sinceUs = trueUs;
    this.ppm = ppm;
  }

  jump(byUs: number): void {
    this.jumpedUs += byUs;
  }
}

/**
 * Returns the same integer, in the form that V8 stores directly in a field. Some results of arithmetic are
 * floating-point numbers for V8 although they are whole. Once a field has held one, each object needs a separate
 * allocation for this field.
 */
function unboxed(integer: number): number {
  return Math.trunc(integer);
}
