/** The ticks of a node with leases. A lease can end while its leader is paused, so the library must not miss a tick. */
import type { Micros } from '../../../protocol.ts';

export class Ticks {
  private readonly tickUs: Micros;
  /** The library has received the ticks up to this time. */
  private untilUs: Micros;

  constructor(tickUs: Micros, nowUs: Micros) {
    this.tickUs = tickUs;
    this.untilUs = nowUs;
  }

  /** Calls `tick` for each one that the node has missed. */
  makeUp(nowUs: Micros, tick: () => void): void {
    while (nowUs - this.untilUs > this.tickUs) {
      this.untilUs += this.tickUs;
      tick();
    }
  }

  /** The timer has fired. Returns false if the library has had this tick already. */
  isDue(nowUs: Micros): boolean {
    if (nowUs - this.untilUs < this.tickUs / 2) return false;
    this.untilUs = nowUs;
    return true;
  }
}
