/** The global `console`. */
import { host } from '../host.ts';
import { format } from './format.ts';
import { inspect, type InspectOptions } from './inspect.ts';
import type { StandardOutput } from '../process/standard-output.ts';

/** The streams that the program uses itself. It may have replaced their `write`. */
export const used: { stdout?: StandardOutput; stderr?: StandardOutput } = {};

type Write = (text: string) => void;

const toOutput: Write = (text) => {
  if (used.stdout === undefined) host.print(1, text);
  else used.stdout.write(text);
};
const toErrors: Write = (text) => {
  if (used.stderr === undefined) host.print(2, text);
  else used.stderr.write(text);
};

export function makeConsole(output: Write = toOutput, errors: Write = toErrors): Record<string, unknown> {
  let indent = '';
  const counts = new Map<string, number>();
  const times = new Map<string, number>();
  const writer =
    (write: Write) =>
    (...given: unknown[]): void => {
      const [first] = given;
      const text = given.length === 1 && typeof first === 'string' ? first : format(...given);
      write(indent === '' ? `${text}\n` : `${indent}${text.replaceAll('\n', `\n${indent}`)}\n`);
    };
  const log = writer(output);
  const error = writer(errors);
  const passed = (label: string): string =>
    `${label}: ${((host.monotonicNs() - (times.get(label) ?? 0)) / 1e6).toFixed(3)}ms`;
  const group = (...given: unknown[]): void => {
    if (given.length > 0) log(...given);
    indent += '  ';
  };
  return {
    log,
    info: log,
    debug: log,
    error,
    warn: error,
    trace: (...given: unknown[]) => {
      error(`Trace: ${format(...given)}`);
    },
    dir: (value: unknown, options?: InspectOptions) => {
      log(inspect(value, options));
    },
    dirxml: log,
    table: log,
    assert: (condition: unknown, ...given: unknown[]) => {
      if (condition === undefined || condition === null || condition === false || condition === 0 || condition === '') {
        error(...(given.length === 0 ? ['Assertion failed'] : ['Assertion failed:', ...given]));
      }
    },
    count: (label = 'default') => {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label) ?? 0}`);
    },
    countReset: (label = 'default') => {
      counts.delete(label);
    },
    group,
    groupCollapsed: group,
    groupEnd: () => {
      indent = indent.slice(2);
    },
    time: (label = 'default') => {
      times.set(label, host.monotonicNs());
    },
    timeLog: (label = 'default', ...given: unknown[]) => {
      log(passed(label), ...given);
    },
    timeEnd: (label = 'default') => {
      log(passed(label));
      times.delete(label);
    },
  };
}
