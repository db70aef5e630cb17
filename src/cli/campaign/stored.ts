/**
 * `list`, `show`, `compare` and `merge`: the commands for stored campaigns.
 */
import { afterFindings } from '../../campaign/engine/out-folder/advice.ts';
import { storedSummary } from '../../campaign/engine/out-folder/summary.ts';
import { DEFAULT_OUT } from '../../campaign/engine/request.ts';
import { requestOf } from '../../campaign/engine/stored-request.ts';
import { listed } from '../../campaign/engine/stored/listed.ts';
import { mergeCampaigns } from '../../campaign/engine/stored/merge.ts';
import { campaignName, findCampaign } from '../../campaign/engine/stored/references.ts';
import { differences } from '../../campaign/engine/stored/what-ran.ts';
import { compareCampaigns } from '../../campaign/results/compare.ts';
import { Store } from '../../campaign/store/store.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { flag, shown } from '../../io/invocation.ts';
import { campaignsText, comparisonText, storedHeading } from '../../report/campaigns/campaigns-text.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { printResult } from './print-result.ts';

export function list(out: string, output: Output): ExitCode {
  const campaigns = new Store(out, 'read', commandLine).rows().map(listed);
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
  const { store, id } = findCampaign(given, { out, commandLine });
  const stored = store.read(id, { forSummary: true });
  const place = { out: store.folder, commandLine };
  const summary = storedSummary(stored, place);
  const next = afterFindings(requestOf(stored.row.settings, place), id, summary, stored.shrunk);
  printResult(summary, next, output, [storedHeading(listed(stored.row), output.paint)]);
  return EXIT.passed;
}

/** Returns the exit code for a violation if the later campaign has new violations. */
export function compare(before: string, after: string, out: string, output: Output): ExitCode {
  const read = (given: string) => {
    const part = findCampaign(given, { out, commandLine });
    const stored = part.store.read(part.id, { forSummary: true });
    return {
      name: campaignName(part),
      row: stored.row,
      campaign: listed(stored.row),
      summary: storedSummary(stored, { out: part.store.folder, commandLine }),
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

export function merge(given: readonly string[], out: string, output: Output): ExitCode {
  const { summary, next, problem, exitCode } = mergeCampaigns(given, { out, commandLine }, output);
  printResult(summary, next, output);
  if (problem !== null) output.warn(problem);
  return exitCode;
}
