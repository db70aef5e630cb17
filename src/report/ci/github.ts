/**
 * Formats a report as annotations of GitHub Actions. These are workflow commands, one for each line. The
 * runner reads them from the output of a job and shows them beside the change. (GitHub Docs, "Workflow
 * commands for GitHub Actions".)
 */
import { detailText, type TestReport, type TestResult } from './test-report.ts';

/** GitHub shows at most this many annotations of each kind for a step. Further ones are only counted. */
const MOST = 10;

export function githubAnnotations({ name, summary, tests }: TestReport): string {
  const wrong = tests.filter(({ status }) => status === 'failed' || status === 'unknown');
  const more = wrong.length - MOST;
  return [
    ...wrong.slice(0, MOST).map(annotation),
    ...(more > 0 ? [workflowCommand('warning', { title: name }, `and ${more} more`)] : []),
    workflowCommand('notice', { title: name }, summary),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

function annotation(test: TestResult): string {
  const { group, name, file, status } = test;
  return workflowCommand(
    status === 'failed' ? 'error' : 'warning',
    { title: `${group}: ${name}`, ...(file === null ? {} : { file }) },
    detailText(test),
  );
}

/**
 * Formats a workflow command. Line breaks end a command, and commas and colons separate its properties, so
 * these characters are escaped.
 */
function workflowCommand(
  command: 'error' | 'warning' | 'notice',
  properties: { readonly [name: string]: string },
  message: string,
): string {
  const listed = Object.entries(properties)
    .map(([key, value]) => `${key}=${escapedProperty(value)}`)
    .join(',');
  return `::${command} ${listed}::${escapedData(message)}`;
}

function escapedData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapedProperty(text: string): string {
  return escapedData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
