/**
 * `--known`: cases of bugs that are already known. A violation with the same signature counts as the same
 * bug. Cases of another system or mutant are ignored.
 */
import { printable } from '../../base/printable.ts';
import { kindOfPath } from '../../io/input-files.ts';
import { shown } from '../../io/invocation.ts';
import type { Messages } from '../../io/messages.ts';
import { trapped } from '../../io/trap.ts';
import { casesIn, readCase, type ReadCase } from '../../loading/case-files.ts';
import { run } from '../../run/run.ts';
import type { System } from '../../system-interface/system.ts';
import type { CampaignSubject, KnownBugs } from './request.ts';

/**
 * Reads all cases before it runs the first one, so that an invalid file is reported at once. Gives a note if
 * some cases belong to another system or mutant.
 */
export function knownBugs(
  path: string,
  { system, runUserCode }: CampaignSubject,
  mutant: string | undefined,
  systems: readonly System[],
  messages: Messages,
): KnownBugs {
  const files = kindOfPath(path) === 'folder' ? casesIn(path) : [path];
  const all = files.map((file) => readCase(file, systems));
  const ours = all.filter(({ testCase: { plan } }) => plan.system === system.name && plan.mutant === mutant);
  if (ours.length < all.length) {
    const what = `${system.name} ${mutant === undefined ? 'without a mutant' : `with mutant ${mutant}`}`;
    messages.note(
      `--known ${printable(path)}: ` +
        `ignored ${all.length - ours.length} of ${all.length} cases, because they are not of ${printable(what)}`,
    );
  }
  const known = new Map<string, string>();
  for (const each of ours) {
    const signature = signatureOf(each, runUserCode);
    if (signature !== null && !known.has(signature)) known.set(signature, shown(each.file));
  }
  return known;
}

/** Returns the signature that a case expects, or null for none. Without an expectation, it runs the case. */
function signatureOf({ testCase, system }: ReadCase, runUserCode: CampaignSubject['runUserCode']): string | null {
  if (testCase.expect !== undefined) return testCase.expect.signature;
  const { violations } = runUserCode(() => trapped(() => run(testCase, system)));
  return violations[0]?.signature ?? null;
}
