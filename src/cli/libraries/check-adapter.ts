/** `check-adapter`: tests the adapter of a Raft library for common mistakes. */
import { setImmediate } from 'node:timers/promises';
import { printable } from '../../base/printable.ts';
import { type AdapterCheck, checkAdapter as allChecks } from '../../debug/adapter/adapter-checks.ts';
import { EXIT, type ExitCode, usageError } from '../../io/exit.ts';
import { trapped } from '../../io/trap.ts';
import { loadSystem, systemSource } from '../../loading/systems.ts';
import { runUserCode, WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { adapterCheckText, adapterSummary } from '../../report/adapter-text.ts';
import { MESSAGE_TYPE_NAMES } from '../../runtimes/binary-interface/codes.ts';
import type { System } from '../../system-interface/system.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

export async function checkAdapter(
  given: string | undefined,
  seeds: number | undefined,
  output: Output,
): Promise<ExitCode> {
  if (given === undefined) throw usageError('check-adapter needs --system LIBRARY');
  const system = await loadSystem(systemSource(given), WHOLE_PROCESS);
  if (!isLibrary(system)) {
    throw usageError(
      `--system ${given}: ${printable(system.name)} has no adapter to check: ` +
        `check-adapter is for Raft libraries that are connected with \`raftLibrary\` (docs/guides/libraries.md)`,
    );
  }
  const replay = ({ seed, profile }: NonNullable<AdapterCheck['seen']>): string =>
    commandLine('replay', '--seed', seed, '--profile', profile, '--system', given, '--trace');
  const checks: AdapterCheck[] = [];
  const coming = allChecks(system, seeds);
  for (let next = check(given, coming); next.done !== true; next = check(given, coming)) {
    const { value } = next;
    checks.push(value);
    output.beginning(() => adapterCheckText(value, replay, textWidth(), output.paint));
    // A check takes seconds. Between two of them, Ctrl-C is handled.
    await setImmediate();
  }
  output.result({ system: system.name, checks }, () => adapterSummary(checks, output.paint));
  return checks.every(({ problem }) => problem === null) ? EXIT.passed : EXIT.violation;
}

function check(given: string, coming: Iterator<AdapterCheck, void>): IteratorResult<AdapterCheck, void> {
  return runUserCode(`--system ${given}`, () => trapped(() => coming.next()));
}

/**
 * Whether `raftLibrary` made the system. It may be the function of another copy of this program, so its result is
 * compared.
 */
function isLibrary({ messages }: System): boolean {
  return MESSAGE_TYPE_NAMES.every((type) => messages.includes(type));
}
