/**
 * `campaign`: runs seeds on all cores until all are done, the time is up or the user interrupts it, and saves
 * what it finds. `--resume` continues a campaign that was interrupted or killed.
 */
import { isDeepStrictEqual } from 'node:util';
import { type ExitCode, usageError } from '../../io/exit.ts';
import { commandLine, shown } from '../../io/invocation.ts';
import type { Output } from '../terminal/output.ts';
import type { StoredSettings } from '../../campaign/store/settings.ts';
import { loadSqlite } from '../../campaign/store/sqlite.ts';
import { Store } from '../../campaign/store/store.ts';
import type { CampaignRow } from '../../campaign/store/stored-campaign.ts';
import { knownSystems } from '../../loading/systems.ts';
import { conduct, type Prepared, type PreparedInStore } from '../../campaign/engine/conduct.ts';
import { requestOf } from '../../campaign/engine/kept-request.ts';
import { checkFolder } from '../../campaign/engine/records/leave-record.ts';
import { newSubject, settingsOf, subjectOf, whatChanged } from '../../campaign/engine/prepare.ts';
import type { CampaignRequest, Place } from '../../campaign/engine/request.ts';
import { printResult } from '../../campaign/engine/records/summary.ts';

export async function campaign(request: CampaignRequest, output: Output): Promise<ExitCode> {
  const subject = await newSubject(request, output);
  const settings = settingsOf(request, subject);
  const sqlite = loadSqlite();
  if (!sqlite.ok && !request.continues) {
    output.warn(`--resume, list, show, compare and merge will not know this campaign, because ${sqlite.reason}`);
    return conductAndPrint({ request, subject, settings, writer: null, begun: null }, null, output);
  }
  const store = new Store(request.out, 'create');
  const begun = request.continues ? lastLike(settings, store) : undefined;
  const changed = begun === undefined ? null : whatChanged(store, begun, request, subject);
  if (changed !== null) output.note(`campaign ${begun?.id ?? ''}: ${changed}; a new campaign starts`);
  const prepared =
    begun === undefined || changed !== null
      ? { request, subject, settings, writer: store.begin(settings), begun: null }
      : await goOn(store, begun, request, output);
  return conductAndPrint(prepared, store, output);
}

/** Returns the latest campaign with the same settings, whether or not it is complete. */
function lastLike(settings: StoredSettings, store: Store): CampaignRow | undefined {
  return store.rows().findLast((row) => isDeepStrictEqual(row.settings, settings));
}

/** Continues a stored campaign, given by its number or as the latest one. */
export async function resume(given: number | 'last', place: Place, output: Output): Promise<ExitCode> {
  const store = new Store(place.out, 'write');
  return conductAndPrint(
    await goOn(store, store.row(given === 'last' ? store.last() : given), place, output),
    store,
    output,
  );
}

/** Prepares the continuation of a stored campaign. Throws if it cannot be continued. */
export async function goOn(store: Store, row: CampaignRow, place: Place, output: Output): Promise<PreparedInStore> {
  const { id, settings } = row;
  if (settings.merged)
    throw usageError(`--resume ${id}: merge created this campaign from others, so there is nothing to continue`);
  const request = requestOf(settings, place);
  const subject = { ...(await subjectOf(request)), known: new Map(Object.entries(settings.knownSignatures)) };
  // The campaign may overwrite its own pages.
  checkFolder({ ...request, force: true }, knownSystems(subject.system), output.reporterFiles());
  await store.refuseRunning(id);
  const changed = whatChanged(store, row, request, subject);
  if (changed !== null) {
    throw usageError(
      `--resume ${id}: ${changed}; start a new campaign with the same options: ` +
        `${commandLine('campaign', '--out', shown(request.out))} ...`,
    );
  }
  const begun = { campaign: store.read(id), corpus: store.corpus(row, knownSystems(subject.system)) };
  return { request, subject, settings, writer: store.takeOver(begun.campaign, begun.corpus), begun };
}

async function conductAndPrint(prepared: Prepared, store: Store | null, output: Output): Promise<ExitCode> {
  const { code } = await conduct(prepared, output, ({ summary, next }) => {
    printResult(summary, next, output);
  });
  store?.close();
  return code;
}
