/** Workloads that count: `g-counter` and `pn-counter`. */
import { dataOfJson } from '../../../history/formats/data.ts';
import type { MaelstromWorkload } from './workload.ts';

export const gCounter: MaelstromWorkload = {
  description: 'A counter that only grows, and is the same on all nodes in the end.',
  ...counterOf(0, 5),
};

export const pnCounter: MaelstromWorkload = {
  description: 'A counter that can grow and shrink, and is the same on all nodes in the end.',
  ...counterOf(-5, 5),
};

/** Clients add numbers from `least` to `most`. */
function counterOf(least: number, most: number): Omit<MaelstromWorkload, 'description'> {
  return {
    replies: { add_ok: {}, read_ok: { value: 'number' } },
    client: (_client, { readPpm }) => ({
      draw: (_ordinal, draw) => {
        const delta = least + draw.below(most - least + 1);
        return draw.chance(readPpm) ? { type: 'read' } : { type: 'add', delta };
      },
    }),
    finalRequests: [{ type: 'read' }],
    eachNodeAnswers: true,
    finalWrites: [{ type: 'add', delta: 0 }],
    model: 'pn-counter',
    recorded: ({ type, delta = 0 }, reply) =>
      type === 'read'
        ? { name: 'read', asked: null, ...(reply === null ? {} : { returned: dataOfJson(reply['value'] ?? null) }) }
        : { name: 'add', asked: dataOfJson(delta) },
  };
}
