/**
 * Runs one node without any others: all messages that it sends are lost, and every write is durable at once. It has the
 * clock and the timers that it needs.
 */
import type { BootContext, Effect, Micros, NodeEvent, Protocol } from '../../protocol.ts';

export class LonelyNode {
  nowUs: Micros = 0;
  /** The node's own state. */
  readonly state: unknown;
  /** The types of all messages that it has sent. */
  readonly sent = new Set<string>();
  private readonly protocol: Protocol;
  private readonly timers = new Map<string, Micros>();

  /** Throws if the node does not start. */
  constructor(protocol: Protocol, context: Omit<BootContext, 'nowUs' | 'wallUs'>) {
    this.protocol = protocol;
    const booted = protocol.boot({ ...context, nowUs: 0, wallUs: 0 });
    if (!booted.ok) throw new Error(booted.reason);
    this.state = booted.state;
    this.carryOut(booted.effects);
  }

  /** Runs until `isOver`, or up to a time. Returns whether it is over. */
  run(untilUs: Micros, isOver: () => boolean = () => false): boolean {
    while (!isOver()) {
      const [next] = [...this.timers].sort(([, one], [, other]) => one - other);
      if (next === undefined || next[1] > untilUs) return false;
      const [timer, dueUs] = next;
      this.timers.delete(timer);
      this.nowUs = dueUs;
      this.step({ type: 'timer', nowUs: dueUs, wallUs: dueUs, timer });
    }
    return true;
  }

  stop(): void {
    this.protocol.release?.(this.state);
  }

  private step(event: NodeEvent): void {
    this.carryOut(this.protocol.step(this.state, event));
  }

  private carryOut(effects: readonly Effect[]): void {
    const { nowUs } = this;
    for (const effect of effects) {
      if (effect.type === 'send') this.sent.add(effect.message.type);
      else if (effect.type === 'persist') this.carryOut(effect.then);
      else if (effect.type === 'resume') this.step({ type: 'resumed', nowUs, wallUs: nowUs, signal: effect.signal });
      else if (effect.type === 'setTimer') this.timers.set(effect.timer, nowUs + effect.maxUs);
      else if (effect.type === 'cancelTimer') this.timers.delete(effect.timer);
    }
  }
}
