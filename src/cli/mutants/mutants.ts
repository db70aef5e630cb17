/**
 * The command `mutants`: counts how many seeds it takes to find each mutant, and checks that the controls
 * behave as expected. Searches run in parallel. Finished ones are saved, so that an interrupted command can
 * be resumed.
 */
import { join } from 'node:path';
import { hunt, type Hunted, type HuntRequest, seedsOf } from '../../campaign/engine/mutants/hunt.ts';
import { keyOf, type SearchEnd, type SearchTask } from '../../campaign/engine/mutants/search-log.ts';
import {
  checkersOf,
  type ControlResult,
  type MutantResult,
  type MutantsResult,
} from '../../campaign/results/mutants-result.ts';
import type { CheckerClass } from '../../facts/checker.ts';
import { EXIT, type ExitCode, usageError } from '../../io/exit.ts';
import { commandLine, flag, shown } from '../../io/invocation.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { loadSystem, systemSource, type SystemSource } from '../../loading/systems.ts';
import { WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { mutantsMarkdown } from '../../report/campaigns/mutants-markdown.ts';
import { mutantsText } from '../../report/campaigns/mutants-text.ts';
import { mutantsTests } from '../../report/machine/mutants-tests.ts';
import { figuresOf } from '../../campaign/mutants/kills.ts';
import { searchPlan } from '../../campaign/mutants/search-plan.ts';
import { whyUnreachable } from '../../campaign/mutants/unreachable.ts';
import { programVersion } from '../../run/version.ts';
import type { Control, Mutant, Profile, System } from '../../system-interface/system.ts';
import { profileOf, unknownName } from '../options/options.ts';
import { tableWidth, textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

export interface MutantsRequest extends HuntRequest {
  /** IDs of mutants and controls. Empty means all. */
  readonly ids: readonly string[];
  /** Undefined means the default for the mutant's difficulty. */
  readonly trials: number | undefined;
  readonly seeds: number | undefined;
  /** The number of seeds for each control. 0 means no controls. */
  readonly controlSeeds: number;
  readonly from: number;
  /** Undefined means that each mutant has its own. */
  readonly profile: string | undefined;
  readonly nodes: number | undefined;
  /** Each run and each trial ends at the first violation of this class or a more severe one. */
  readonly stopAt: CheckerClass;
  readonly system: string | undefined;
}

export async function mutants(request: MutantsRequest, output: Output): Promise<ExitCode> {
  const source = systemSource(request.system);
  const system = await loadSystem(source, WHOLE_PROCESS);
  const result = await resultOf({ request, system }, source, output);
  const error = save(request.out, result, output);
  output.result(
    result,
    () => mutantsText(result, { text: textWidth(), table: tableWidth() }, output.paint),
    () => mutantsTests(result),
  );
  if (error !== null) output.warn(error);
  if (result.interrupted) {
    output.note(
      `finished searches are saved; to continue, run ${commandLine('mutants', '--resume')} with the same options`,
    );
    return EXIT.interrupted;
  }
  return error === null ? exitCodeOf(result) : EXIT.failure;
}

function exitCodeOf({ mutants: tried, controls }: MutantsResult): ExitCode {
  if (controls.some(({ held }) => !held)) return EXIT.violation;
  const reachable = tried.filter(({ unreachable }) => unreachable === null);
  if (reachable.some(({ killed }) => !killed)) return EXIT.violation;
  return reachable.length === 0 && controls.length === 0 ? EXIT.unknown : EXIT.passed;
}

/** Returns an error message, or null if the results were written. */
function save(folder: string, result: MutantsResult, output: Output): string | null {
  const [json, markdown] = [join(folder, 'mutants.json'), join(folder, 'mutants.md')];
  const problem = tryWrite(json, `${JSON.stringify(result, null, 2)}\n`) ?? tryWrite(markdown, mutantsMarkdown(result));
  if (problem !== null) return `cannot write the results to --out ${folder}: ${problem}`;
  output.note(`results written to ${shown(markdown)} and ${shown(json)}`);
  return null;
}

/** What all searches of the table have in common. */
interface Table {
  readonly request: MutantsRequest;
  readonly system: System;
}

async function resultOf(table: Table, source: SystemSource, output: Output): Promise<MutantsResult> {
  checkRequest(table);
  const { request, system } = table;
  const { ids, controlSeeds, profile = null, nodes = null, stopAt, from } = request;
  const startMs = performance.now();
  const isWanted = ({ id }: { readonly id: string }): boolean => ids.length === 0 || ids.includes(id);
  const chosen = system.mutants.filter(isWanted);
  const controls = controlSeeds === 0 ? [] : (system.controls ?? []).filter(isWanted);
  const trials = chosen.flatMap((mutant) => trialsOf(mutant, table));
  const wanted = [...trials, ...controls.map((control) => trialOf(control, table))];
  const ends = await hunt(wanted, source, system, request, output);
  const mutantResults = chosen.flatMap((mutant) => mutantResult(mutant, table, ends) ?? []);
  return {
    system: system.name,
    programVersion,
    profile,
    nodes,
    stopAt,
    from,
    mutants: mutantResults,
    controls: controls.flatMap((control) => controlResult(control, table, ends) ?? []),
    checkers: checkersOf(mutantResults, system.checkers ?? []),
    leftOut: system.leftOut ?? [],
    seeds: seedsOf(ends),
    events: [...ends.values()].reduce((sum, { events }) => sum + events, 0),
    wallSeconds: Math.round(performance.now() - startMs) / 1000,
    interrupted: ends.size < wanted.length,
  };
}

function checkRequest({ request: { ids, profile }, system }: Table): void {
  const known = [...system.mutants, ...(system.controls ?? [])].map(({ id }) => id);
  for (const id of ids)
    if (!known.includes(id)) throw unknownName('mutants', id, `mutant or control of ${system.name}`, known);
  if (profile !== undefined && profileOf(system, profile).beyondModel === true) {
    throw usageError(
      `--profile ${profile} includes faults that ${system.name} does not promise to tolerate, ` +
        'so a violation there proves nothing about a mutant',
    );
  }
}

function profileFor({ profile }: Mutant, { request, system }: Table): Profile {
  return profileOf(system, request.profile ?? profile);
}

function unreachable(mutant: Mutant, table: Table): string | null {
  return whyUnreachable(mutant.needs, profileFor(mutant, table), table.request.nodes);
}

/** Empty if no run of the profile can show the mutant. */
function trialsOf(mutant: Mutant, table: Table): readonly SearchTask[] {
  if (unreachable(mutant, table) !== null) return [];
  const { stopAt, from, nodes } = table.request;
  const { trials, seeds } = searchPlan(mutant.difficulty, table.request);
  const profile = profileFor(mutant, table).name;
  return Array.from({ length: trials }, (_, number): SearchTask => ({
    id: mutant.id,
    profile,
    nodes: nodes ?? null,
    from: from + number * seeds,
    seeds,
    stopAt,
    until: stopAt,
    goal: null,
  }));
}

function trialOf(control: Control, { request, system }: Table): SearchTask {
  const { from, nodes, controlSeeds: seeds } = request;
  const [stopAt, goal] =
    control.expect === 'silent' ? (['rule', control.shownBy] as const) : (['outcome', null] as const);
  // A control always uses its own profile, because others may not cause the behaviour.
  const profile = profileOf(system, control.profile).name;
  return {
    id: control.id,
    profile,
    nodes: nodes ?? null,
    from,
    seeds,
    stopAt,
    until: stopAt === 'rule' ? 'any' : stopAt,
    goal,
  };
}

/** Undefined if the command was interrupted before all trials were finished. */
function mutantResult(mutant: Mutant, table: Table, ends: Hunted): MutantResult | undefined {
  const tasks = trialsOf(mutant, table);
  const own = tasks.flatMap((task) => ends.get(keyOf(task)) ?? []);
  if (own.length < tasks.length) return undefined;
  const trials = own.map(({ trial }) => trial);
  const counts = own.flatMap(({ tookEffect }) => tookEffect ?? []);
  const { id, area, difficulty, explanation, source } = mutant;
  const profile = profileFor(mutant, table).name;
  const [found] = trials.flatMap((trial) => trial[table.request.stopAt] ?? []);
  return {
    id,
    area,
    difficulty,
    explanation,
    source,
    profile,
    unreachable: unreachable(mutant, table),
    ...figuresOf(trials, table.request.stopAt),
    seedsPerTrial: tasks[0]?.seeds ?? 0,
    tookEffect: counts.length === 0 || counts.length < own.length ? null : counts.reduce((sum, count) => sum + count),
    seconds: medianSeconds(own),
    replay: found === undefined ? null : replay(id, profile, found.seed, table),
  };
}

/** Rounded to milliseconds. */
function medianSeconds(ends: readonly SearchEnd[]): number | null {
  const known = ends.flatMap(({ seconds }) => seconds ?? []).sort((one, other) => one - other);
  const median = known[(known.length - 1) >> 1];
  return median === undefined || known.length < ends.length ? null : Math.round(median * 1000) / 1000;
}

function replay(id: string, profile: string, seed: number, table: Table): string {
  const { system, nodes, stopAt } = table.request;
  const isDefault = profile === table.system.profiles[0]?.name;
  return commandLine(
    'replay',
    ...flag('--system', system),
    '--break',
    id,
    ...flag('--profile', isDefault ? undefined : profile),
    ...flag('--nodes', nodes),
    '--seed',
    seed,
    '--stop-at',
    stopAt,
  );
}

function controlResult(control: Control, table: Table, ends: Hunted): ControlResult | undefined {
  const task = trialOf(control, table);
  const end = ends.get(keyOf(task));
  if (end === undefined) return undefined;
  const { id, explanation, source, expect, shownBy } = control;
  const first = expect === 'silent' ? end.first : end.trial.outcome;
  return {
    id,
    explanation,
    source,
    profile: task.profile,
    expect,
    shownBy,
    held: expect === 'silent' ? first === null && end.shown > 0 : first !== null,
    silent: end.first === null,
    seeds: end.seeds,
    shown: expect === 'silent' ? end.shown : null,
    by: first?.by ?? null,
    seedsToSpeak: first?.seeds ?? null,
  };
}
