/**
 * What clients do after everything was healed, one stage after the other:
 * 1. Nobody sends anything. A new request could wake up what is stuck, and so hide it from the checkers.
 * 2. Clients finish their operations, and the test requests of the system must succeed.
 * 3. The operator sends its last requests.
 * 4. When all observers say that the system has recovered, clients read from each node.
 * Then the run is over.
 */
import type { Micros } from '../protocol.ts';
import { PROBE } from './clients.ts';
import { KIND } from './occurrence.ts';
import type { World } from './world.ts';

/** Clients rest at most for this part of the time that the system has to recover. */
const LONGEST_REST = 1 / 4;

export class Recovery {
  private readonly world: World;
  /** The event in which everything was healed. */
  private readonly healedAt: number;
  private readonly restUntilUs: Micros;
  private stage: 'rest' | 'tests' | 'closing' | 'reads' = 'rest';

  constructor(world: World) {
    this.world = world;
    this.healedAt = world.event;
    this.restUntilUs = world.nowUs + world.calmUs * LONGEST_REST;
    world.clients.rest();
  }

  /** Starts the next stage if the current one is complete. Returns whether the run is over. */
  advance(): boolean {
    const { clients, hooks, nowUs } = this.world;
    switch (this.stage) {
      case 'rest':
        if (nowUs < this.restUntilUs && !(hooks.mayProbe?.() ?? true)) return false;
        this.begin('tests');
        clients.resume();
        return this.advance();
      case 'tests':
        if (!clients.probesSucceeded || clients.areBusy) return false;
        this.begin('closing');
        clients.close();
        return this.advance();
      case 'closing':
        if (clients.areBusy || !(hooks.settled?.() ?? true)) return false;
        this.begin('reads');
        clients.readFrom(this.world.readable());
        return this.advance();
      case 'reads':
        return !clients.areBusy;
    }
  }

  /** The heal caused this stage, whatever happened last. */
  private begin(stage: Recovery['stage']): void {
    this.stage = stage;
    this.world.begin(this.healedAt, KIND.client, PROBE);
  }
}
