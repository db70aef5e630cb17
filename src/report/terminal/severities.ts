/**
 * Describes what a violation of each class means. `rule` is the least severe class, `client` the most severe.
 */
import type { CheckerClass } from '../../facts/checker.ts';

export const SEVERITIES: { readonly [severity in CheckerClass]: string } = {
  rule: 'A node broke a rule of the protocol',
  outcome: 'The cluster lost a property that the protocol guarantees',
  client: 'Clients received wrong answers',
};
