/**
 * `list`, `show` and `compare`: print information about stored campaigns.
 */
import { compareCampaigns } from '../../campaign/results/compare.ts';
import {
  campaignsText,
  comparisonText,
  type ListedCampaign,
  storedHeading,
} from '../../report/campaigns/campaigns-text.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { commandLine, flag, shown } from '../../io/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import { DEFAULT_OUT } from '../options/options.ts';
import type { Output } from '../terminal/output.ts';
import { Store } from '../../campaign/store/store.ts';
import type { CampaignRow } from '../../campaign/store/stored-campaign.ts';
import { afterFindings } from '../../campaign/engine/records/advice.ts';
import { requestOf } from '../../campaign/engine/kept-request.ts';
import { campaignName, findCampaign } from '../../campaign/engine/stored/references.ts';
import { storedSummary, printResult } from '../../campaign/engine/records/summary.ts';
import { differences } from '../../campaign/engine/stored/what-ran.ts';

export function list(out: string, output: Output): ExitCode {
  const campaigns = new Store(out, 'read').rows().map(listed);
  const place = flag('--out', out === DEFAULT_OUT ? undefined : shown(out));
  const cut = campaigns.findLast(({ status }) => status !== 'ended');
  const last = campaigns.at(-1);
  output.result(campaigns, () =>
    campaignsText(
      campaigns,
      [
        ...(cut === undefined
          ? []
          : [[commandLine('campaign', '--resume', cut.id, ...place), `Continue campaign ${cut.id}`] as const]),
        ...(last === undefined
          ? []
          : [[commandLine('show', last.id, ...place), 'Show the results of the last campaign'] as const]),
      ],
      textWidth(),
      output.paint,
    ),
  );
  return EXIT.passed;
}

export function show(given: string, out: string, output: Output): ExitCode {
  const { store, id } = findCampaign(given, out);
  const stored = store.read(id, { toTell: true });
  const summary = storedSummary(stored, store.folder);
  const next = afterFindings(requestOf(stored.row.settings, { out: store.folder }), id, summary, stored.shrunk);
  printResult(summary, next, output, [storedHeading(listed(stored.row), output.paint)]);
  return EXIT.passed;
}

/** Returns the exit code for a violation if the later campaign has new violations. */
export function compare(before: string, after: string, out: string, output: Output): ExitCode {
  const read = (given: string) => {
    const part = findCampaign(given, out);
    const stored = part.store.read(part.id, { toTell: true });
    return {
      name: campaignName(part),
      row: stored.row,
      campaign: listed(stored.row),
      summary: storedSummary(stored, part.store.folder),
    };
  };
  const [one, other] = [read(before), read(after)];
  const comparison = {
    differentSettings: differences(one.row, other.row),
    ...compareCampaigns(one.summary, other.summary),
  };
  output.result({ before: one.campaign, after: other.campaign, ...comparison }, () =>
    comparisonText(comparison, one, other, textWidth(), output.paint),
  );
  return comparison.new.length > 0 ? EXIT.violation : EXIT.passed;
}

/** Converts a stored campaign to a line of the list. */
export function listed(row: CampaignRow): ListedCampaign {
  const {
    id,
    started: begun,
    updated,
    status,
    system,
    profile,
    mutant,
    program_version: programVersion,
    first_seed: firstSeed,
  } = row;
  const {
    seeds,
    passed,
    failed,
    known_failures: knownFailures,
    unknown,
    digest,
    settings: { guided, shard, merged },
  } = row;
  return {
    id,
    begun,
    updated,
    status,
    system,
    profile,
    mutant,
    guided,
    shard: shard === null ? null : `${shard.index}/${shard.of}`,
    merged,
    programVersion,
    firstSeed,
    seeds,
    passed,
    failed,
    knownFailures,
    unknown,
    digest,
  };
}
