/**
 * The two timers of a node that runs a program: one wakes the process, and one writes its changed files to the disk.
 */
import type { Micros } from '../../../protocol.ts';
import type { MaelstromEffect } from '../vocabulary.ts';

/** The operating system writes changes to the disk after this time, even if the program never asks for it. */
const WRITE_BACK_US = 5_000_000;

export class NodeTimers {
  private wakeAtUs: Micros = Infinity;
  private isWriteBackSet = false;

  fired(timer: string): void {
    if (timer === 'wake') this.wakeAtUs = Infinity;
    else this.isWriteBackSet = false;
  }

  /** Returns the effect that wakes the process at this time, or null if the timer is already right. */
  wakeAt(wakeAtUs: Micros, nowUs: Micros): MaelstromEffect | null {
    if (wakeAtUs === this.wakeAtUs) return null;
    this.wakeAtUs = wakeAtUs;
    if (wakeAtUs === Infinity) return { type: 'cancelTimer', timer: 'wake' };
    const delayUs = Math.max(0, Math.ceil(wakeAtUs - nowUs));
    return { type: 'setTimer', timer: 'wake', minUs: delayUs, maxUs: delayUs };
  }

  /** Returns the effect that starts the timer for changed files, or null if it is running. */
  writeBack(): MaelstromEffect | null {
    if (this.isWriteBackSet) return null;
    this.isWriteBackSet = true;
    return { type: 'setTimer', timer: 'write-back', minUs: WRITE_BACK_US, maxUs: WRITE_BACK_US };
  }
}
