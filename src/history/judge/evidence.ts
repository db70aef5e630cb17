/** Describes operations of a run for a report: the client, the times, the operation and its answer. */
import type { Operation } from './history.ts';

/** Returns a line for each operation. Times are in virtual seconds. */
export function evidenceOf<Input, Output>(
  operations: readonly Operation<Input, Output>[],
  describe: (input: Input, output: Output | null, isOpen: boolean) => string,
): readonly string[] {
  const spans = operations.map(
    ({ call, answer }) => `${seconds(call.time)} to ${answer === null ? 'no answer' : seconds(answer.time)}`,
  );
  const width = Math.max(0, ...spans.map((span) => span.length));
  return operations.map(
    ({ process, input, output, isOpen }, i) =>
      `client ${process}  ${(spans[i] ?? '').padEnd(width)}  ${describe(input, output, isOpen)}`,
  );
}

function seconds(timeUs: number | null): string {
  return timeUs === null ? '?' : `${(timeUs / 1_000_000).toFixed(6)} s`;
}
