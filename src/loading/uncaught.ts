/**
 * Reports errors that no code catches, such as a promise that a user's module rejects after it was loaded.
 * Otherwise Node.js would end the process with exit code 1, which stands for a violation.
 */
import { EXIT } from '../io/exit.ts';
import { sourceStack } from '../io/source-stack.ts';
import { userErrorLine } from './user-error.ts';

/** The name for messages of the user's module that was loaded last. */
let userCode: string | null = null;
let reported = false;

export function noteUserCode(name: string): void {
  userCode = name;
}

/** Whether the process is ending because of an uncaught error. */
export function isReported(): boolean {
  return reported;
}

export function guardErrors(): void {
  process.on('uncaughtException', (error: unknown) => {
    reported = true;
    const text =
      userCode !== null
        ? `${userCode}: its code threw an error that nothing caught:\n${userErrorLine(error)}`
        : `this is a bug in whitewater: ${sourceStack(error)}`;
    process.stderr.write(`whitewater: ${text}\n`);
    process.exit(userCode === null ? EXIT.failure : EXIT.usage);
  });
}
