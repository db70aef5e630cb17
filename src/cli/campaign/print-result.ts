/** Prints the summary of a campaign, whether it has just run, was stored, or was merged. */
import type { CampaignSummary } from '../../campaign/results/summary-type.ts';
import { campaignText, headLines } from '../../report/campaigns/campaign-text.ts';
import { campaignTests } from '../../report/ci/campaign-tests.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

/** Prints the result of a campaign, and passes it to reporters. */
export function printResult(
  summary: CampaignSummary,
  next: Advice,
  output: Output,
  heading: readonly string[] = [],
): void {
  const { paint, quiet } = output;
  output.result(
    summary,
    () =>
      [
        ...heading,
        quiet ? headLines(summary, textWidth(), paint).join('\n') : campaignText(summary, next, textWidth(), paint),
      ].join('\n'),
    () => campaignTests(summary),
  );
}
