/** Workloads with transactions: `txn-list-append` and `txn-rw-register`. */
import { type Data, dataOfJson, isList } from '../../../history/formats/data.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import type { MaelstromWorkload } from './workload.ts';

const MOST_STEPS = 4;
/** After this many requests of a client, new keys replace the old ones. So lists stay short. */
const REQUESTS_PER_KEY = 20;
/** No client uses this key. */
const UNUSED_KEY = 1_000_000_000;

export const txnListAppend: MaelstromWorkload = {
  description: 'Transactions that read lists and append to them.',
  ...transactions('append'),
  model: 'list-append',
};

export const txnRwRegister: MaelstromWorkload = {
  description: 'Transactions that read and write registers.',
  ...transactions('w', 0),
  model: 'rw-register',
};

/** `unwritten`: besides null, what a read may return for a key that nobody wrote. No client writes this value. */
function transactions(write: 'append' | 'w', unwritten: Data = null): Omit<MaelstromWorkload, 'description' | 'model'> {
  return {
    replies: { txn_ok: { txn: 'list' } },
    client: (client, { readPpm, keys }) => ({
      draw(ordinal, draw) {
        const length = 1 + draw.below(MOST_STEPS);
        const firstKey = keys * Math.floor(ordinal / REQUESTS_PER_KEY);
        const steps = Array.from({ length: MOST_STEPS }, (_, i): Json => {
          const [isRead, key] = [draw.chance(readPpm), firstKey + draw.below(keys)];
          return isRead ? ['r', key, null] : [write, key, 1000 * (MOST_STEPS * ordinal + i) + client];
        });
        return { type: 'txn', txn: steps.slice(0, length) };
      },
    }),
    finalRequests: [{ type: 'txn', txn: [['r', 0, null]] }],
    eachNodeAnswers: false,
    finalWrites: [{ type: 'txn', txn: [[write, UNUSED_KEY, 1]] }],
    onlyReads: ({ txn }) => Array.isArray(txn) && txn.every((step) => Array.isArray(step) && step[0] === 'r'),
    recorded: ({ txn = null }, reply) => ({
      name: 'txn',
      asked: dataOfJson(txn),
      ...(reply === null ? {} : { returned: withNull(dataOfJson(reply['txn'] ?? null), unwritten) }),
    }),
    mistakeIn({ txn = null }, { txn: completed = null }) {
      const [asked, returned] = [stepsOf(dataOfJson(txn)), stepsOf(dataOfJson(completed))];
      return asked === returned
        ? null
        : 'the reply must contain the steps of the request: ' +
            `${JSON.stringify(txn)}, but has ${JSON.stringify(completed)}`;
    },
  };
}

/** Replaces what the program returned for keys that nobody wrote. */
function withNull(transaction: Data, unwritten: Data): Data {
  if (unwritten === null || !isList(transaction)) return transaction;
  return transaction.map((step) =>
    isList(step) && step[0] === 'r' && step[2] === unwritten ? [...step.slice(0, 2), null] : step,
  );
}

/** The steps without the values of reads. */
function stepsOf(transaction: Data): string {
  if (!Array.isArray(transaction)) return '';
  return JSON.stringify(
    transaction.map((step: unknown) => (Array.isArray(step) && step[0] === 'r' ? step.slice(0, 2) : step)),
  );
}
