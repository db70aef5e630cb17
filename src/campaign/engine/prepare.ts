/**
 * Prepares a campaign: loads its system and the known bugs, and checks whether the seeds of a stored campaign
 * still stand for the same runs.
 */
import { resolve } from 'node:path';
import { printable } from '../../base/printable.ts';
import { usageError } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { trapped } from '../../io/trap.ts';
import { checkValues } from '../../loading/fixed-values.ts';
import { checkMutant, profileOf, swarmOptions } from '../../loading/run-options.ts';
import { knownSystems, loadSystem, systemSource, type SystemSource } from '../../loading/systems.ts';
import type { CodeScope } from '../../loading/user-code.ts';
import { programVersion } from '../../run/version.ts';
import { findVariant } from '../../system-interface/variants.ts';
import { whyUnreachable } from '../mutants/unreachable.ts';
import type { StoredSettings } from '../store/settings.ts';
import type { Store } from '../store/store.ts';
import type { CampaignRow } from '../store/stored-campaign.ts';
import { runSeed } from '../workers/batch.ts';
import type { CampaignContext } from './context.ts';
import { knownBugs } from './known-cases.ts';
import { checkFolder } from './records/write-record.ts';
import { type CampaignRequest, type CampaignSubject, DEFAULT_SHRINK_ATTEMPTS } from './request.ts';
import { keptRequest } from './stored-request.ts';
import { subjectName } from './subject-name.ts';

/** Loads the system of a request, without the known bugs. */
export async function subjectOf(request: CampaignRequest, scope: CodeScope): Promise<CampaignSubject> {
  const source = systemSource(request.system);
  if (request.queue !== undefined) await checkQueue(request.queue, source);
  const system = await loadSystem(source, scope);
  return {
    source,
    system,
    profile: profileOf(system, request.profile),
    known: new Map(),
    runUserCode: (body) => scope.run(`--system ${request.system ?? ''}`, body),
  };
}

/** Workers on other machines have only the built-in systems, and never execute code from a queue. */
async function checkQueue(queue: string, source: SystemSource): Promise<void> {
  if (source.type !== 'name') {
    throw usageError(
      `--queue: workers do not execute code that they receive, such as ${shown(source.file)}; ` +
        'run a --shard on each machine instead',
    );
  }
  const { connect, libraries } = await import('../queue/redis.ts');
  (await connect(queue, await libraries())).disconnect();
}

/** Loads the system and the known bugs of a new campaign. Throws if the options are invalid. */
export async function newSubject(request: CampaignRequest, context: CampaignContext): Promise<CampaignSubject> {
  const subject = await subjectOf(request, context.scope);
  const { system, profile, runUserCode } = subject;
  const { mutant, nodes, fixed, fixedBy = new Map<string, string>(), guided, known } = request;
  checkMutant(system, mutant);
  if (fixed !== undefined) {
    runUserCode(() => {
      checkValues(system, profile, swarmOptions(mutant, nodes, fixed), fixedBy);
    });
  }
  checkFolder(request, knownSystems(system), context.reporterFiles);
  if (guided && system.cover === undefined) {
    throw usageError(
      `--guided: ${system.name} does not say which situations its clusters are in (it has no \`cover\`); ` +
        'remove --guided',
    );
  }
  const { checkersOff = [] } = system;
  if (checkersOff.length > 0) {
    const names = checkersOff.map(({ name, missing }) => `${name} (${missing.join(', ')})`);
    context.note(
      `${printable(system.name)} does not describe everything that checkers need, so these are off: ` +
        printable(names.join(', ')),
    );
  }
  if (system.isRepeatable === false) {
    context.note(
      `the runs of ${printable(subjectName(system, request.system))} can't be repeated, ` +
        'so they are judged and recorded, but not shrunk',
    );
  }
  if (known === undefined) return subject;
  return { ...subject, known: knownBugs(known, subject, mutant, knownSystems(system), context) };
}

export function settingsOf(request: CampaignRequest, { system, profile, known }: CampaignSubject): StoredSettings {
  const { mutant, nodes, shrinkAttempts = DEFAULT_SHRINK_ATTEMPTS } = request;
  return {
    ...keptRequest(request),
    knownSignatures: Object.fromEntries([...known].map(([signature, file]) => [signature, resolve(file)])),
    merged: false,
    setup: {
      system: system.name,
      profile: profile.name,
      mutant: mutant ?? null,
      unreachable: mutant === undefined ? null : whyUnreachable(findVariant(system, mutant)?.needs, profile, nodes),
      beyondModel: profile.beyondModel === true,
      shrinkAttempts,
    },
  };
}

/**
 * Returns why the seeds of a stored campaign stand for different runs than before, or null if they do not.
 * Another version always changes the runs. The code can also change without a new version, so the first seeds
 * are run again and compared.
 */
export function whatChanged(
  store: Store,
  row: CampaignRow,
  request: CampaignRequest,
  { source, system, profile, runUserCode }: CampaignSubject,
): string | null {
  const version = row.program_version;
  if (version !== programVersion) {
    return `it was started by version ${version}, and the same seed is a different run in ${programVersion}`;
  }
  const spec = {
    source,
    profile: profile.name,
    stopAt: request.stopAt,
    swarm: swarmOptions(request.mutant, request.nodes, request.fixed),
  };
  const first = store.firstOutcomes(row.id);
  if (first.length === 0 && row.seeds > 0) return 'the program failed on all of its seeds';
  const other = first.find(({ seed, digest }) => {
    const result = runUserCode(() => trapped(() => runSeed({ spec, from: seed, count: 1 }, seed, system)));
    return result.type === 'broken' || result.outcome.digest !== digest;
  });
  return other === undefined
    ? null
    : `the program or its system has changed since: seed ${other.seed} is now a different run`;
}
