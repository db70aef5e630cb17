/**
 * The exit codes of the program, and the error that ends it with a message for the user.
 */

export const EXIT = {
  passed: 0,
  violation: 1,
  usage: 2,
  nondeterminism: 3,
  failure: 4,
  unknown: 5,
  interrupted: 130,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/**
 * An error for the user. Its message says what is wrong, where, which value was found, and what to do next.
 * It is printed without a stack trace.
 */
export class WhitewaterError extends Error {
  readonly exitCode: ExitCode;

  constructor(message: string, exitCode: ExitCode) {
    super(message);
    this.name = 'WhitewaterError';
    this.exitCode = exitCode;
  }
}

/** Creates an error for invalid options or invalid input. */
export function usageError(message: string): WhitewaterError {
  return new WhitewaterError(message, EXIT.usage);
}

/** Creates an error for problems of the machine, such as a full disk or a folder that cannot be written. */
export function failure(message: string): WhitewaterError {
  return new WhitewaterError(message, EXIT.failure);
}

/** Returns the message of a caught value, which need not be an Error. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
