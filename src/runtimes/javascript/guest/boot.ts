/**
 * The runtime of a program inside its context. The outside evaluates this file, and calls the function that it leaves
 * behind.
 */
import { installDate } from './globals/date.ts';
import { hooks, runCallback, state, turn } from './event-loop/event-loop.ts';
import { awaitMain, watch } from './event-loop/failures.ts';
import { addGlobals } from './globals/globals.ts';
import { connect, type Guest, type Host } from './host.ts';
import { startNode } from './library-node.ts';
import { moduleNamed, requireModule } from './modules/modules.ts';
import { process, setUpProcess } from './process/process.ts';
import { installStackTraces } from './process/stack-traces.ts';
import { receive } from './process/standard-input.ts';
import { nextDueUs, runDueTimers } from './event-loop/timers.ts';

export function boot(host: Host, usesStreams: boolean): Guest {
  connect(host);
  installStackTraces();
  installDate();
  Math.random = () => host.random() / 2 ** 32;
  setUpProcess(usesStreams);
  watch(process);
  addGlobals();
  const module = { exports: {} };
  return {
    run(program, isModule, isLibrary) {
      if (isLibrary) state.pending++;
      const run = (): void => {
        awaitMain(program(moduleNamed, requireModule, module, module.exports));
      };
      turn(() => {
        runCallback(
          isModule
            ? () => {
                Promise.resolve().then(run).catch(hooks.onError);
              }
            : run,
        );
      });
    },
    read: (input) => {
      turn(() => {
        runCallback(() => {
          receive(input);
        });
      });
    },
    wake: () => {
      turn(runDueTimers);
    },
    startNode: (nodeHost) => startNode(module.exports, nodeHost),
    get wakeAtUs() {
      return state.exitCode === null ? nextDueUs() : Infinity;
    },
    get exitCode() {
      return state.exitCode;
    },
  };
}
