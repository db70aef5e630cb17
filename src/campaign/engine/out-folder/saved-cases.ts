/**
 * The cases that a campaign saves: their file names, whether the files exist, and the commands that replay
 * them.
 */
import { existsSync, rmSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { shown } from '../../../io/invocation.ts';
import { caseFileName, saveCase, type SeedDraw } from '../../../loading/case-files.ts';
import { systemSource } from '../../../loading/systems.ts';
import type { Case } from '../../../run/cases/case-type.ts';
import type { SavedCase } from '../../results/summary.ts';
import type { StoredSettings } from '../../store/settings.ts';
import type { CampaignRequest, StoreOptions } from '../request.ts';
import { requestOf } from '../stored-request.ts';
import { programFileOf } from '../subject-name.ts';
import { runAgain } from './advice.ts';

const RECORDED = '.recorded.html';

export type SavedCases = ReturnType<typeof savedCases>;

/** `system` and `profile` are names. `known` contains files that a new case must not overwrite. */
export function savedCases(
  request: CampaignRequest,
  { system, profile }: Pick<SeedDraw, 'system' | 'profile'>,
  known: Iterable<string>,
) {
  const folder = resolve(request.out);
  /** The file names of known cases, without their extensions. */
  const taken = new Set(Array.from(known, stemOf));
  const program = programFileOf(request.system);
  const nameOf = (seed: number): string => {
    const { mutant, stopAt, nodes, fixed, guided, from } = request;
    const search = guided ? from : undefined;
    const name = caseFileName({ system, mutant, program, stopAt, profile, nodes, fixed, seed, search });
    const stem = stemOf(name);
    if (!taken.has(stem)) return name;
    let number = 2;
    while (taken.has(`${stem}-${number}`)) number++;
    return `${stem}-${number}.json`;
  };
  const pathOf = (seed: number): string => join(folder, nameOf(seed));
  /** The page of a run that can't be repeated. */
  const pageOf = (seed: number): string => pathOf(seed).replace(/\.json$/, RECORDED);
  return {
    folder,
    nameOf,
    pathOf,
    pageOf,
    /**
     * Throws if the file cannot be written. A page with the same name belongs to the overwritten case, so it is
     * removed.
     */
    save: (seed: number, testCase: Case): void => {
      saveCase(folder, nameOf(seed), testCase, '--out DIR');
      rmSync(pageOf(seed), { force: true });
    },
    find: (seed: number): SavedCase => {
      const path = pathOf(seed);
      const isThere = existsSync(path) && statSync(path).isFile();
      if (!isThere) return { file: null, replay: runAgain(request, seed) };
      const source = systemSource(request.system);
      const own = source.type !== 'name' ? ['--system', shown(source.file)] : [];
      const page = pageOf(seed);
      return {
        file: shown(path),
        replay: request.commandLine('replay', shown(path), ...own),
        ...(existsSync(page) ? { page: shown(page) } : {}),
      };
    },
  };
}

/** Returns the cases of a stored campaign. */
export function storedCases(settings: StoredSettings, place: StoreOptions): SavedCases {
  return savedCases(requestOf(settings, place), settings.setup, Object.values(settings.knownSignatures));
}

/** Returns the part of the file name that a case and its shrunk case have in common. */
function stemOf(file: string): string {
  return basename(file).replace(/(\.shrunk)?\.json$/, '');
}
