/**
 * Runs seeds of systems whose runs can't be repeated. Each run is recorded, because there is no second chance to look
 * at it.
 */
import { packedRun } from '../../loading/pages/page-writer.ts';
import { recordRun } from '../../report/recording/record-run.ts';
import type { RecordSeed } from './batch.ts';

export const recordSeed: RecordSeed = (testCase, system) => {
  const view = recordRun(testCase, system);
  const { outcome } = view;
  return outcome.verdict === 'violated' ? { outcome, recording: packedRun(view) } : { outcome };
};
