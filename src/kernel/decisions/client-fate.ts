/**
 * What happens to a request or an answer between a client and a node: whether it is lost, when it arrives, and
 * whether a request arrives twice. All of it follows from one draw.
 */
import { follows, mix32 } from '../../base/random.ts';
import type { Micros } from '../../protocol.ts';
import type { Latency, Ppm } from '../plan-parts.ts';
import { duration } from '../words.ts';
import type { CombinedDecision, NamedValue, NameParts } from './decision.ts';
import { delayFrom } from './latency.ts';
import { flag, time } from './ranges.ts';

export type ClientFate = {
  readonly lost: boolean;
  readonly delayUs: Micros;
  /** Only of requests. */
  readonly duplicated: boolean;
  /** How much later than the request its duplicate arrives. The client may be several operations ahead by then. */
  readonly duplicateDelayUs: Micros;
};

export interface ClientOdds {
  readonly latency: Latency;
  readonly lossPpm: Ppm;
  readonly duplicatePpm: Ppm;
}

/** A duplicate is late by the delay of its request, doubled up to this many times. */
const MOST_DOUBLINGS = 7;

type FateDecision = CombinedDecision<ClientOdds, ClientFate>;

const drawn: Pick<FateDecision, 'draw' | 'idle'> = {
  draw({ stream }, { latency, lossPpm, duplicatePpm }) {
    const word = stream.word();
    const delayUs = delayFrom(word, latency);
    const duplicated = follows(word, 0x2c1b3c6d, duplicatePpm);
    const doublings = duplicated ? (mix32(word ^ 0x1f83d9ab) >>> 0) % (MOST_DOUBLINGS + 1) : 0;
    const duplicateDelayUs = delayUs * (1 << doublings);
    return { lost: follows(word, 0x6a09e667, lossPpm), delayUs, duplicated, duplicateDelayUs };
  },
  idle: ({ latency: { medianUs } }) => ({
    lost: false,
    delayUs: medianUs,
    duplicated: false,
    duplicateDelayUs: medianUs,
  }),
};

const requestLost = part('request', 'lost');
const requestDelay = delay('request');
const requestDuplicated = part('request', 'duplicated');
const duplicateDelay: NamedValue = {
  subject: 'client or probe',
  name: (n) => `request/${n}/duplicateDelay`,
  range: time,
  isNoExample: true,
  describe: (value, parts) =>
    `the duplicate of the ${parts.nth} request ${of('request', parts)} arrives ${duration(Number(value))} later`,
};

export const requestFate: FateDecision = {
  ...drawn,
  settle: (fate, fix) => ({
    lost: fix(requestLost, fate.lost),
    delayUs: fix(requestDelay, fate.delayUs),
    duplicated: fix(requestDuplicated, fate.duplicated),
    duplicateDelayUs: fix(duplicateDelay, fate.duplicateDelayUs),
  }),
};

const answerLost = part('answer', 'lost');
const answerDelay = delay('answer');

export const answerFate: FateDecision = {
  ...drawn,
  settle: (fate, fix) => ({ ...fate, lost: fix(answerLost, fate.lost), delayUs: fix(answerDelay, fate.delayUs) }),
};

export const clientFateValues: readonly NamedValue[] = [
  requestDelay,
  answerDelay,
  requestLost,
  answerLost,
  requestDuplicated,
  duplicateDelay,
];

type What = 'request' | 'answer';

function part(what: What, name: 'lost' | 'duplicated'): NamedValue {
  return {
    subject: 'client or probe',
    name: (n) => `${what}/${n}/${name}`,
    range: flag,
    isNoExample: true,
    describe: (value, parts) =>
      `the ${parts.nth} ${what} ${of(what, parts)} ${
        name === 'lost' ? `is ${value === true ? '' : 'not '}lost` : `arrives ${value === true ? 'twice' : 'once'}`
      }`,
  };
}

function delay(what: What): NamedValue {
  return {
    subject: 'client or probe',
    name: (n) => `${what}/${n}/delay`,
    range: time,
    isNoExample: what === 'answer',
    describe: (value, parts) =>
      parts['client'] === '0' ? `the ${parts.nth} ${what} ${of(what, parts)} takes ${duration(Number(value))}` : null,
  };
}

function of(what: What, { client }: NameParts): string {
  const preposition = what === 'answer' && client !== '0' ? 'to' : 'of';
  return `${preposition} ${client === '0' ? 'the probe' : `client ${client ?? ''}`}`;
}
