/**
 * A wrong sum contradicts all adds together, so the model of counters names only the read. A shrunk case has few adds.
 * Its explanation must show them, and what they did to the services, because that is where an update gets lost.
 */
import type { Finding } from '../../../facts/violation-collector.ts';
import type { RecordedOperation } from '../../../history/formats/recording.ts';
import type { ServiceAnswers } from './service-answers.ts';

/** With more of them, nobody knows which ones matter. */
const MOST_ADDS = 3;
const MOST_SERVICE_ANSWERS = 8;

export function withAdds(
  finding: Finding,
  operations: readonly RecordedOperation[],
  services: ServiceAnswers,
): Finding {
  const adds = operations.filter(({ name, result }) => name === 'add' && result !== 'fail');
  if (finding.clause !== 'impossible-value' || adds.length === 0 || adds.length > MOST_ADDS) return finding;
  const events = adds.flatMap(({ call, answer }) => [call.line, ...(answer === null ? [] : [answer.line])]);
  const served = services.between(Math.min(...events), Math.max(...events));
  const shown = served.length <= MOST_SERVICE_ANSWERS ? served : [];
  return { ...finding, involves: [...(finding.involves ?? []), ...events, ...shown] };
}
