// Recorded histories of transactions and other workloads, with verdicts that are known.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { guessFormat, parseRecording } from '../../../src/history/formats/formats.ts';
import { DEFAULT_BOUNDS } from '../../../src/history/judge/judge.ts';
import { TRANSACTION_LEVELS } from '../../../src/history/transactions/transaction-levels.ts';
import { judgeRecording } from '../../../src/history/verdicts/judge-recording.ts';
import { HISTORY_MODELS } from '../../../src/history/verdicts/model-names.ts';
import { recordedFolder, withRecordedHistories } from '../../support/recorded-histories.ts';

const place = join(recordedFolder, 'beyond-registers');
const hasThem = existsSync(join(place, 'index.json'));

const Index = z.array(
  z.object({
    file: z.string(),
    model: z.enum(HISTORY_MODELS),
    /** Of a queue: in which order it must be. */
    checker: z.string().default(''),
    level: z.enum(TRANSACTION_LEVELS).optional(),
    options: z.looseObject({
      'initial': z.record(z.string(), z.number()).optional(),
      'allow-negative-balances': z.boolean().default(false),
    }),
    verdict: z.enum(['ok', 'violation']),
    /** Verdicts at other levels. */
    computedHere: z.partialRecord(z.enum(TRANSACTION_LEVELS), z.enum(['ok', 'violation'])).default({}),
  }),
);

const recorded = hasThem ? Index.parse(JSON.parse(readFileSync(join(place, 'index.json'), 'utf8'))) : [];

describe.skipIf(!hasThem)(withRecordedHistories('recorded workloads are judged right'), () => {
  test.each(recorded)('$file is $verdict', ({ file, model, checker, level, options, verdict, computedHere }) => {
    const text = readFileSync(join(place, file), 'utf8');
    const format = guessFormat(file, text) ?? 'edn';
    const parsed = parseRecording(text, format);
    if (!parsed.ok) throw new Error(parsed.problem.message);
    for (const [asked, expected] of [
      [level, verdict] as const,
      ...TRANSACTION_LEVELS.flatMap((each) =>
        computedHere[each] === undefined ? [] : [[each, computedHere[each]] as const],
      ),
    ]) {
      const judged = judgeRecording(parsed.recording, {
        model: checker.startsWith('fifo') ? 'fifo-queue' : model,
        level: asked,
        format,
        bounds: DEFAULT_BOUNDS,
        total: undefined,
        initial:
          options.initial === undefined
            ? { type: 'value', value: null }
            : { type: 'keys', values: new Map(Object.entries(options.initial)) },
        allowsNegativeBalances: options['allow-negative-balances'],
      });
      expect(judged.ok ? judged.verdict.verdict : judged.problem.message, asked).toBe(expected);
    }
  });
});
