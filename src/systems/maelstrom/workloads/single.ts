/** Workloads in which each request is answered by itself: `echo` and `unique-ids`. */
import { dataOfJson } from '../../../history/formats/data.ts';
import { exactJsonText } from '../node/exact-json.ts';
import type { MaelstromWorkload } from './workload.ts';

export const echo: MaelstromWorkload = {
  description: 'Nodes send back what they receive.',
  replies: { echo_ok: { echo: 'any' } },
  client: (client) => ({
    draw: (ordinal, draw) => ({ type: 'echo', echo: `Please echo ${client}.${ordinal}.${draw.below(128)}` }),
  }),
  finalRequests: [{ type: 'echo', echo: 'Please echo this' }],
  eachNodeAnswers: true,
  model: null,
  recorded: () => null,
  mistakeIn: ({ echo: sent = null }, { echo: received = null }) =>
    exactJsonText(sent) === exactJsonText(received)
      ? null
      : `the echo of ${exactJsonText(sent)} is ${exactJsonText(received)}`,
};

export const uniqueIds: MaelstromWorkload = {
  description: 'Nodes generate ids that are unique in the whole cluster.',
  replies: { generate_ok: { id: 'any' } },
  client: () => ({ draw: () => ({ type: 'generate' }) }),
  finalRequests: [{ type: 'generate' }],
  eachNodeAnswers: true,
  model: 'unique-ids',
  recorded: (_request, reply) => ({
    name: 'generate',
    asked: null,
    ...(reply === null ? {} : { returned: dataOfJson(reply['id'] ?? null) }),
  }),
};
