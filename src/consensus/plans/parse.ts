/** Parses the settings and the commands of a plan from unknown input, and checks that its parts fit together. */
import { z } from 'zod';
import type { Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { parsedBy } from '../../system-interface/parse.ts';
import type { Parsed, Problem } from '../../system-interface/system.ts';
import { operatorOperation } from '../clients/operator.ts';
import { drawnOperation, request } from '../clients/parse-command.ts';
import { parseMix } from '../clients/workload.ts';
import type { Request } from '../log/command.ts';
import { checkSettings, type ConsensusSettings, defaultSettings, rangeProblem } from '../log/settings.ts';

const nodeList = z.array(z.int().min(1).max(1_000)).max(1_000);

/** `checkSettings` checks the range. */
const whole = (name: Parameters<typeof rangeProblem>[0]): z.ZodInt => z.int({ error: rangeProblem(name) });
const yesOrNo = z.boolean({ error: 'must be true or false' });

const settings = z.strictObject({
  electionTimeoutMinUs: whole('electionTimeoutMinUs'),
  electionTimeoutMaxUs: whole('electionTimeoutMaxUs'),
  heartbeatUs: whole('heartbeatUs'),
  maxBatchEntries: whole('maxBatchEntries'),
  maxInFlight: whole('maxInFlight'),
  noOp: yesOrNo,
  // Older cases do not have the following settings. These defaults let them replay as before.
  maxBatchBytes: whole('maxBatchBytes').default(defaultSettings.maxBatchBytes),
  preVote: yesOrNo.default(defaultSettings.preVote),
  checkQuorum: yesOrNo.default(defaultSettings.checkQuorum),
  snapshotEntries: whole('snapshotEntries').default(defaultSettings.snapshotEntries),
  snapshotChunkBytes: whole('snapshotChunkBytes').default(defaultSettings.snapshotChunkBytes),
  sessionTimeoutUs: whole('sessionTimeoutUs').default(defaultSettings.sessionTimeoutUs),
  leaseReads: yesOrNo.default(defaultSettings.leaseReads),
  maxClockDriftPpm: whole('maxClockDriftPpm').nullable().default(defaultSettings.maxClockDriftPpm),
  voters: nodeList.nullable().default(null),
  learners: nodeList.default([]),
});

/** Returns the settings if all types are right, even if values are invalid; otherwise null. */
export function typedSettings(input: unknown): ConsensusSettings | null {
  return settings.safeParse(input).data ?? null;
}

export function parseSettings(input: unknown): Parsed<ConsensusSettings> {
  const parsed = parsedBy(settings, input);
  if (!parsed.ok) return parsed;
  const problems = checkSettings(parsed.value);
  if (problems.length === 0) return parsed;
  const found = new Map(Object.entries(parsed.value));
  return { ok: false, problems: problems.map(({ path, problem }) => ({ path, problem, value: found.get(path) })) };
}

export function parseCommand(input: unknown): Parsed<Request> {
  return parsedBy(request, input);
}

/** Parses an operation as the script of a client or the operator draws it. */
export function parseOperation(input: unknown, by: 'client' | 'operator'): Parsed<Json> {
  return parsedBy<Json>(by === 'client' ? drawnOperation : operatorOperation, input);
}

/** Finds members that are not nodes of the plan, and lease reads without leases. */
export function checkPlan({ nodes, workload }: Plan, parsedSettings: ConsensusSettings): readonly Problem[] {
  const { voters, learners, leaseReads } = parsedSettings;
  const problems: Problem[] = [];
  const check = (list: readonly NodeId[], path: string): void => {
    for (const [i, node] of list.entries()) {
      if (nodes.includes(node)) continue;
      problems.push({
        path: `${path}[${i}]`,
        problem: `must be one of the nodes of the Plan, ${nodes.join(', ')}`,
        value: node,
      });
    }
  };
  check(voters ?? [], 'plan.settings.voters');
  check(learners, 'plan.settings.learners');
  const mix = parseMix(workload.mix);
  if (!mix.ok) return problems;
  const { reads, operator } = mix.value;
  check(operator?.voters ?? [], 'plan.workload.mix.operator.voters');
  const lease = reads.indexOf('lease');
  if (lease >= 0 && !leaseReads) {
    const problem = 'must not be lease while plan.settings.leaseReads is false: every such read would be refused';
    problems.push({ path: `plan.workload.mix.reads[${lease}]`, problem, value: 'lease' });
  }
  return problems;
}
