/**
 * Finds lost messages that belong to an explanation. A message belongs to it if other nodes received the same
 * message, and the node that missed it acts later without the information.
 */
import type { FoundCause } from './cause-search.ts';
import type { Loss, Placed, TraceIndex } from './trace-index.ts';

/**
 * Returns the lost messages that led to a change in `met`: the change depends on the absence of something
 * that the message would have brought. Returns at most one message for each link.
 */
export function lossesOf(causes: readonly FoundCause[], index: TraceIndex): readonly Loss[] {
  const changes = causes.flatMap(({ items }) => items.flatMap((item) => (item.type === 'change' ? [item.placed] : [])));
  const lacking = changes.filter(({ change }) => change.lacks !== undefined);
  const shown = new Set<string>();
  return index.losses.filter((loss) => {
    const { node, from } = loss;
    if (shown.has(`${from}>${node}`)) return false;
    const brought = changes.filter(
      (placed) =>
        placed.node !== node &&
        placed.traced.cause === loss.sentAt &&
        placed.cameOf.type === 'stepped' &&
        placed.cameOf.event.type === 'message',
    );
    const isLacking = lacking.some(
      (placed) =>
        placed.node === node &&
        placed.traced.event > loss.traced.event &&
        brought.some(({ change }) => change.sets.some((aspect) => lacks(placed, aspect, index))),
    );
    if (isLacking) shown.add(`${from}>${node}`);
    return isLacking;
  });
}

function lacks({ node, change, order }: Placed, aspect: string, index: TraceIndex): boolean {
  if (index.standing(node, aspect, order) !== undefined) return false;
  const [kind, number] = aspect.split('/');
  return (
    change.lacks?.some((each) => {
      const [lacked, from] = each.split('/');
      return lacked === kind && Number(number ?? 0) >= Number(from ?? 0);
    }) === true
  );
}
