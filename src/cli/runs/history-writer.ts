/** `replay --history FILE`: writes the requests and answers of all clients in Whitewater's own format. */
import { realpathSync } from 'node:fs';
import { assert, present } from '../../base/assert.ts';
import { printable } from '../../base/printable.ts';
import { historyLines } from '../../history/formats/json-writer.ts';
import { inLanes } from '../../history/formats/lanes.ts';
import { failure, usageError } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { tryWrite } from '../../io/whole-file.ts';
import type { Moment } from '../../kernel/observer.ts';
import type { WrittenHistory } from '../../run/replay-result.ts';
import type { ClientsWatch, System } from '../../system-interface/system.ts';

/** Checks the options before the run. `caseFile` is the file of the case, if there is one. */
export function checkHistoryFile(file: string, caseFile: string | undefined, system: System): void {
  if (system.watchClients === undefined) {
    throw usageError(`--history: the system ${system.name} does not record client histories`);
  }
  if (caseFile !== undefined && pathOf(file) === pathOf(caseFile)) {
    throw usageError(`--history ${printable(file)}: this is the file of the case; choose another one`);
  }
}

/** Returns a watcher for the run, and a function that writes the file after it. */
export function historyWriter(file: string, system: System) {
  let clients: ClientsWatch | undefined;
  return {
    watch: (moment: Moment) => {
      clients = system.watchClients?.(moment);
      assert(clients !== undefined, 'the system records no history', system.name);
      return clients.observer;
    },
    write: (): WrittenHistory => {
      const { history, staleReads } = inLanes(present(clients, 'a history is written after the run').view());
      const problem = tryWrite(file, historyLines(history, 'kv'));
      if (problem !== null) {
        throw failure(
          `${printable(file)}: cannot write the history (${printable(problem)}); choose another file with --history`,
        );
      }
      return { file: shown(file), operations: history.operations.length, staleReads };
    },
  };
}

/** Returns null if the file does not exist. */
function pathOf(file: string): string | null {
  try {
    return realpathSync(file);
  } catch {
    return null;
  }
}
