/**
 * `--reporter NAME`: writes the result of a command as JUnit XML, as annotations for GitHub Actions, or as
 * the JSON document of `--json`. It goes to a file, or to standard output instead of the normal text.
 */
import { existsSync, statSync } from 'node:fs';
import { printable } from '../../base/printable.ts';
import { usageError } from '../../io/exit.ts';
import { githubAnnotations } from '../../report/ci/github.ts';
import { junitXml } from '../../report/ci/junit.ts';
import type { TestReport } from '../../report/ci/test-report.ts';
import type { Reporter } from './output.ts';

export type ReporterName = 'junit' | 'json' | 'github';

const FORMATS: { readonly [name in ReporterName]: Reporter['format'] } = {
  junit: (_document, tests) => junitXml(tests),
  github: (_document, tests) => githubAnnotations(withoutForeignFiles(tests)),
  json: (document) => `${JSON.stringify(document, null, 2)}\n`,
};

/**
 * Returns the reporters with their files, in the same order. `-` stands for standard output, which only one
 * of them can use. A single reporter needs no file.
 */
export function reportersOf(
  names: readonly ReporterName[],
  files: readonly string[],
  json: boolean,
): readonly Reporter[] {
  if (names.length !== files.length && (names.length > 1 || files.length > 1)) {
    throw usageError(
      `there are ${names.length} --reporter and ${files.length} --reporter-file options; ` +
        'give one file for each reporter, in the same order (- is standard output)',
    );
  }
  const reporters = names.map((name, i): Reporter => {
    const file = files[i] ?? '-';
    return { file: file === '-' ? null : file, format: FORMATS[name] };
  });
  const toOutput = reporters.filter(({ file }) => file === null).length + (json ? 1 : 0);
  if (toOutput > 1) {
    throw usageError(
      `${json ? '--json and --reporter' : 'two reporters'} can't both write to standard output; ` +
        'add --reporter-file FILE',
    );
  }
  const named = reporters.flatMap(({ file }) => file ?? []);
  const folder = named.find((file) => existsSync(file) && statSync(file).isDirectory());
  if (folder !== undefined) throw usageError(`--reporter-file ${printable(folder)}: is a folder; give a file`);
  if (new Set(named).size < named.length) {
    throw usageError("--reporter-file: two reporters can't write to the same file");
  }
  return reporters;
}

/** Removes files outside the repository, because GitHub accepts only paths in it. */
function withoutForeignFiles(report: TestReport): TestReport {
  return {
    ...report,
    tests: report.tests.map((test) =>
      test.file !== null && /^(\/|\.\.|[A-Za-z]:)/.test(test.file) ? { ...test, file: null } : test,
    ),
  };
}
