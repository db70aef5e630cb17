/**
 * Errors of the user's code in runs. They say where in this code they occurred, and code that never returns is ended:
 * Node.js can interrupt a script from outside, with everything that the script has called.
 */
import { Script } from 'node:vm';
import { shown } from '../io/invocation.ts';
import { EndlessLoop } from '../run/time-limit.ts';
import type { System } from '../system-interface/system.ts';
import { placeOf } from './user-error.ts';

const LIMIT_S = 30;

/** A script has no arguments, so it finds the function in this member of the global object. */
const MEMBER = 'whitewaterPartOfRun';
const call = new Script(`globalThis.${MEMBER}()`);

/** What to do about code that does not return. */
export interface LoopAdvice {
  /** Whole sentences, without the last full stop. */
  readonly text: string;
  /** Where the user can read more. */
  readonly source: string;
}

/** Returns a copy of the system. A part of its runs throws an `EndlessLoop` if it takes longer than `seconds`. */
export function withTimeLimit(system: System, seconds = LIMIT_S, advice?: LoopAdvice): System {
  const limitTime = (part: () => void): void => {
    Reflect.set(globalThis, MEMBER, part);
    try {
      call.runInThisContext({ timeout: 1000 * seconds });
    } catch (error) {
      throw isTimeout(error) ? endlessLoop(seconds, advice) : located(error);
    } finally {
      Reflect.deleteProperty(globalThis, MEMBER);
    }
  };
  return { ...system, ...boundMembers(system), limitTime };
}

/** A system can be an instance of a class, whose methods are inherited and need the original as `this`. */
function boundMembers(system: System): object {
  const names: string[] = [];
  for (let holder: object | null = system; holder !== null && holder !== Object.prototype;) {
    names.push(...Object.getOwnPropertyNames(holder));
    holder = Reflect.getPrototypeOf(holder);
  }
  return Object.fromEntries(
    names
      .filter((name) => name !== 'constructor')
      .map((name): [string, unknown] => {
        const value: unknown = Reflect.get(system, name);
        return [name, typeof value === 'function' ? value.bind(system) : value];
      }),
  );
}

function endlessLoop(seconds: number, advice: LoopAdvice | undefined): EndlessLoop {
  const message = `its code did not return for ${seconds} seconds`;
  return advice === undefined
    ? new EndlessLoop(message)
    : Object.assign(new EndlessLoop(`${message}. ${advice.text}`), { source: advice.source });
}

function isTimeout(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}

/** Adds the place in the user's code to the message. */
function located(error: unknown): unknown {
  const place = placeOf(error);
  // An error can be frozen. Its message then stays as it is.
  if (error instanceof Error && place !== undefined) {
    Reflect.set(error, 'message', `${error.message} (at ${shown(place)})`);
  }
  return error;
}
