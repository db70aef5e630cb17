/**
 * What happens to a message, decided when it is sent: whether it is lost or duplicated, and when it arrives.
 * All of it follows from one draw.
 */
import type { z } from 'zod';
import { follows, mix32 } from '../../base/random.ts';
import type { Micros } from '../../protocol.ts';
import type { Json, NetworkSettings } from '../plan-parts.ts';
import { duration, messageName } from '../words.ts';
import type { CombinedDecision, NamedValue } from './decision.ts';
import { delayFrom } from './latency.ts';
import { flag, time } from './ranges.ts';

export type Fate = {
  lost: boolean;
  /** Whether it is lost if its link is cut while it is in flight. Otherwise it waits until the link opens. */
  fragile: boolean;
  delayUs: Micros;
  duplicated: boolean;
  /** How much later than the message its duplicate arrives. Without a duplicate it means nothing. */
  duplicateDelayUs: Micros;
};

export type MessageOdds = Pick<NetworkSettings, 'lossPpm' | 'cutLossPpm' | 'duplicatePpm' | 'latency'>;

/** The result of `draw`, valid until the next draw: a new object for each message would cost time. */
const drawn: Fate = { lost: false, fragile: false, delayUs: 0, duplicated: false, duplicateDelayUs: 0 };

export const messageFate: CombinedDecision<MessageOdds, Fate> = {
  draw({ stream }, odds) {
    const word = stream.word();
    drawn.lost = follows(word, 0x6a09e667, odds.lossPpm);
    drawn.fragile = follows(word, 0x51ed270b, odds.cutLossPpm);
    drawn.duplicated = follows(word, 0x2c1b3c6d, odds.duplicatePpm);
    drawn.delayUs = delayFrom(word, odds.latency);
    drawn.duplicateDelayUs = drawn.duplicated ? delayFrom(mix32(word ^ 0x1f83d9ab), odds.latency) : drawn.delayUs;
    return drawn;
  },
  idle: ({ latency: { medianUs } }) => ({
    lost: false,
    fragile: true,
    delayUs: medianUs,
    duplicated: false,
    duplicateDelayUs: medianUs,
  }),
  settle: (fate, fix) => ({
    lost: fix(lost, fate.lost),
    fragile: fix(fragile, fate.fragile),
    delayUs: fix(delay, fate.delayUs),
    duplicated: fix(duplicated, fate.duplicated),
    duplicateDelayUs: fix(duplicateDelay, fate.duplicateDelayUs),
  }),
};

const lost = part('lost', flag, (value, message) => `${message} is ${value === true ? '' : 'not '}lost`);
const fragile = part(
  'fragile',
  flag,
  (value, message) =>
    `${message} is ${value === true ? 'lost' : 'delivered later'} if its link is cut while it is on its way`,
);
const delay = part('delay', time, (value, message) => `${message} takes ${duration(Number(value))} to arrive`);
const duplicated = part(
  'duplicated',
  flag,
  (value, message) => `${message} arrives ${value === true ? 'twice' : 'once'}`,
);
const duplicateDelay = part(
  'duplicateDelay',
  time,
  (value, message) => `the duplicate of ${message} arrives ${duration(Number(value))} later`,
);

export const fateValues = [lost, fragile, delay, duplicated, duplicateDelay];

function part(what: string, range: z.ZodType, tell: (value: Json, message: string) => string): NamedValue {
  return {
    subject: 'link',
    name: (n, kind) => `${kind}/${n}/${what}`,
    range,
    describe: (value, { from = '', to = '', message = '', ordinal = '' }) =>
      tell(value, messageName(`${from}>${to}/${message}/${ordinal}`)),
    isNoExample: what !== 'lost' && what !== 'delay',
  };
}
