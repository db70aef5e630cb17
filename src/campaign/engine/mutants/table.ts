/** The table of mutants: which searches it needs, and how their results become its rows. */
import type { CheckerClass } from '../../../facts/checker.ts';
import { usageError } from '../../../io/exit.ts';
import { type CommandLine, flag } from '../../../io/invocation.ts';
import { profileOf, unknownName } from '../../../loading/run-options.ts';
import { programVersion } from '../../../run/version.ts';
import type { Control, Mutant, Profile, System } from '../../../system-interface/system.ts';
import { figuresOf } from '../../mutants/kills.ts';
import { searchPlan } from '../../mutants/search-plan.ts';
import { whyUnreachable } from '../../mutants/unreachable.ts';
import { checkersOf, type ControlResult, type MutantResult, type MutantsResult } from '../../results/mutants-result.ts';
import { type Hunted, type HuntRequest, seedsOf } from './hunt.ts';
import { keyOf, type SearchEnd, type SearchTask } from './search-log.ts';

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

/** What all searches of the table have in common. */
export interface Table {
  readonly request: MutantsRequest;
  readonly system: System;
  /** Creates the commands that replay the runs. */
  readonly commandLine: CommandLine;
}

/** Returns the searches for all rows. Throws if the request names something that the system does not have. */
export function searchesOf(table: Table): readonly SearchTask[] {
  checkRequest(table);
  const { chosen, controls } = rowsOf(table);
  return [
    ...chosen.flatMap((mutant) => trialsOf(mutant, table)),
    ...controls.map((control) => trialOf(control, table)),
  ];
}

function rowsOf({ request: { ids, controlSeeds }, system }: Table): {
  readonly chosen: readonly Mutant[];
  readonly controls: readonly Control[];
} {
  const isWanted = ({ id }: { readonly id: string }): boolean => ids.length === 0 || ids.includes(id);
  const controls = controlSeeds === 0 ? [] : (system.controls ?? []).filter(isWanted);
  return { chosen: system.mutants.filter(isWanted), controls };
}

/** Rows whose searches are not all finished are left out. */
export function tableResult(table: Table, ends: Hunted, wallSeconds: number): MutantsResult {
  const { request, system } = table;
  const { profile = null, nodes = null, stopAt, from } = request;
  const { chosen, controls } = rowsOf(table);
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
    wallSeconds,
    interrupted: ends.size < searchesOf(table).length,
  };
}

function checkRequest({ request: { ids, profile }, system }: Table): void {
  const known = [...system.mutants, ...(system.controls ?? [])].map(({ id }) => id);
  for (const id of ids) {
    if (!known.includes(id)) throw unknownName('mutants', id, `mutant or control of ${system.name}`, known);
  }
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
  return table.commandLine(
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
