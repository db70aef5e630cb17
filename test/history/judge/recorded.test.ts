// Histories that others recorded, with verdicts that are known.

import { describe, expect, test } from 'vitest';
import { parseHistory } from '../../../src/history/formats/formats.ts';
import { judge } from '../../../src/history/judge/judge.ts';
import { valueModel } from '../../../src/history/judge/models.ts';
import {
  hasRecordedHistories,
  recordedFiles,
  textOfRecorded,
  withRecordedHistories,
} from '../../support/recorded-histories.ts';

/** The search for a sequential order takes half a minute in this one, and seconds in all others together. */
const SLOW_TO_ORDER = 'porcupine/kv/c10-ok.txt';

describe.skipIf(!hasRecordedHistories)(withRecordedHistories('recorded histories are judged right'), () => {
  test.each(recordedFiles())('$file is $verdict', (recorded) => {
    const { format, model: name, initial, verdict } = recorded;
    const parsed = parseHistory(textOfRecorded(recorded), format, name);
    if (!parsed.ok) throw new Error(parsed.problem.message);
    const model = valueModel(name, initial);
    const judged = judge(parsed.history, model, 'linearizable');
    expect(judged.verdict).toBe(verdict);
    expect(judged.counterexample?.isMinimal ?? true).toBe(true);
    // What is linearizable is all that is weaker.
    if (verdict === 'violation') return;
    for (const level of ['sequential', 'session', 'eventual'] as const) {
      if (level === 'sequential' && recorded.file === SLOW_TO_ORDER) continue;
      expect(judge(parsed.history, model, level).verdict, level).toBe('ok');
    }
  });
});
