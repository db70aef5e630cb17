/**
 * `replay`: runs one case or a folder of cases. Options of the command line can override parts of a case. If
 * nothing is overridden, the result is compared with the one that the case expects.
 */
import { printable } from '../../base/printable.ts';
import { subjectName } from '../../campaign/engine/subject-name.ts';
import { EXIT, type ExitCode, usageError } from '../../io/exit.ts';
import { kindOfPath } from '../../io/input-files.ts';
import { trapped } from '../../io/trap.ts';
import { Trace } from '../../kernel/trace.ts';
import { knownSystems, loadSystem, systemSource } from '../../loading/systems.ts';
import { runUserCode, WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { replayTests } from '../../report/ci/replay-tests.ts';
import { replayText } from '../../report/runs/replay-text.ts';
import { timeline } from '../../report/runs/timeline.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { compare, type ReplayResult } from '../../run/replay-result.ts';
import { run } from '../../run/run.ts';
import { StateAt } from '../../run/state-at.ts';
import { verify } from '../../run/verify.ts';
import { programVersion } from '../../run/version.ts';
import { commandLine } from '../terminal/invocation.ts';
import { lookOf, textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { replayCorpus } from './corpus.ts';
import { checkHistoryFile, historyWriter } from './history-writer.ts';
import { checkPageFile, writePage } from './page-file.ts';
import { type Subject, subjectOf, type SubjectRequest } from './subject.ts';

export interface ReplayRequest extends SubjectRequest {
  readonly verify: boolean;
  readonly trace: boolean;
  readonly at: number | undefined;
  readonly node: number | undefined;
  /** The file for the recorded client history. */
  readonly history: string | undefined;
  /** The file for the HTML page of the run. */
  readonly html: string | undefined;
  /** Whether an existing page may be overwritten. */
  readonly force: boolean;
}

export async function replay(request: ReplayRequest, output: Output): Promise<ExitCode> {
  const system = await loadSystem(systemSource(request.system), WHOLE_PROCESS);
  if (request.node !== undefined && request.at === undefined) throw usageError('--node N needs --at EVENT');
  if (request.case !== undefined && request.seed === undefined && kindOfPath(request.case) === 'folder') {
    refuseBesideFolder(request);
    return replayCorpus(request.case, knownSystems(system), output);
  }
  const subject = subjectOf(request, system, 'replay');
  if (request.node !== undefined) checkNode(request.node, subject.testCase);
  if (request.history !== undefined) checkHistoryFile(request.history, request.case, subject.system);
  if (request.html !== undefined) checkPageFile(request.html, request);
  const result = runUserCode(`--system ${request.system ?? ''}`, () => {
    const observed = observe(subject, request, output);
    const { html } = request;
    return html === undefined ? observed : { ...observed, page: writePage(html, subject, observed.digest) };
  });
  const command = commandLine('replay', ...subject.words);
  const file = request.seed === undefined ? (request.case ?? null) : null;
  output.result(
    result,
    () =>
      replayText(
        { ...result, system: subjectName(subject.system, request.system) },
        {
          command,
          judge: commandLine('check-history', request.history, '--model', 'kv'),
          verbose: !output.quiet,
          width: textWidth(),
          node: request.node ?? null,
          isOwnSystem: systemSource(request.system).type !== 'name',
        },
        output.paint,
      ),
    () => replayTests(result, command, file),
  );
  if (result.deterministic === false) return EXIT.nondeterminism;
  if (result.verdict === 'violated') return EXIT.violation;
  return result.verdict === 'unknown' ? EXIT.unknown : EXIT.passed;
}

function observe(subject: Subject, request: ReplayRequest, output: Output): ReplayResult {
  const { testCase, system, overridden } = subject;
  const { at, node: only } = request;
  const verification = request.verify ? trapped(() => verify(testCase, system)) : null;
  const trace = request.trace ? new Trace(system.narrate.changes()) : null;
  const states = at === undefined ? null : new StateAt(at, testCase.plan.nodes, system.narrate);
  const history = request.history === undefined ? null : historyWriter(request.history, system);
  const watchers = [trace, states, history].flatMap((watcher) => (watcher === null ? [] : [watcher.watch]));
  const outcome =
    verification !== null && watchers.length === 0
      ? verification.outcome
      : trapped(() => run(testCase, system, watchers));
  if (at !== undefined && at > outcome.events) {
    throw usageError(`--at ${at}: the run has only ${outcome.events} events`);
  }
  const { verdict, violations, digest, events, virtualUs, unknown } = outcome;
  const { clients, operator } = testCase.plan.workload;
  const look = { ...lookOf(output), ...(operator === undefined ? {} : { operator: clients + 1 }) };
  const firstDifference = verification?.firstDifference ?? null;
  return {
    verdict,
    violation: violations[0] ?? null,
    digest,
    events,
    virtualSeconds: virtualUs / 1_000_000,
    violations,
    unknown,
    system: system.name,
    mutant: testCase.plan.mutant ?? null,
    expectation: overridden ? null : compare(testCase, outcome),
    programVersion: { case: testCase.programVersion, here: programVersion },
    ...(verification === null ? {} : { deterministic: verification.deterministic, firstDifference }),
    ...(trace === null ? {} : { trace: timeline(trace, system.narrate, violations, look) }),
    ...(states === null ? {} : { states: states.states().filter(({ node }) => node === (only ?? node)) }),
    ...(history === null ? {} : { history: history.write() }),
  };
}

function refuseBesideFolder(request: ReplayRequest): void {
  const given = [
    ['--verify', request.verify],
    ['--trace', request.trace],
    ['--at', request.at !== undefined],
    ['--break', request.break !== undefined],
    ['--stop-at', request.stopAt !== undefined],
    ['--history', request.history !== undefined],
    ['--html', request.html !== undefined],
  ] as const;
  const wrong = given.find(([, isGiven]) => isGiven);
  if (wrong !== undefined) {
    throw usageError(`${wrong[0]} needs a single case; ${printable(request.case ?? '')} is a folder`);
  }
}

function checkNode(node: number, { plan }: Case): void {
  if (!plan.nodes.includes(node)) throw usageError(`--node ${node}: this case has the nodes ${plan.nodes.join(', ')}`);
}
