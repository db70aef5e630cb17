/** Collects the situations that one run reaches, if the system distinguishes situations. */
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { CoverageWatch, Inspection, System } from '../../system-interface/system.ts';

export class Covered {
  private readonly system: System;
  private begun: CoverageWatch | undefined;

  constructor(system: System) {
    this.system = system;
  }

  /**
   * The `Watcher` for the run. As a field, it would keep the whole run in memory after its end
   * (`docs/internals/fast-code.md`).
   */
  get watch(): (moment: Moment, inspection: Inspection) => Observer {
    return (moment, inspection) => {
      this.begun = this.system.cover?.(moment, inspection);
      return this.begun?.observer ?? {};
    };
  }

  /**
   * Returns the situations as a member of the run's result, or an empty object if the system does not
   * distinguish situations.
   */
  result(): { readonly states?: readonly number[] } {
    return this.begun === undefined ? {} : { states: this.begun.states() };
  }
}
