/**
 * The object that a scenario's script works with. It creates clusters, adds sentences to the story, and
 * checks conditions.
 */
import { assert } from '../../base/assert.ts';
import { isEqual } from '../../base/equal.ts';
import type { Watcher } from '../../run/run.ts';
import { raftSystem } from '../../systems/raft/system.ts';
import { Cluster } from './cluster.ts';
import { type ClusterOptions, DEFAULT_STEP_MS, firstConfiguration, planOf, problemsOf } from './cluster-plan.ts';
import { Observed } from './observed.ts';
import { findOverwritten, type Overwritten } from './overwritten.ts';
import type { Check, PlayedCluster, StoryLine } from './result.ts';
import { Script, ScriptEnded } from './script.ts';
import { show } from './show.ts';

/** The maximum number of nodes in a cluster, as in a case. */
const MAX_NODES = 15;

interface Stage {
  readonly name: string;
  readonly nodes: readonly number[];
  readonly script: Script;
  readonly observed: Observed;
  /** How many of the cluster's violations are already in the story. */
  recordedViolations: number;
}

export class ScenarioWorld {
  readonly checks: Check[] = [];
  readonly story: StoryLine[] = [];
  private readonly stages: Stage[] = [];
  private readonly mutant: string | null;
  private readonly watchers: readonly Watcher[];

  constructor(mutant: string | null, watchers: readonly Watcher[]) {
    this.mutant = mutant;
    this.watchers = watchers;
  }

  /** Creates a cluster and starts its nodes. */
  cluster(options: ClusterOptions): Cluster {
    const { nodes } = options;
    assert(Number.isInteger(nodes) && nodes >= 1 && nodes <= MAX_NODES, `a cluster has 1 to ${MAX_NODES} nodes`, nodes);
    const plan = planOf(options, this.mutant);
    const [problem] = problemsOf(plan, options);
    assert(problem === undefined, 'the options of world.cluster must be valid', problem);
    const name = options.name ?? '';
    assert(
      this.stages.every((stage) => stage.name !== name),
      'each cluster of a scenario needs its own name',
      name,
    );
    const observed = new Observed(firstConfiguration(options));
    const watchers = [observed.watch, ...this.watchers];
    const script = new Script(plan, raftSystem, watchers, options.decisions ?? {}, options.timers === 'still');
    this.stages.push({ name, nodes: plan.nodes, script, observed, recordedViolations: 0 });
    script.advance(0);
    const checks = {
      passed: (description: string, detail: string): void => {
        this.record(description, true, detail);
      },
      failed: (description: string, detail: string): never => {
        this.record(description, false, detail);
        throw new ScriptEnded(description);
      },
    };
    const { network, nodes: known, workload } = plan;
    const stepUs = network.held ? Math.round((options.stepMs ?? DEFAULT_STEP_MS) * 1000) : 0;
    return new Cluster({ name, nodes: known, script, observed, stepUs, checks, clients: workload.clients });
  }

  /** Adds a sentence to the story, which appears in the output. */
  tell(text: string): void {
    this.recordViolations();
    this.story.push({ type: 'text', text });
  }

  /** Checks a condition, or that two values are equal as plain data. Returns whether the check passed. */
  expect(description: string, actual: boolean): boolean;
  expect(description: string, actual: unknown, expected: unknown): boolean;
  expect(description: string, ...values: readonly unknown[]): boolean {
    const [actual] = values;
    if (values.length === 1) return this.record(description, actual === true, '');
    const [, expected] = values;
    const passed = isEqual(actual, expected);
    return this.record(description, passed, passed ? show(actual) : `${show(actual)}, expected ${show(expected)}`);
  }

  /** Checks that there has been no violation in this cluster so far. */
  expectNoViolation(cluster: Cluster): boolean {
    const [first, ...others] = cluster.violations();
    const where = cluster.name === '' ? '' : `${cluster.name}: `;
    const more = others.length === 0 ? '' : ` (and ${others.map(({ checker }) => checker).join(', ')})`;
    return this.record(
      `${where}no violation`,
      first === undefined,
      first === undefined ? '' : `${first.checker}: ${first.message}${more}`,
    );
  }

  /** Internal: adds a check to the story. Returns whether it passed. */
  record(description: string, passed: boolean, detail: string): boolean {
    this.recordViolations();
    const check = { description, passed, detail };
    this.checks.push(check);
    this.story.push({ type: 'check', check });
    return passed;
  }

  get hasFailed(): boolean {
    return this.checks.some(({ passed }) => !passed);
  }

  /** Internal: ends the runs of all clusters, and returns their results. */
  finish(): readonly PlayedCluster[] {
    const played = this.stages.map(({ name, nodes, script, observed }) => {
      const { outcome, case: recorded } = script.finish();
      const overwritten = overwrittenIn(observed, nodes);
      return { name, violations: outcome.violations, overwritten, digest: outcome.digest, case: recorded };
    });
    this.recordViolations();
    return played;
  }

  private recordViolations(): void {
    for (const stage of this.stages) {
      const { violations } = stage.script;
      for (const violation of violations.slice(stage.recordedViolations)) {
        this.story.push({ type: 'violation', violation });
      }
      stage.recordedViolations = violations.length;
    }
  }
}

/**
 * The journal of a broken node can be impossible to read. Then the overwritten entries are not known, but the
 * violations show that something is wrong.
 */
function overwrittenIn(observed: Observed, nodes: readonly number[]): readonly Overwritten[] {
  try {
    return findOverwritten(observed, nodes);
  } catch {
    return [];
  }
}
