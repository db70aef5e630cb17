/** Models that judge a workload by counting, separately for each key. */
import { at } from '../../base/assert.ts';
import { plainOf } from '../formats/data.ts';
import { type KeyPart, keyParts } from '../formats/key-parts.ts';
import { describeRequest } from '../machines/request.ts';
import type { Finding, Workload } from '../workloads/workload.ts';
import { foreignOperation } from './foreign-operation.ts';
import type { HistoryModel } from './judged-history.ts';
import type { HistoryLevel } from './model-names.ts';
import { type Judged, okVerdict, type ShownOperation, shownOperation, spansOf, unknownVerdict } from './verdict.ts';

/** The maximum number of findings that are shown. */
const MOST_FINDINGS = 10;

export function countedModel(name: string, workload: Workload, levels: readonly HistoryLevel[] = []): HistoryModel {
  return {
    name,
    levels,
    hasInitial: false,
    judge: ({ recording, keying, options }, level) => {
      const problem = foreignOperation(name, workload.operations, recording);
      if (problem !== null) return { ok: false, problem };
      const parts = keyParts(recording, workload.hasSteps === true ? 'none' : keying);
      const judged = recording.operations.filter(({ result }) => result !== 'fail').length;
      const notes: string[] = [];
      const reasons: string[] = [];
      for (const part of parts) {
        const where = part.key === null ? '' : ` (key ${JSON.stringify(part.key)})`;
        const result = workload.judge(part.recording, { ...options, isLinearizable: level === 'linearizable' });
        if (result.type === 'refused') return { ok: false, problem: result.problem };
        if (result.type === 'unknown') reasons.push(`${result.reason}${where}`);
        else if (result.findings.length > 0) return shownFindings(part, result.findings, judged, notes);
        else notes.push(...(result.remarks ?? []).map((remark) => `${remark}${where}.`));
      }
      const [reason] = reasons;
      return reason === undefined ? okVerdict(judged, notes) : unknownVerdict(judged, reason, notes);
    },
  };
}

function shownFindings(
  { key, recording }: KeyPart,
  findings: readonly Finding[],
  judged: number,
  notes: readonly string[],
): Judged {
  const shown = findings.slice(0, MOST_FINDINGS);
  const numbers = [...new Set(shown.flatMap(({ operations }) => operations))].sort((a, b) => a - b);
  const more = findings.length - shown.length;
  return {
    ok: true,
    verdict: {
      verdict: 'violation',
      judged,
      unknown: null,
      holds: null,
      steps: 0,
      notes: more === 0 ? notes : [...notes, `There are ${more} more findings of this kind.`],
      counterexample: { key, isMinimal: false, operations: numbers.map((number) => shownRecorded(recording, number)) },
      anomalies: shown.map(({ name, text, operations }) => ({
        name,
        text,
        operations: operations.map((number) => numbers.indexOf(number)),
        cycle: [],
      })),
    },
    spans: spansOf(numbers, recording.events),
  };
}

function shownRecorded({ operations }: KeyPart['recording'], number: number): ShownOperation {
  const operation = at(operations, number);
  const { name, asked, returned, result } = operation;
  const isOpen = result === null || result === 'info';
  const description = describeRequest({ f: name, value: plainOf(asked ?? null) }, plainOf(returned ?? null), isOpen);
  return shownOperation(operation, description, isOpen);
}
