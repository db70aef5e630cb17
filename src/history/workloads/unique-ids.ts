/** Judges generated identifiers. All of them must be different. */
import { at } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import type { Recording } from '../formats/recording.ts';
import { type Finding, identity, numbersOf, wasAnswered, type Workload, type WorkloadVerdict } from './workload.ts';

export const uniqueIds: Workload = { operations: ['generate'], judge: judgeUniqueIds };

function judgeUniqueIds(recording: Recording): WorkloadVerdict {
  const seen = new Map<string, number[]>();
  for (const number of numbersOf(recording, 'generate', wasAnswered)) {
    const id = identity(at(recording.operations, number).returned);
    addTo(seen, id, number);
  }
  const repeated = [...seen].filter(([, numbers]) => numbers.length > 1);
  const findings = repeated.map(([id, operations]): Finding => ({
    name: 'duplicate',
    text: `${id} was generated ${operations.length} times`,
    operations,
  }));
  return { type: 'judged', findings };
}
