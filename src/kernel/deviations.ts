/**
 * Finds the decisions of a run that differ from the usual ones. Two choices make each decision: the first one
 * counts, and the second one is only compared with it.
 */
import type { Chooser, Choices } from './choices.ts';
import { recordedChoices } from './named-choices.ts';
import type { Json } from './plan-parts.ts';

export interface Deviations {
  /** The choices to run with. */
  readonly choices: Choices;
  /**
   * The decisions so far that `usual` would have made differently, and all decisions of clients, which are
   * not compared.
   */
  table(): { readonly [decision: string]: Json };
  /** A decision so far, whether it deviates or not. */
  decided(id: string): Json | undefined;
}

export function deviationsOf(inner: Choices, usual: Choices): Deviations {
  const own = recordedChoices(inner);
  const other = recordedChoices(usual);
  return {
    choices: { ...own.choices, of: (subject) => compared(subject, own.choices, other.choices) },
    table: () => Object.fromEntries([...own.table].filter(([id, decided]) => other.table.get(id) !== decided)),
    decided: (id) => own.table.get(id),
  };
}

function compared(subject: string, own: Choices, other: Choices): Chooser {
  const first = own.of(subject);
  if (subject.startsWith('client/')) return first;
  const second = other.of(subject);
  return {
    decide(decision, ordinal, input, kind) {
      second.decide(decision, ordinal, input, kind);
      return first.decide(decision, ordinal, input, kind);
    },
  };
}
