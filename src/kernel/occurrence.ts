/**
 * The kinds of events.
 */

/** The number of each kind in the digest. */
export const KIND = {
  message: 1,
  timer: 2,
  sync: 3,
  resume: 4,
  client: 5,
  request: 6,
  answer: 7,
  boot: 8,
  fault: 9,
  faultEnd: 10,
  heal: 11,
} as const;

/**
 * `resume`: a node learns that its write is durable. `client`: a client starts an operation, or an attempt
 * times out. `answer`: an answer reaches its client. `faultEnd`: a fault that lasts has ended.
 */
export type Occurrence = keyof typeof KIND;

export type KindNumber = (typeof KIND)[Occurrence];

/** By number. */
export const OCCURRENCES: { readonly [kind in KindNumber]: Occurrence } = {
  1: 'message',
  2: 'timer',
  3: 'sync',
  4: 'resume',
  5: 'client',
  6: 'request',
  7: 'answer',
  8: 'boot',
  9: 'fault',
  10: 'faultEnd',
  11: 'heal',
};
