/**
 * `check-history`: checks recorded histories. If one file cannot be checked, the others still are.
 */
import { getHeapStatistics } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { printable } from '../../base/printable.ts';
import { WhitewaterError, EXIT, type ExitCode } from '../../io/exit.ts';
import { packageUrl } from '../../io/package-files.ts';
import { historyFileAt, sizeOf } from '../../loading/histories/history-files.ts';
import { type FileOutcome, type FileRequest, judgeFile } from '../../loading/histories/judge-file.ts';
import { historyText } from '../../report/history-text.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

export interface CheckHistoryRequest extends Omit<FileRequest, 'file'> {
  readonly files: readonly string[];
}

/** Larger files are checked in a separate thread, because they may need more memory than is available. */
const LARGE_BYTES = 20 * 1024 * 1024;
/** The memory that the check needs at least, as a multiple of the file size. */
const TIMES_THE_TEXT = 2.5;
/**
 * The size of the young generation of the garbage collector. Readers create many short-lived objects, and a
 * large young generation avoids copying them.
 */
const YOUNG_MB = 64;
const MEGABYTE = 1024 * 1024;

/** The most severe result decides, so that a violation is never hidden. */
const BY_SEVERITY: readonly ExitCode[] = [EXIT.violation, EXIT.failure, EXIT.usage, EXIT.unknown, EXIT.passed];

export async function checkHistory({ files, ...request }: CheckHistoryRequest, output: Output): Promise<ExitCode> {
  const outcomes: FileOutcome[] = [];
  for (const file of files) outcomes.push(await judged({ ...request, file }));
  const results = outcomes.flatMap((outcome) => (outcome.type === 'judged' ? [outcome] : []));
  const document = outcomes.map((outcome) =>
    outcome.type === 'judged' ? outcome.result : { file: outcome.file, verdict: 'refused', message: outcome.message },
  );
  if (results.length > 0) {
    output.result(document, () => historyText(results, { verbose: !output.quiet, width: textWidth() }, output.paint));
  }
  for (const outcome of outcomes) if (outcome.type === 'refused') output.warn(outcome.message);
  const codes = new Set(outcomes.map(exitCodeOf));
  return BY_SEVERITY.find((code) => codes.has(code)) ?? EXIT.passed;
}

function exitCodeOf(outcome: FileOutcome): ExitCode {
  if (outcome.type === 'refused') return outcome.exitCode;
  return { ok: EXIT.passed, violation: EXIT.violation, unknown: EXIT.unknown }[outcome.result.verdict];
}

async function judged(request: FileRequest): Promise<FileOutcome> {
  const { heap_size_limit: limit } = getHeapStatistics();
  const bytes = bytesOf(request.file);
  if (bytes * TIMES_THE_TEXT > limit) return tooLarge(request.file, limit);
  return bytes > Math.min(LARGE_BYTES, limit / 20) ? judgedInThread(request, limit) : judgeFile(request);
}

/** Returns 0 if the file cannot be read. The check will then report the error. */
function bytesOf(file: string): number {
  try {
    return sizeOf(historyFileAt(file));
  } catch (error) {
    if (error instanceof WhitewaterError) return 0;
    throw error;
  }
}

function tooLarge(file: string, limit: number): FileOutcome {
  const megabytes = Math.floor(limit / MEGABYTE);
  const message =
    `${printable(file)}: the history does not fit into ${megabytes} MB of memory; ` +
    `allow more with NODE_OPTIONS=--max-old-space-size=${4 * megabytes}, or judge a part from its beginning`;
  return { type: 'refused', file, message, exitCode: EXIT.failure };
}

async function judgedInThread(request: FileRequest, limit: number): Promise<FileOutcome> {
  const worker = new Worker(packageUrl('dist/loading/histories/history-worker.js'), {
    resourceLimits: { maxOldGenerationSizeMb: Math.floor(limit / MEGABYTE), maxYoungGenerationSizeMb: YOUNG_MB },
  });
  worker.postMessage(request);
  return new Promise((resolve, reject) => {
    worker.once('message', (outcome: FileOutcome) => {
      resolve(outcome);
      void worker.terminate();
    });
    worker.once('error', (error) => {
      if ('code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY') resolve(tooLarge(request.file, limit));
      else reject(error);
    });
  });
}
