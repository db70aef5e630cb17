/**
 * The code of a worker thread, which runs batches of seeds, cases or trials. It imports only the packages
 * that a run needs.
 */
import { type LibraryCalls, loadSystem, type SystemSource } from '../../loading/systems.ts';
import { WHOLE_PROCESS } from '../../loading/whole-process.ts';
import type { System } from '../../system-interface/system.ts';
import { type BatchResult, type BatchTask, runBatch } from './batch.ts';
import { type CasesTask, type CaseTrial, runCases } from './case-trials.ts';
import type { TaskResult } from './task.ts';
import { runTrials, type TrialEnd, type TrialsTask } from './trials.ts';

const loaded = new Map<string, System>();

export async function workOnSeeds(task: BatchTask): Promise<BatchResult> {
  return runSeeds(task, await systemOf(task.spec.source, 'isolated'));
}

export async function workOnCases(task: CasesTask): Promise<TaskResult<CaseTrial>> {
  return runCases(task, await systemOf(task.source, 'isolated'));
}

export function workOnTrials(task: TrialsTask): TaskResult<TrialEnd> {
  return runTrials(task);
}

/** Like `workOnSeeds`, for the thread of a worker process. */
export async function workOnSeedsDirectly(task: BatchTask): Promise<BatchResult> {
  return runSeeds(task, await systemOf(task.spec.source, 'direct'));
}

/** Like `workOnCases`, for the thread of a worker process. */
export async function workOnCasesDirectly(task: CasesTask): Promise<TaskResult<CaseTrial>> {
  return runCases(task, await systemOf(task.source, 'direct'));
}

async function runSeeds(task: BatchTask, system: System): Promise<BatchResult> {
  if (system.isRepeatable !== false) return runBatch(task, system);
  const { recordSeed } = await import('./recorded-seed.ts');
  return runBatch(task, system, recordSeed);
}

async function systemOf(source: SystemSource, calls: LibraryCalls): Promise<System> {
  const key = JSON.stringify([source, calls]);
  const known = loaded.get(key);
  if (known !== undefined) return known;
  const system = await loadSystem(source, WHOLE_PROCESS, calls);
  loaded.set(key, system);
  return system;
}
