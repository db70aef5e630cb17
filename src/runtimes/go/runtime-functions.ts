/**
 * The functions that Go's runtime imports: the clock, timers, random bytes, error output, and the end of the program.
 */
import { callDirectly, type DirectHost } from './direct-host.ts';
import { fillRandomly } from './global.ts';
import type { GoMemory } from './go-memory.ts';
import { DIRECT_CALL } from './patches/direct-calls.ts';
import type { Timers } from './timers.ts';
import type { ImportedFunction } from './value-functions.ts';

const NS_PER_S = 1_000_000_000n;

export interface RuntimeHost extends DirectHost {
  readonly timers: Timers;
  exitCode: number | null;
}

export function runtimeFunctions(memory: GoMemory, host: RuntimeHost): Readonly<Record<string, ImportedFunction>> {
  const { machine, timers } = host;
  return {
    wasmExit: (sp) => {
      host.exitCode = memory.i32(sp + 8);
    },
    wasmWrite: (sp) => {
      const operation = memory.u32(DIRECT_CALL.operation);
      memory.setI32(DIRECT_CALL.operation, 0);
      if (operation === 0) machine.print(memory.u32(sp + 8) === 1 ? 1 : 2, memory.slice(sp + 16).slice());
      else memory.setI32(DIRECT_CALL.outcome, callDirectly(host, memory, operation, sp));
    },
    resetMemoryDataView: () => memory.renew(),
    // Go's runtime does not start at the time 0.
    nanotime1: (sp) => memory.setI64(sp + 8, Math.max(1, machine.monotonicNs())),
    walltime: (sp) => {
      const now = machine.wallNs();
      memory.setI64(sp + 8, Number(now / NS_PER_S));
      memory.setI32(sp + 16, Number(now % NS_PER_S));
    },
    scheduleTimeoutEvent: (sp) => memory.setI32(sp + 16, timers.set(machine.monotonicNs(), memory.u32(sp + 8))),
    clearTimeoutEvent: (sp) => timers.clear(memory.i32(sp + 8)),
    getRandomData: (sp) => fillRandomly(machine, memory.slice(sp + 8)),
  };
}
