/**
 * The rounds of an endless campaign: chooses the next round, and collects the known violations. Everything is
 * derived from the store, so the campaign can be stopped or killed at any time, and started again.
 */
import { join } from 'node:path';
import { shown } from '../../io/invocation.ts';
import type { Messages } from '../../io/messages.ts';
import { profileOf } from '../../loading/run-options.ts';
import { valueTexts } from '../../loading/value-texts.ts';
import type { Profile, System } from '../../system-interface/system.ts';
import type { CampaignSummary } from '../results/summary-type.ts';
import type { RoundOf, Series } from '../store/series.ts';
import type { Store } from '../store/store.ts';
import type { CampaignContext } from './context.ts';
import { storedCases } from './out-folder/saved-cases.ts';
import { settingsOf, whatChanged } from './prepare.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';
import type { PreparedInStore } from './run-prepared.ts';
import { prepareResumed } from './start.ts';
import { requestOf } from './stored-request.ts';

/** The default duration of a round. */
const ROUND_SECONDS = 600;

export class Rounds {
  readonly series: Series;
  /** For each signature, the file of a case that shows it. */
  readonly known: Map<string, string>;
  private readonly request: CampaignRequest;
  private readonly subject: CampaignSubject;
  private readonly store: Store;
  private readonly round: RoundOf;
  /** The profiles, which are used in turn. */
  private readonly profiles: readonly Profile[];
  private turn: number;
  /** The latest round that this process knows of. */
  private last: number | undefined;
  private isCut: boolean;

  constructor(request: CampaignRequest, subject: CampaignSubject, store: Store, messages: Messages) {
    const { system, profile } = subject;
    this.request = request;
    this.subject = subject;
    this.store = store;
    this.series = store.series(nameOf(request, system));
    this.last = this.series.last();
    const row = this.last === undefined ? null : store.row(this.last);
    const changed =
      row === null
        ? null
        : whatChanged(store, row, requestOf(row.settings, request), {
            ...subject,
            profile: profileOf(system, row.profile),
          });
    if (changed !== null) {
      messages.note(
        `campaign ${this.last ?? ''}: ${changed}; ` +
          'so all seeds are run again, and violations that were found before count as new',
      );
    }
    this.round = { series: this.series.name, generation: (row?.generation ?? 0) + (changed === null ? 0 : 1) };
    this.profiles =
      request.profile === undefined ? system.profiles.filter(({ beyondModel }) => beyondModel !== true) : [profile];
    this.turn = this.profiles.findIndex((each) => each.name === row?.profile) + 1;
    this.isCut = changed === null && row !== null && row.status !== 'ended';
    this.known = new Map([...this.foundBefore(), ...subject.known]);
  }

  /** Returns the interrupted round, or a new one. It lasts at most `secondsLeft`. */
  async next(secondsLeft: number, context: CampaignContext): Promise<PreparedInStore> {
    const { request, store, series, round, last } = this;
    const newest = series.last();
    if (newest !== undefined && (newest !== last || this.isCut)) await store.refuseRunning(newest);
    if (this.isCut && newest !== undefined) {
      this.isCut = false;
      const cut = await prepareResumed(store, store.row(newest), request, context);
      const most = (cut.earlier?.campaign.row.wall_seconds ?? 0) + secondsLeft;
      return { ...cut, request: { ...cut.request, seconds: finite(Math.min(cut.request.seconds ?? Infinity, most)) } };
    }
    const profile = this.profiles[this.turn++ % this.profiles.length] ?? this.subject.profile;
    const seconds = Math.min(request.seconds ?? (request.seeds === undefined ? ROUND_SECONDS : Infinity), secondsLeft);
    const from = series.nextSeeds(round.generation).get(profile.name) ?? request.from;
    const own: CampaignRequest = {
      ...request,
      profile: profile.name,
      from,
      stopOnFirst: true,
      seconds: finite(seconds),
    };
    const subject = { ...this.subject, profile, known: new Map(this.known) };
    const settings = settingsOf(own, subject);
    const writer = store.begin(settings, round);
    this.last = writer.id;
    return { request: own, subject, settings, writer, earlier: null };
  }

  /** Adds the new violations of a round to the known ones. */
  finish(id: number, { signatures, violations }: CampaignSummary): void {
    for (const { signature, known, shrunk } of signatures) {
      const found = violations.find((violation) => violation.signature === signature);
      if (known === null) this.known.set(signature, shrunk?.file ?? found?.case ?? '');
    }
    this.store.thin(id);
  }

  /**
   * Returns the violations that earlier rounds found. Those that were given with --known at that time are
   * left out, because the user may have changed this option.
   */
  private foundBefore(): readonly (readonly [signature: string, file: string])[] {
    const { store, request } = this;
    return this.series.found(this.round.generation).flatMap(({ signature, campaign, seed, shrunk }) => {
      const { settings } = store.row(campaign);
      if (settings.knownSignatures[signature] !== undefined) return [];
      const file = shrunk === null ? storedCases(settings, request).pathOf(seed) : join(store.folder, shrunk);
      return [[signature, shown(file)] as const];
    });
  }
}

/** Returns the name of the series. Rounds with the same name belong to the same endless campaign. */
function nameOf({ mutant, nodes, fixed, stopAt, guided }: CampaignRequest, { name }: System): string {
  return [
    name,
    mutant ?? 'correct',
    `nodes ${nodes ?? 'as drawn'}`,
    `stop at ${stopAt}`,
    ...valueTexts(fixed),
    ...(guided ? ['guided'] : []),
  ].join(', ');
}

function finite(seconds: number): number | undefined {
  return Number.isFinite(seconds) ? seconds : undefined;
}
