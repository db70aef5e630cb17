/**
 * The code of a worker thread, which runs batches of seeds, cases or trials. It imports only the packages
 * that a run needs.
 */
import type { System } from '../../system-interface/system.ts';
import { type BatchResult, type BatchTask, runBatch, type SystemSource } from './batch.ts';
import { type CasesTask, type CaseTrial, runCases } from './case-trials.ts';
import { loadSystem } from '../../loading/systems.ts';
import type { TaskResult } from './task.ts';
import { runTrials, type TrialEnd, type TrialsTask } from './trials.ts';

const loaded = new Map<string, System>();

export async function workOnSeeds(task: BatchTask): Promise<BatchResult> {
  const system = await systemOf(task.spec.source);
  if (system.isRepeatable !== false) return runBatch(task, system);
  const { recordSeed } = await import('./recorded-seed.ts');
  return runBatch(task, system, recordSeed);
}

export function workOnTrials(task: TrialsTask): TaskResult<TrialEnd> {
  return runTrials(task);
}

export async function workOnCases(task: CasesTask): Promise<TaskResult<CaseTrial>> {
  return runCases(task, await systemOf(task.source));
}

async function systemOf(source: SystemSource): Promise<System> {
  const key = JSON.stringify(source);
  const known = loaded.get(key);
  if (known !== undefined) return known;
  const system = await loadSystem(source);
  loaded.set(key, system);
  return system;
}
