/** Workloads that add elements to a set: `broadcast` and `g-set`. */
import { type Data, dataOfJson, isList } from '../../../history/formats/data.ts';
import type { MaelstromWorkload } from './workload.ts';

export const broadcast: MaelstromWorkload = {
  description: 'Nodes pass each message on, until all of them have it.',
  ...setOf({ add: 'broadcast', element: 'message', elements: 'messages' }),
};

export const gSet: MaelstromWorkload = {
  description: 'A set that only grows, and is the same on all nodes in the end.',
  ...setOf({ add: 'add', element: 'element', elements: 'value' }),
};

/** `element` and `elements` are the members of requests and replies. */
function setOf({
  add,
  element,
  elements,
}: Readonly<Record<'add' | 'element' | 'elements', string>>): Omit<MaelstromWorkload, 'description'> {
  return {
    replies: { [`${add}_ok`]: {}, read_ok: { [elements]: 'list' } },
    client: (client, { readPpm }) => ({
      // Each element is unique.
      draw: (ordinal, draw) =>
        draw.chance(readPpm) ? { type: 'read' } : { type: add, [element]: 1000 * ordinal + client },
    }),
    finalRequests: [{ type: 'read' }],
    eachNodeAnswers: true,
    finalWrites: [{ type: add, [element]: 1 }],
    model: 'set-full',
    recorded: (request, reply) =>
      request['type'] === 'read'
        ? {
            name: 'read',
            asked: null,
            ...(reply === null ? {} : { returned: distinct(dataOfJson(reply[elements] ?? null)) }),
          }
        : { name: 'add', asked: dataOfJson(request[element] ?? null) },
  };
}

/** Nodes may name an element more than once, as in Maelstrom. Clients only add numbers. */
function distinct(elements: Data): Data {
  return isList(elements) ? [...new Set(elements)] : elements;
}
