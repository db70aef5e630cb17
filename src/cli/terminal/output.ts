/**
 * Writes the results of commands to standard output, and everything else to standard error. With `--json`,
 * standard output receives exactly one JSON document.
 */
import { Chalk } from 'chalk';
import { failure } from '../../io/exit.ts';
import type { Messages } from '../../io/messages.ts';
import { tryWrite } from '../../io/whole-file.ts';
import type { TestReport } from '../../report/ci/test-report.ts';
import { type Paint, PLAIN } from '../../report/terminal/paint.ts';

/** Writes the result of a command in a format for other programs. */
export interface Reporter {
  /** Null: standard output. */
  readonly file: string | null;
  /** `document` is the same as with `--json`. */
  readonly format: (document: unknown, tests: TestReport) => string;
}

/** The options that all commands have. */
export interface CommonArguments {
  readonly 'json': boolean;
  readonly 'quiet': boolean;
  readonly 'no-color': boolean;
}

export class Output implements Messages {
  readonly json: boolean;
  readonly quiet: boolean;
  /** The colours for standard output. */
  readonly paint: Paint;
  /** Whether standard error can show a progress bar, because it is a terminal. */
  readonly hasProgress: boolean;
  /** Writes text above the visible progress bar. Null if there is none. */
  writeAside: ((write: () => void) => void) | null = null;
  private readonly reporters: readonly Reporter[];

  /** At most one reporter can use standard output, and none if `json` is true. */
  constructor(options: CommonArguments, reporters: readonly Reporter[] = []) {
    this.json = options.json;
    this.quiet = options.quiet;
    this.reporters = reporters;
    this.paint = !options['no-color'] && wantsColor(process.stdout) ? colored() : PLAIN;
    this.hasProgress = process.stderr.isTTY && !options.quiet;
  }

  /**
   * Prints the result: `document` with `--json`, otherwise `text`. Passes `tests` to the reporters. If one of
   * them uses standard output, it replaces the text.
   */
  result(document: unknown, text: () => string, tests?: () => TestReport): void {
    const toOutput = this.reporters.find(({ file }) => file === null);
    if (toOutput === undefined || tests === undefined) {
      process.stdout.write(this.json ? `${JSON.stringify(document, null, 2)}\n` : withNewline(text()));
    }
    if (tests === undefined) return;
    for (const { file, format } of this.reporters) {
      const report = format(document, tests());
      if (file === null) {
        process.stdout.write(report);
        continue;
      }
      const problem = tryWrite(file, report);
      if (problem !== null) {
        throw failure(`${file}: the report can't be written (${problem}); choose another file with --reporter-file`);
      }
    }
  }

  /** Prints the first part of a result's text before the rest is known. With `--json`, only `result` prints. */
  beginning(text: () => string): void {
    if (!this.json) process.stdout.write(withNewline(text()));
  }

  /** The files that reporters write. */
  reporterFiles(): readonly string[] {
    return this.reporters.flatMap(({ file }) => file ?? []);
  }

  /** Prints a message that is not part of the result. `--quiet` hides it. */
  readonly note = (message: string): void => {
    if (!this.quiet) this.print(message);
  };

  /** Prints a warning or an error, even with `--quiet`. */
  readonly warn = (message: string): void => {
    this.print(`whitewater: ${message}`);
  };

  private print(message: string): void {
    const write = (): void => {
      process.stderr.write(withNewline(message));
    };
    if (this.writeAside === null) write();
    else this.writeAside(write);
  }
}

function withNewline(text: string): string {
  return text.endsWith('\n') ? text : `${text}\n`;
}

function wantsColor(stream: NodeJS.WriteStream): boolean {
  const { NO_COLOR: noColor, TERM: terminal } = process.env;
  return stream.isTTY && (noColor === undefined || noColor === '') && terminal !== 'dumb';
}

/** Returns functions that add terminal colours to a text. */
export function colored(): Paint {
  const chalk = new Chalk({ level: 1 });
  // The functions of chalk accept several arguments. Without this wrapper, `lines.map(bold)` would also print
  // the index of each line.
  const alone =
    (paint: (text: string) => string) =>
    (text: string): string =>
      paint(text);
  const { bold, dim, green, red, yellow, cyan } = chalk;
  return {
    bold: alone(bold),
    dim: alone(dim),
    good: alone(green),
    bad: alone(red),
    doubtful: alone(yellow),
    command: alone(cyan),
  };
}
