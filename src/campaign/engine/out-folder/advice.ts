/**
 * The commands that a campaign suggests at its end. They repeat the options that decide what a seed means.
 */
import { flag, shown, type Words } from '../../../io/invocation.ts';
import { DEFAULT_STOP_AT } from '../../../loading/run-options.ts';
import { valueWords } from '../../../loading/value-texts.ts';
import type { Advice } from '../../../report/terminal/advice.ts';
import type { System } from '../../../system-interface/system.ts';
import { findVariant } from '../../../system-interface/variants.ts';
import { noteworthyViolations } from '../../results/summary.ts';
import type { CampaignSummary, FoundViolation } from '../../results/summary-type.ts';
import { type CampaignRequest, DEFAULT_OUT } from '../request.ts';

/** Returns the command that replays this seed with the settings of the campaign. */
export function replaySeed(request: CampaignRequest, seed: number): string {
  return request.commandLine('replay', '--seed', seed, ...drawWords(request));
}

/**
 * Returns a command that repeats this run if its case could not be saved. For a guided campaign, it repeats
 * the whole search up to this run.
 */
export function runAgain(request: CampaignRequest, number: number): string {
  if (!request.guided) return replaySeed(request, number);
  return campaignLine(request, ...fromWords(request), '--seeds', number - request.from + 1);
}

/**
 * Suggests the next commands. `id` is the number of the stored campaign, or null if it is not stored.
 * `shrunk` contains the shrunk cases by signature.
 */
export function nextCommands(
  request: CampaignRequest,
  id: number | null,
  summary: CampaignSummary,
  system: System,
  shrunk: ShrunkBySignature,
): Advice {
  const found = afterFindings(request, id, summary, shrunk);
  if (found.length > 0) return found;
  return summary.seeds === 0 ? [againForLonger(request)] : afterPassing(request, summary, system);
}

type ShrunkBySignature = ReadonlyMap<string, { readonly playable: boolean }>;

/** Suggests how to resume the campaign and examine its violations. Empty if it is complete and passed. */
export function afterFindings(
  request: CampaignRequest,
  id: number | null,
  summary: CampaignSummary,
  shrunk: ShrunkBySignature,
): Advice {
  const isCut = id !== null && (summary.interrupted || summary.error !== undefined);
  const resume = request.commandLine('campaign', '--resume', id ?? '', ...outWords(request));
  return [...(isCut ? [[resume, 'Resume the campaign'] as const] : []), ...ofFindings(request, summary, shrunk)];
}

function ofFindings(request: CampaignRequest, summary: CampaignSummary, shrunk: ShrunkBySignature): Advice {
  const [found] = noteworthyViolations(summary.violations);
  const [undecided] = summary.undecided;
  if (found !== undefined) {
    const understand = ofShrunk(request, summary, found.signature, shrunk.get(found.signature)?.playable === true);
    return [...understand, ...afterViolation(request, found, understand.length > 0)];
  }
  return undecided === undefined ? [] : afterUndecided(request, undecided);
}

/**
 * Suggests commands for a shrunk case. `--checker` selects the violation that the campaign found, because the
 * run may contain others.
 */
function ofShrunk(
  { system, commandLine }: CampaignRequest,
  { signatures, violations }: CampaignSummary,
  sought: string,
  isPlayable: boolean,
): Advice {
  const shrunk = signatures.find(({ signature }) => signature === sought)?.shrunk;
  const first = violations.find(({ signature, sameAs }) => signature === sought && sameAs === null);
  if (shrunk === undefined || shrunk === null || first === undefined || first.case === null) return [];
  const same = ['--checker', first.checker, ...flag('--system', system)];
  const script = isPlayable ? ['--scenario', first.case.replace(/\.json$/, '.ts')] : [];
  const more = [
    ...(shrunk.complete ? [] : ['continue shrinking']),
    ...(isPlayable ? ['write the shrunk case as a scenario'] : []),
  ];
  return [
    [commandLine('explain', shrunk.file, ...same), 'See what led to the violation, step by step'],
    ...(more.length === 0
      ? []
      : [
          [commandLine('shrink', first.case, ...same, ...script, '--force'), capitalised(more.join(', and '))] as const,
        ]),
  ];
}

function capitalised(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function afterViolation(request: CampaignRequest, found: FoundViolation, isExplained: boolean): Advice {
  if (found.page !== undefined) return [];
  if (request.guided && found.case === null) return [[found.replay, 'Find the violation again, and save it elsewhere']];
  const unbroken =
    found.case === null ? replaySeed({ ...request, mutant: undefined }, found.seed) : `${found.replay} --break none`;
  return [
    ...(isExplained ? [] : [[`${found.replay} --trace`, 'See every event that led to the violation'] as const]),
    [`${found.replay} --verify`, 'Check that the run is deterministic'],
    ...(request.mutant === undefined ? [] : [[unbroken, 'Run the same faults without the mutant'] as const]),
  ];
}

/** A guided campaign saves the first hundred runs without a verdict, unless writing a file failed. */
function afterUndecided(
  request: CampaignRequest,
  { seed, case: file, replay }: CampaignSummary['undecided'][number],
): Advice {
  if (request.guided && typeof file !== 'string') {
    return [[runAgain(request, seed), 'Repeat the run, and save it elsewhere']];
  }
  return [[`${replay ?? replaySeed(request, seed)} --trace`, 'See why the run has no verdict']];
}

/** Returns the command that repeats the campaign exactly, even if time had limited its length. */
export function sameAgain(request: CampaignRequest, seeds: number): string {
  return campaignLine(request, ...fromWords(request), ...(seeds === 0 ? spanWords(request) : ['--seeds', seeds]));
}

function againForLonger(request: CampaignRequest): Advice[number] {
  return [campaignLine(request, ...fromWords(request), ...spanWords(request)), 'Run these seeds for longer'];
}

function spanWords({ seeds }: CampaignRequest): Words {
  return seeds === undefined ? ['--time', '30s'] : ['--seeds', seeds];
}

function afterPassing(request: CampaignRequest, summary: CampaignSummary, system: System): Advice {
  const mutant = system.mutants.find(({ difficulty }) => difficulty === 'medium') ?? system.mutants[0];
  const last = request.from + summary.seeds - 1;
  const isCorrect = request.mutant === undefined;
  const own = request.mutant === undefined ? undefined : findVariant(system, request.mutant)?.profile;
  return [
    ...(own === undefined || own === summary.profile
      ? []
      : [
          [
            campaignLine({ ...request, profile: own }, '--stop-on-first'),
            `Use the profile that shows this mutant best: ${own}`,
          ] as const,
        ]),
    ...(mutant === undefined || !isCorrect
      ? []
      : [
          [
            campaignLine({ ...request, mutant: mutant.id, known: undefined }, '--stop-on-first'),
            `Test a Raft with a planted bug: ${mutant.explanation}`,
          ] as const,
        ]),
    ...(request.guided || request.calledAs !== undefined
      ? []
      : [[`${replaySeed(request, last)} --trace`, 'See one of these runs as a timeline'] as const]),
    ...(system.mutants.length === 0 || !isCorrect || request.fixed !== undefined
      ? []
      : [
          [
            request.commandLine('mutants', ...placeWords(request)),
            'Break one rule at a time, and count the seeds until each mutant is found',
          ] as const,
        ]),
    [
      campaignLine(request, '--from', last + 1, '--time', '10m'),
      request.guided ? 'Start another search, for longer' : 'Run more seeds, for longer',
    ],
  ];
}

function campaignLine(request: CampaignRequest, ...more: Words): string {
  const called = request.calledAs ?? ['campaign', ...(request.guided ? ['--guided'] : []), ...drawWords(request)];
  return request.commandLine(
    ...called,
    ...more,
    ...outWords(request),
    ...flag('--known', request.known),
    ...flag('--shrink-attempts', request.shrinkAttempts),
  );
}

function outWords({ out }: CampaignRequest): Words {
  return flag('--out', out === DEFAULT_OUT ? undefined : shown(out));
}

function fromWords({ from }: CampaignRequest): Words {
  return flag('--from', from === 0 ? undefined : from);
}

/** Returns the options that decide which run a seed stands for. */
function drawWords(request: CampaignRequest): Words {
  const end = request.stopAt === DEFAULT_STOP_AT ? undefined : request.stopAt;
  return [...placeWords(request), ...flag('--break', request.mutant), ...flag('--stop-at', end)];
}

/** Returns the options for the system and its plans. */
function placeWords({ system, profile, nodes, fixed }: CampaignRequest): Words {
  return [...flag('--system', system), ...flag('--profile', profile), ...flag('--nodes', nodes), ...valueWords(fixed)];
}
