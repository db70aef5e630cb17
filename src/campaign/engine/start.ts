/** Starts a new campaign or resumes a stored one, and runs it to its end. The command and `runCampaign` share this. */
import { isDeepStrictEqual } from 'node:util';
import { usageError } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { knownSystems } from '../../loading/systems.ts';
import type { StoredSettings } from '../store/settings.ts';
import { loadSqlite } from '../store/sqlite.ts';
import { Store } from '../store/store.ts';
import type { CampaignRow } from '../store/stored-campaign.ts';
import { type Caller, type CampaignContext, contextOf } from './context.ts';
import { newRequest } from './new-request.ts';
import type { CampaignOptions } from './options.ts';
import { newSubject, settingsOf, subjectOf, whatChanged } from './prepare.ts';
import { checkFolder } from './records/write-record.ts';
import type { CampaignRequest, LocalOptions } from './request.ts';
import { runPrepared, type FinishedCampaign, type PreparedInStore } from './run-prepared.ts';
import { requestOf } from './stored-request.ts';

export async function runCampaignFor(caller: Caller, options: CampaignOptions): Promise<FinishedCampaign> {
  const request = newRequest(options, caller);
  const context = contextOf(caller, options);
  return options.resume === undefined ? start(request, context) : resume(options.resume, request, context);
}

async function start(request: CampaignRequest, context: CampaignContext): Promise<FinishedCampaign> {
  const subject = await newSubject(request, context);
  const settings = settingsOf(request, subject);
  const sqlite = loadSqlite();
  if (!sqlite.ok && !request.continues) {
    context.warn(`--resume, list, show, compare and merge will not know this campaign, because ${sqlite.reason}`);
    return runPrepared({ request, subject, settings, writer: null, earlier: null }, context);
  }
  const store = new Store(request.out, 'create', request.commandLine);
  try {
    const earlier = request.continues ? lastLike(settings, store) : undefined;
    const changed = earlier === undefined ? null : whatChanged(store, earlier, request, subject);
    if (changed !== null) context.note(`campaign ${earlier?.id ?? ''}: ${changed}; a new campaign starts`);
    const prepared =
      earlier === undefined || changed !== null
        ? { request, subject, settings, writer: store.begin(settings), earlier: null }
        : await prepareResumed(store, earlier, request, context);
    return await runPrepared(prepared, context);
  } finally {
    store.close();
  }
}

/** Returns the latest campaign with the same settings, whether or not it is complete. */
function lastLike(settings: StoredSettings, store: Store): CampaignRow | undefined {
  return store.rows().findLast((row) => isDeepStrictEqual(row.settings, settings));
}

/** Continues a stored campaign, given by its number or as the latest one. */
async function resume(
  given: number | 'last',
  place: LocalOptions,
  context: CampaignContext,
): Promise<FinishedCampaign> {
  const store = new Store(place.out, 'write', place.commandLine);
  try {
    const row = store.row(given === 'last' ? store.last() : given);
    return await runPrepared(await prepareResumed(store, row, place, context), context);
  } finally {
    store.close();
  }
}

/** Prepares the continuation of a stored campaign. Throws if it cannot be continued. */
export async function prepareResumed(
  store: Store,
  row: CampaignRow,
  place: LocalOptions,
  context: CampaignContext,
): Promise<PreparedInStore> {
  const { id, settings } = row;
  if (settings.merged) {
    throw usageError(`--resume ${id}: merge created this campaign from others, so there is nothing to continue`);
  }
  const request = requestOf(settings, place);
  const subject = {
    ...(await subjectOf(request, context.scope)),
    known: new Map(Object.entries(settings.knownSignatures)),
  };
  // The campaign may overwrite its own pages.
  checkFolder({ ...request, force: true }, knownSystems(subject.system), context.reporterFiles);
  await store.refuseRunning(id);
  const changed = whatChanged(store, row, request, subject);
  if (changed !== null) {
    throw usageError(
      `--resume ${id}: ${changed}; start a new campaign with the same options: ` +
        `${request.commandLine('campaign', '--out', shown(request.out))} ...`,
    );
  }
  const earlier = { campaign: store.read(id), corpus: store.corpus(row, knownSystems(subject.system)) };
  return { request, subject, settings, writer: store.takeOver(earlier.campaign, earlier.corpus), earlier };
}
