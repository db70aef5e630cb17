/**
 * Observes one run for the figures of a campaign: which faults occurred, and how many operations were
 * answered.
 */
import type { Observer } from '../../kernel/observer.ts';

/** Measures of a run that its outcome does not contain. */
export interface RunMeasures {
  /** How often each type of fault or other incident occurred. Types that did not occur are omitted. */
  readonly struck: readonly (readonly [fault: string, times: number])[];
  /** The number of client operations that ended with an answer. */
  readonly answered: number;
}

export class Measured {
  private readonly struck = new Map<string, number>();
  private answered = 0;

  /** The `Watcher` for the run. */
  readonly watch = (): Observer => ({
    fault: ({ type }) => {
      this.strike(type);
    },
    undelivered: (_from, _to, _message, reason) => {
      if (reason === 'lost') this.strike('lost message');
    },
    duplicated: () => {
      this.strike('duplicated message');
    },
    crashed: (_node, { torn }) => {
      if (torn) this.strike('torn write');
    },
    returned: (client, _operation, { type }) => {
      // Client 0 sends the probes of the calm phase.
      if (client > 0 && type === 'ok') this.answered++;
    },
  });

  /** Returns the measures after the end of the run. */
  result(): RunMeasures {
    return { struck: [...this.struck], answered: this.answered };
  }

  private strike(fault: string): void {
    this.struck.set(fault, (this.struck.get(fault) ?? 0) + 1);
  }
}
