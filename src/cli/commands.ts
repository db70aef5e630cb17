/**
 * All commands of the program: how each is called, what the overview says about it, and the module that
 * defines it. A module is loaded only if its command runs.
 */
import type { Command, Heading } from './command.ts';

/** A command, or a group of commands with a common first word. */
export type Entry = SingleEntry | (Heading & { readonly actions: ReadonlyMap<string, SingleEntry> });

export interface SingleEntry extends Heading {
  readonly load: () => Promise<Command>;
  readonly actions?: undefined;
}

/** All commands by name, in the order of the overview. */
export const COMMANDS: ReadonlyMap<string, Entry> = byName<Entry>([
  entry(
    'demo',
    'See a bug of Raft found, shrunk and explained in a few seconds',
    async () => (await import('./commands/demo-command.ts')).demoCommand,
  ),
  entry(
    'campaign',
    'Run many seeds on all cores, and save each failing run as a case',
    async () => (await import('./commands/campaign-command.ts')).campaignCommand,
  ),
  entry(
    'replay [case]',
    'Replay a case, a folder of cases or a seed',
    async () => (await import('./commands/replay-command.ts')).replayCommand,
  ),
  entry(
    'explain [case]',
    'Explain what led to a violation, step by step',
    async () => (await import('./commands/explain-command.ts')).explainCommand,
  ),
  entry(
    'shrink [case]',
    'Find a much smaller case with the same violation',
    async () => (await import('./commands/shrink-command.ts')).shrinkCommand,
  ),
  entry(
    'bisect [case]',
    'Find the event that made a violation inevitable',
    async () => (await import('./commands/bisect-command.ts')).bisectCommand,
  ),
  {
    command: 'scenario',
    describe: 'Run scripted scenarios, such as Figure 8 of the Raft paper',
    actions: byName([
      entry(
        'list',
        'List the built-in scenarios',
        async () => (await import('./commands/scenario-command.ts')).listCommand,
      ),
      entry(
        'run [which..]',
        'Run scenarios and check what they expect',
        async () => (await import('./commands/scenario-command.ts')).runCommand,
      ),
    ]),
  },
  entry(
    'mutants [id..]',
    'Break one rule at a time, and count the seeds until a checker reports it',
    async () => (await import('./commands/mutants-command.ts')).mutantsCommand,
  ),
  entry(
    'check-history [file..]',
    'Check recorded client histories (of Jepsen or your own tests) for consistency',
    async () => (await import('./commands/check-history-command.ts')).checkHistoryCommand,
  ),
  entry(
    'maelstrom [program]',
    'Test a node written for Maelstrom (of Jepsen), with seeds that can be replayed',
    async () => (await import('./commands/maelstrom-command.ts')).maelstromCommand,
  ),
  entry(
    'init <dir>',
    'Create a folder that connects a Raft library in JavaScript, Go, Rust or C',
    async () => (await import('./commands/init-command.ts')).initCommand,
  ),
  entry(
    'check-adapter',
    'Test how a Raft library is connected, before you blame the library',
    async () => (await import('./commands/check-adapter-command.ts')).checkAdapterCommand,
  ),
  entry(
    'experiment [name]',
    'Measure election times, timeout settings and the cost of reads, with plots',
    async () => (await import('./commands/experiment-command.ts')).experimentCommand,
  ),
  entry(
    'report <folder>',
    'Write HTML pages about a finished campaign and its cases',
    async () => (await import('./commands/report-command.ts')).reportCommand,
  ),
  entry(
    'list',
    'List the stored campaigns',
    async () => (await import('./commands/stored-campaigns-command.ts')).listCommand,
  ),
  entry(
    'show [campaign]',
    'Show the result of a stored campaign, finished or not',
    async () => (await import('./commands/stored-campaigns-command.ts')).showCommand,
  ),
  entry(
    'compare <before> <after>',
    'Compare two stored campaigns; the exit code is 1 if the second has new violations',
    async () => (await import('./commands/stored-campaigns-command.ts')).compareCommand,
  ),
  entry(
    'merge <parts..>',
    'Combine the shards of a campaign; the result is the same as without shards',
    async () => (await import('./commands/stored-campaigns-command.ts')).mergeCommand,
  ),
  entry(
    'worker',
    'Run seeds for campaigns on other machines (see campaign --queue)',
    async () => (await import('./commands/worker-command.ts')).workerCommand,
  ),
]);

function entry(command: string, describe: string, load: () => Promise<Command>): SingleEntry {
  return { command, describe, load };
}

/** The name of a command is its first word. */
function byName<Any extends Heading>(entries: readonly Any[]): ReadonlyMap<string, Any> {
  return new Map(entries.map((each) => [each.command.replace(/ .*/, ''), each]));
}
