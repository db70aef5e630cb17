/**
 * `explain`: prints the events that caused a violation, step by step. Without --checker, `run/target.ts`
 * chooses the violation.
 */
import { printable } from '../../base/printable.ts';
import { subjectName } from '../../campaign/engine/subject-name.ts';
import { explain as explainFound } from '../../debug/explain/explain.ts';
import type { ExplainResult } from '../../debug/explain/explain-result.ts';
import { MOST_SUMMARIZED } from '../../debug/explain/summary.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { flag } from '../../io/invocation.ts';
import { trapped } from '../../io/trap.ts';
import { runUserCode } from '../../loading/whole-process.ts';
import { explainText } from '../../report/runs/explain-text.ts';
import { hasNews, storyOf } from '../../report/runs/story.ts';
import { summaryOf } from '../../report/runs/story-summary.ts';
import { run } from '../../run/run.ts';
import { findTarget } from '../../run/target.ts';
import { commandLine } from '../terminal/invocation.ts';
import { textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';
import { loadSubject, type Subject, type SubjectRequest } from './subject.ts';

export interface ExplainRequest extends SubjectRequest {
  readonly checker: string | undefined;
  readonly steps: number | undefined;
}

export async function explain(request: ExplainRequest, output: Output): Promise<ExitCode> {
  const subject = await loadSubject(request, 'explain');
  const result = runUserCode(`--system ${request.system ?? ''}`, () => trapped(() => resultOf(subject, request)));
  const { system, testCase, words } = subject;
  const mutant = testCase.plan.mutant;
  const { violation, steps } = result;
  // The suggested timeline ends at the same violation.
  const stop = violation === null ? [] : ['--stop-at', request.checker === undefined ? violation.class : 'end'];
  output.result(result, () =>
    explainText(
      result,
      {
        subject: printable(
          `${subjectName(system, request.system)}${mutant === undefined ? '' : `, broken by ${mutant},`}`,
        ),
        checker: request.checker,
        more: commandLine(
          'explain',
          ...words,
          ...flag('--checker', request.checker),
          '--steps',
          2 * Math.max(30, steps.length),
        ),
        nodes: commandLine('replay', ...words, ...stop, '--at', violation?.event ?? 0),
        timeline: commandLine('replay', ...words, ...stop, '--trace'),
        verbose: !output.quiet,
        width: textWidth(),
      },
      output.paint,
    ),
  );
  return EXIT.passed;
}

function resultOf({ testCase, system }: Subject, { checker, steps }: ExplainRequest): ExplainResult {
  const found = findTarget(testCase, system, checker);
  if (found === null) {
    const { events } = run({ ...testCase, stopAt: 'end' }, system);
    return { violation: null, events, steps: [], omitted: 0 };
  }
  const { clients, operator } = testCase.plan.workload;
  const explanation = explainFound(found, system, steps, hasNews(system.narrate));
  const { violation, events, slice, forgotten, states } = explanation;
  const operatorClient = operator === undefined ? undefined : clients + 1;
  const story = storyOf(explanation, system.narrate, operatorClient);
  const summary = story.length > MOST_SUMMARIZED ? summaryOf(explanation, system.narrate, operatorClient) : undefined;
  return {
    violation,
    events,
    steps: story,
    omitted: slice.omitted + forgotten,
    ...(summary === undefined ? {} : { summary }),
    ...(states.length === 0 ? {} : { states }),
  };
}
