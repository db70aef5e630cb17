/** The options of `experiment`, and the functions that parse their values. */
import { usageError } from '../../io/exit.ts';
import { optional, type Parser } from '../options/options.ts';

export interface ExperimentRequest {
  /** Undefined: list the experiments. */
  readonly name: string | undefined;
  readonly seeds: number | undefined;
  readonly from: number;
  readonly jobs: number;
  readonly csv: string | undefined;
  readonly out: string | undefined;
  /** Whether existing files may be overwritten. */
  readonly force: boolean;
  /** The options as given, without defaults. */
  readonly timing: TimingOptions;
}

interface TimingOptions {
  readonly heartbeat: number | undefined;
  readonly election: readonly [number, number] | undefined;
  readonly rtt: readonly number[] | undefined;
  /** Mean time between failures in seconds. */
  readonly mtbf: number | undefined;
  readonly nodes: number | undefined;
  readonly disk: number | undefined;
  readonly loss: number | undefined;
}

const NUMBER = /^\d+(\.\d+)?$/;

/** Returns a parser for a decimal number. */
export function decimal(option: string, min: number, max: number, unit: string): Parser<number> {
  return optional((text) => {
    const value = decimalOf(text, min, max);
    if (value === null) {
      throw usageError(`${option} must be a number of ${unit} from ${min} to ${max}; found ${JSON.stringify(text)}`);
    }
    return value;
  });
}

const MOST_VALUES = 8;

/** Returns a parser for one or more numbers of milliseconds, separated by commas. */
export function decimals(option: string, min: number, max: number): Parser<readonly number[]> {
  return optional((text) => {
    const values = text.split(',').map((each) => decimalOf(each.trim(), min, max));
    const known = values.filter((value) => value !== null);
    // Also false if a value is not a number, or is given twice.
    if (new Set(known).size === values.length && values.length <= MOST_VALUES) return known;
    throw usageError(
      `${option} must be a number of milliseconds from ${min} to ${max}, ` +
        `or up to ${MOST_VALUES} different numbers such as 1,20; found ${JSON.stringify(text)}`,
    );
  });
}

/** Returns a parser for the shortest and the longest timeout in milliseconds, such as `300-700`. */
export function timeouts(option: string, max: number): Parser<readonly [number, number]> {
  return optional((given) => {
    const text = given.trim();
    const [, first = '', second = ''] = /^([\d.]+)\s*-\s*([\d.]+)$/.exec(text) ?? [];
    const [low, high] = [decimalOf(first, 1, max), decimalOf(second, 1, max)];
    if (low === null || high === null) {
      throw usageError(
        `${option} must be two numbers of milliseconds from 1 to ${max}, such as 150-300; ` +
          `found ${JSON.stringify(text)}`,
      );
    }
    if (low > high) {
      throw usageError(`${option} ${text}: the shortest timeout comes first; did you mean ${second}-${first}?`);
    }
    return [low, high];
  });
}

function decimalOf(text: string, min: number, max: number): number | null {
  const value = NUMBER.test(text) ? Number(text) : Number.NaN;
  return value >= min && value <= max ? value : null;
}
