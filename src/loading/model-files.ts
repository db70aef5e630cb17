/** Loads a user's own model for `check-history --model FILE`. */
import { printable } from '../base/printable.ts';
import type { Model } from '../history/judge/model.ts';
import { describeRequest, type Request, type RequestModel } from '../history/machines/request.ts';
import type { HistoryModel } from '../history/verdicts/judged-history.ts';
import { searchedModel } from '../history/verdicts/searched-model.ts';
import { usageError } from '../io/exit.ts';
import { refuseMissing } from '../io/input-files.ts';
import { userErrorLine } from './user-error.ts';
import { importModuleOfUser, member } from './user-module.ts';
import { runUserCode, WHOLE_PROCESS } from './whole-process.ts';

/** `given` is the path as the user wrote it. */
export async function loadModel(file: string, given: string): Promise<HistoryModel> {
  const name = `--model ${given}`;
  refuseMissing(file, name);
  const machine = exportedModel(await importModuleOfUser(file, name, WHOLE_PROCESS));
  if (machine === null) {
    throw usageError(
      `${printable(name)}: the module must export a model, as its default or as \`model\`: ` +
        `an object with \`initial\` and a function \`step(state, { f, value }, output, isOpen)\``,
    );
  }
  const model = searchedModel(machine, null);
  return {
    ...model,
    judge: (subject, level) =>
      runUserCode(name, () => {
        try {
          return model.judge(subject, level);
        } catch (error) {
          throw usageError(`${printable(name)}: the model failed:\n${userErrorLine(error)}`);
        }
      }),
  };
}

function exportedModel(exported: unknown): RequestModel | null {
  const candidate = member(exported, 'default') ?? member(exported, 'model');
  if (!isModel(candidate)) return null;
  const { name, describe } = candidate as Partial<RequestModel>;
  return { ...candidate, name: name ?? 'own', describe: describe ?? describeRequest };
}

function isModel(candidate: unknown): candidate is Model<unknown, Request> {
  return (
    typeof member(candidate, 'step') === 'function' &&
    typeof candidate === 'object' &&
    candidate !== null &&
    'initial' in candidate
  );
}
