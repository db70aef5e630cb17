/** Runs programs as the nodes of a Maelstrom cluster. */
import { fileURLToPath } from 'node:url';
import { loadProgram } from '../../src/loading/programs.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import type { Outcome, Watcher } from '../../src/run/run.ts';
import { run } from '../../src/run/run.ts';
import type { FixedValues, System } from '../../src/system-interface/system.ts';
import { maelstromSystem } from '../../src/systems/maelstrom/system.ts';
import type { NemesisName } from '../../src/systems/maelstrom/vocabulary.ts';
import type { WorkloadName } from '../../src/systems/maelstrom/workloads/workload-names.ts';
import { written } from './javascript-program.ts';

export interface MaelstromRun {
  readonly workload: WorkloadName;
  readonly seed: number;
  readonly nemesis?: readonly NemesisName[];
  readonly nodes?: number;
  /** Parts of the plan, as with `--set`. */
  readonly fixed?: FixedValues;
}

/** `file` is relative to this repository, or absolute. */
export async function systemOf(file: string): Promise<System> {
  return maelstromSystem(await loadProgram(fileURLToPath(new URL(file, new URL('../../', import.meta.url)))));
}

export function runMaelstrom(
  system: System,
  { workload, seed, nemesis = [], nodes = 5, fixed }: MaelstromRun,
  watchers: readonly Watcher[] = [],
): Outcome {
  const profile = system.profiles.find(({ name }) => name === workload);
  if (profile === undefined) throw new Error(`no profile ${workload}`);
  return run(
    drawCase(system, profile, seed, 'rule', { nodes, fixed: { settings: { nemesis }, ...fixed } }),
    system,
    watchers,
  );
}

/**
 * A program with a small library, as users write it. `code` fills `on` with a handler for each type of message. A
 * handler returns the members of its reply, or throws an error, which may have a `code`. `rpc` sends a request, and
 * waits for the reply without a timeout.
 */
export async function systemWith(code: string): Promise<System> {
  return systemOf(written({ 'node.cjs': programWith(code) }));
}

export function programWith(code: string): string {
  return `
    let id; let others; let lastId = 0; const waiting = new Map(); const on = { init() {}, topology() {} };
    const send = (dest, body) => { console.log(JSON.stringify({ src: id, dest, body })); };
    const rpc = (dest, body) => new Promise((resolve) => {
      waiting.set(++lastId, resolve);
      send(dest, { ...body, msg_id: lastId });
    });
    const sleep = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });
    ${code}
    require('readline').createInterface({ input: process.stdin }).on('line', async (line) => {
      const { src, body } = JSON.parse(line);
      if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
      if (body.type === 'init') { id = body.node_id; others = body.node_ids.filter((other) => other !== id); }
      try {
        send(src, { type: body.type + '_ok', ...await on[body.type](body), in_reply_to: body.msg_id });
      } catch (error) {
        send(src, { type: 'error', code: error.code ?? 13, text: error.message, in_reply_to: body.msg_id });
      }
    });`;
}
