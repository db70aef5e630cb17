/**
 * `demo`: shows the main features in a few seconds. It removes one rule from Raft, runs seeds until a checker
 * reports a violation, shrinks and explains the failing run, and opens its page in the browser.
 */
import { accessSync, constants } from 'node:fs';
import { resolve } from 'node:path';
import { assert, present } from '../../base/assert.ts';
import { printable } from '../../base/printable.ts';
import { explain } from '../../debug/explain/explain.ts';
import { shrinkCase } from '../../debug/shrink/shrink-case.ts';
import type { Violation } from '../../facts/checker.ts';
import { EXIT, type ExitCode, failure, reasonOf } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { makeFolder, writeWhole } from '../../io/whole-file.ts';
import { profileOf } from '../../loading/run-options.ts';
import { demoIntroduction, demoSeed, demoShrinking, demoStory } from '../../report/runs/demo-text.ts';
import { hasNews, storyOf } from '../../report/runs/story.ts';
import { adviceLines } from '../../report/terminal/advice.ts';
import { formatCase } from '../../run/cases/case.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { drawCase } from '../../run/plans/swarm.ts';
import { type Outcome, run } from '../../run/run.ts';
import type { ViolatingRun } from '../../run/target.ts';
import { findVariant } from '../../system-interface/variants.ts';
import { raftSystem } from '../../systems/raft/system.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { writePage } from './page-file.ts';

/** A mutant that is found quickly, and whose violation can be explained with a few events. */
const MUTANT = 'dup-vote-count';
/** The default profile of a campaign, so that the printed commands do not need to name it. */
const PROFILE = 'default';
/** A limit that is never reached, because a much earlier seed fails. */
const MOST_SEEDS = 1000;
const MOST_ATTEMPTS = 3000;
/** The number of steps to print, from the end of the explanation. */
const MOST_STEPS = 5;

/** `out` is the folder for the case and its page. `open` says whether to open the page in the browser. */
export async function demo(out: string, open: boolean, output: Output): Promise<ExitCode> {
  // Checked first, so that the demo does not fail at its end.
  writing(out, () => {
    makeFolder(resolve(out));
    accessSync(out, constants.W_OK);
  });
  const { paint } = output;
  const width = textWidth();
  const print = (lines: readonly string[]): void => {
    output.result(null, () => `${lines.join('\n')}\n`);
  };
  print(demoIntroduction(present(findVariant(raftSystem, MUTANT), 'the demo removes a known rule'), width, paint));
  const { found, seed } = findFailure((each, outcome, violation) => {
    print(demoSeed(each, outcome, violation, width, paint));
  });

  const shrunk = shrinkCase(found, raftSystem, MOST_ATTEMPTS);
  const { case: testCase, violation } = shrunk;
  assert(testCase?.expect !== undefined && violation !== null, 'a failing case has been shrunk');
  print(demoShrinking(shrunk, width));
  const { narrate } = raftSystem;
  const story = storyOf(explain({ ...found, violation, testCase }, raftSystem, undefined, hasNews(narrate)), narrate);
  print(demoStory(story.slice(-MOST_STEPS), violation, survives(testCase), width, paint));

  const file = `${out}/demo.json`;
  writing(out, () => {
    writeWhole(file, formatCase(testCase));
  });
  const subject = { testCase, system: raftSystem, words: [file], overridden: false };
  const page = writePage(`${out}/demo.html`, subject, testCase.expect.digest);
  const isOpen = open && (await openInBrowser(page));
  print([`Step through the run in a browser: ${paint.command(page)}${isOpen ? ' (it opens now)' : ''}`, '']);
  print(
    adviceLines(
      [
        [commandLine('replay', file, '--trace'), 'Replay the run and print every event'],
        [
          commandLine('campaign', '--break', MUTANT, '--stop-at', 'outcome', '--seeds', seed + 1),
          'Let a campaign find the same failure',
        ],
        [commandLine('campaign', '--seeds', 500), 'Test the correct Raft with 500 seeds'],
      ],
      width,
      paint,
    ),
  );
  return EXIT.passed;
}

/** Runs seeds in order until one has a violation of the class `outcome` or `client`. */
function findFailure(print: (seed: number, outcome: Outcome, violation: Violation | undefined) => void): {
  readonly found: ViolatingRun;
  readonly seed: number;
} {
  const profile = profileOf(raftSystem, PROFILE);
  for (let seed = 0; seed < MOST_SEEDS; seed++) {
    const testCase = drawCase(raftSystem, profile, seed, 'outcome', { mutant: MUTANT });
    const outcome = run(testCase, raftSystem);
    const violation = outcome.violations.find((each) => each.class !== 'rule');
    print(seed, outcome, violation);
    if (violation === undefined) continue;
    return { found: { violation, outcome, testCase: { ...testCase, stopAt: violation.class } }, seed };
  }
  throw failure(`no failure in ${MOST_SEEDS} seeds`);
}

/** Whether the correct Raft passes with the same faults. */
function survives({ plan: { mutant: _mutant, ...plan }, ...rest }: Case): boolean {
  return run({ ...rest, plan }, raftSystem).verdict === 'passed';
}

function writing(out: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    throw failure(
      `${printable(shown(out))}: the demo cannot write to this folder (${printable(reasonOf(error))}); ` +
        'choose another one with --out DIR',
    );
  }
}

/** Returns false if there is no display, as in a remote shell, or no browser. */
async function openInBrowser(page: string): Promise<boolean> {
  const { DISPLAY: x11, WAYLAND_DISPLAY: wayland, WSL_DISTRO_NAME: windows } = process.env;
  if (process.platform === 'linux' && x11 === undefined && wayland === undefined && windows === undefined) return false;
  try {
    const { default: open } = await import('open');
    const browser = await open(page);
    browser.on('error', () => undefined);
    return true;
  } catch {
    return false;
  }
}
