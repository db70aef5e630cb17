/**
 * Writes a case as a scenario script in TypeScript, with comments that explain the effect of its mutant. The
 * script has the same faults at the same times, so its run is the same as that of the case. With correct Raft
 * the script passes. It does not shrink the case.
 */
import type { Decisions } from '../../debug/scenario/script.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { findVariant } from '../../system-interface/variants.ts';
import { bodyOf } from './body.ts';
import { header, quoted, quotedLines } from './code.ts';
import type { Imports } from './command-code.ts';
import { headParagraphs, sourceOf, titleOf } from './head.ts';
import { crashesOf, type Seen, seeRun } from './news.ts';
import { optionsOf } from './options.ts';

export interface ScenarioSourceOptions {
  /** The name of the scenario. Characters that do not fit into kebab-case are replaced. */
  readonly name: string;
}

export type ScenarioSource =
  | {
      readonly ok: true;
      readonly text: string;
      /**
       * The case that the script runs, which ends where the original run ended. Both runs have the same digest.
       */
      readonly played: Case;
    }
  /** Explains to the user why the case cannot be written as a script. */
  | { readonly ok: false; readonly reason: string };

const MOST_FAULTS = 1000;
const MOST_DECISIONS = 1000;

/** Writes a case as a script that shows `target`. The case must have been parsed. */
export function scenarioSource(
  testCase: Case,
  system: System,
  target: Violation,
  { name }: ScenarioSourceOptions,
): ScenarioSource {
  const reason = whyNot(testCase);
  if (reason !== null) return { ok: false, reason };
  const played = playedPart(testCase, target);
  if (played.plan.phases.calmUs > 0 && played.plan.phases.chaosUs === 0) {
    return { ok: false, reason: 'all faults end before the run starts (plan.phases.chaosUs is 0)' };
  }
  const broken = seeRun(played, system);
  if (!broken.outcome.violations.some(({ signature }) => signature === target.signature)) {
    return { ok: false, reason: `its run does not show the violation ${target.signature}` };
  }
  const correct = played.plan.mutant === undefined ? null : seeRun(withoutMutant(played), system);
  const [other] = correct?.outcome.violations ?? [];
  if (other !== undefined) {
    const what = `its run also shows a violation without ${played.plan.mutant ?? 'the mutant'}`;
    return { ok: false, reason: `${what} (${other.checker}: ${other.message})` };
  }
  if (correct !== null && correct.outcome.unknown !== null) {
    return {
      ok: false,
      reason: `its run has no verdict without ${played.plan.mutant ?? 'the mutant'}: ${correct.outcome.unknown}`,
    };
  }
  return write(played, system, target, { name: kebab(name), broken, correct });
}

interface Runs {
  readonly name: string;
  readonly broken: Seen;
  /** Null if the case has no mutant. */
  readonly correct: Seen | null;
}

function write(played: Case, system: System, target: Violation, { name, broken, correct }: Runs): ScenarioSource {
  const { plan, choices } = played;
  const { kept, decisions } = crashDecisions(choices.overrides, broken, correct);
  const written = optionsOf(plan, decisions, choices.fallback === 'still');
  if (!written.ok) return written;
  const imports: Imports = new Set();
  const body = bodyOf({ plan, options: written.options, kept, target, system, broken, correct, imports });
  const variant = plan.mutant === undefined ? undefined : findVariant(system, plan.mutant);
  const lines = [
    ...header(headParagraphs({ variant, plan, target, system, seen: broken })),
    `import { ${[...imports].sort().concat('scenario').sort().join(', ')} } from 'whitewater';`,
    '',
    'export default scenario({',
    `  name: ${quoted(name)},`,
    `  title: ${quotedLines(titleOf(variant, target), '  ', 8)},`,
    `  source: ${quotedLines(sourceOf(variant, target), '  ', 8)},`,
    ...(plan.mutant === undefined ? [] : [`  brokenBy: { ${quoted(plan.mutant)}: [${quoted(target.checker)}] },`]),
    '',
    '  play(world) {',
    ...body,
    '  },',
    '});',
  ];
  return { ok: true, text: `${lines.join('\n')}\n`, played };
}

function whyNot({ plan, choices }: Case): string | null {
  const { system, nodes, faults } = plan;
  if (system !== 'raft') return `plan.system is ${system}, but scripts support only raft`;
  if (choices.fallback === 'seeded') {
    return 'choices.fallback is seeded, but a script cannot contain random decisions; shrink the case first';
  }
  if ((choices.reseed ?? []).length > 0) return 'choices.reseed is set, but a script cannot contain random decisions';
  if (nodes.some((node, i) => node !== i + 1)) {
    return `plan.nodes are ${nodes.join(', ')}, but the nodes of a script are 1, 2, 3 and so on`;
  }
  if (faults.length > MOST_FAULTS) return `it has ${faults.length} faults; a script can have at most ${MOST_FAULTS}`;
  const decided = Object.keys(choices.overrides).length;
  if (decided <= MOST_DECISIONS) return null;
  return `it has ${decided} decisions; a script can have at most ${MOST_DECISIONS}`;
}

/**
 * Returns the part of the case that was run. If the run stopped at the violation, it ends after the same
 * microsecond. Faults are sorted by time, and `at` is their first member, as in a case that a script records.
 */
function playedPart(testCase: Case, { timeUs }: Violation): Case {
  const { plan, stopAt } = testCase;
  const { chaosUs, calmUs } = plan.phases;
  const isInCalm = calmUs > 0 && timeUs >= chaosUs;
  const phases = stopAt === 'end' || isInCalm ? plan.phases : { chaosUs: Math.min(chaosUs, timeUs), calmUs: 0 };
  const { chaosUs: endUs } = phases;
  const struck = (atUs: number): boolean => (phases.calmUs > 0 ? atUs < endUs : atUs <= endUs);
  const triggered = plan.faults.filter((fault) => 'when' in fault);
  const timed = plan.faults
    .filter((fault) => 'at' in fault)
    .filter(({ at }) => struck(at))
    .sort((a, b) => a.at - b.at)
    .map(({ at, ...action }): Fault => ({ at, ...action }));
  const { expect: _expect, ...rest } = testCase;
  return { ...rest, plan: { ...plan, faults: [...triggered, ...timed], phases }, stopAt: 'end' };
}

function withoutMutant(testCase: Case): Case {
  const { mutant: _mutant, ...plan } = testCase.plan;
  return { ...testCase, plan };
}

interface CrashDecisions {
  /** For each timed fault, what the disk keeps if the fault is a crash. */
  readonly kept: readonly { readonly survivors?: number; readonly torn?: boolean }[];
  /** All other decisions. */
  readonly decisions: Decisions;
}

/**
 * Moves the decisions about what a crash keeps to the `crash` calls of the script. This is possible only if
 * the same crash happens with and without the mutant.
 */
function crashDecisions(overrides: Decisions, broken: Seen, correct: Seen | null): CrashDecisions {
  const rest = new Map<string, Json>(Object.entries(overrides));
  const others = correct === null ? null : crashesOf(correct.trace);
  const kept = crashesOf(broken.trace)
    .slice(1)
    .map((crash, i) => {
      const other = others === null ? crash : (others[i + 1] ?? null);
      if (crash === null || other?.node !== crash.node || other.ordinal !== crash.ordinal) return {};
      const id = `disk/${crash.node}/crash/${crash.ordinal}`;
      const survivors = rest.get(`${id}/survivors`);
      const torn = rest.get(`${id}/torn`);
      const found = {
        ...(typeof survivors === 'number' ? { survivors } : {}),
        ...(typeof torn === 'boolean' ? { torn } : {}),
      };
      for (const what of Object.keys(found)) rest.delete(`${id}/${what}`);
      return found;
    });
  return { kept, decisions: Object.fromEntries(rest) };
}

function kebab(name: string): string {
  const words = name
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '');
  return words.length === 0 ? 'from-a-case' : words.join('-');
}
