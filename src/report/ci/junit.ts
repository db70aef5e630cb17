/**
 * Formats a report as JUnit XML: a test suite with a test case for each test. Characters that XML does not
 * allow are replaced.
 */
import junit from 'junit-report-builder';
import { detailText, type TestReport, type TestResult } from './test-report.ts';

export function junitXml({ name, summary, wallSeconds, properties, tests }: TestReport): string {
  const builder = junit.newBuilder().name('whitewater');
  const suite = builder.testSuite().name(fitForXml(name));
  if (wallSeconds !== null) suite.time(wallSeconds);
  for (const [key, value] of [...properties, ['summary', summary] as const]) {
    suite.property(fitForXml(key), fitForXml(value));
  }
  for (const test of tests) describe(suite.testCase(), test);
  return `${builder.build()}\n`;
}

type JunitCase = ReturnType<ReturnType<ReturnType<typeof junit.newBuilder>['testSuite']>['testCase']>;

function describe(testCase: JunitCase, test: TestResult): void {
  const { name, group, file, status, message } = test;
  testCase.name(fitForXml(name)).className(fitForXml(group)).time(0);
  if (file !== null) testCase.file(fitForXml(file));
  const details = sectionText(detailText(test));
  if (status === 'failed') testCase.failure(fitForXml(message), fitForXml(group)).stacktrace(details);
  else if (status === 'unknown') testCase.error(fitForXml(message), 'no-verdict', details);
  else if (status === 'skipped') testCase.skipped().standardOutput(details);
  else if (details !== '') testCase.standardOutput(details);
}

/**
 * Prepares text for a CDATA section. The JUnit builder escapes only the first `]]>` in a section, so that all
 * of them must be changed here.
 */
function sectionText(text: string): string {
  return fitForXml(text).replaceAll(']]>', ']] >');
}

/** Characters that XML 1.0 does not allow in any form: control characters and halves of surrogate pairs. */
// eslint-disable-next-line no-control-regex -- matches control characters on purpose
const UNFIT = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\ufffe\uffff\p{Cs}]/gu;

function fitForXml(text: string): string {
  return text.replaceAll(UNFIT, '\u{fffd}');
}
