/**
 * Reduces an event of an explanation to its relevant parts: changes that caused something, crashes that the
 * explanation mentions, and replies. The event of the violation, and the events that it contradicts, keep
 * everything except crashes of other nodes.
 */
import { unreachable } from '../../base/assert.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { Change, Happening, TracedEvent } from '../../kernel/trace.ts';
import type { NodeId } from '../../protocol.ts';
import type { FoundCause } from './cause-search.ts';

/** `faults` are the faults that the explanation mentions. They are always kept. */
export function pruned({ traced, items }: FoundCause, isSeed: boolean, faults: ReadonlySet<FaultAction>): TracedEvent {
  const crashed = new Set<NodeId>();
  const changes = new Set<Change>();
  const asked = new Set<number>();
  let isWhole = isSeed;
  for (const item of items) {
    switch (item.type) {
      case 'crash':
        crashed.add(item.node);
        break;
      case 'change':
        changes.add(item.placed.change);
        break;
      case 'asked':
        asked.add(item.client);
        break;
      case 'event':
        isWhole = true;
        break;
    }
  }
  const acts = isWhole || changes.size > 0;
  const isAnswer = traced.happenings.filter(({ type }) => type === 'sent').length === 1;
  const changesAnything = traced.happenings.some((each) => each.type === 'stepped' && each.changes.length > 0);
  const hasReturned = traced.happenings.some(({ type }) => type === 'returned');
  const isOfNode = traced.happenings.some(({ type }) => type === 'stepped' || type === 'durable');
  const keeps = (happening: Happening): boolean => {
    switch (happening.type) {
      case 'crashed':
      case 'diskFailed':
        return crashed.has(happening.node);
      case 'undelivered':
        return false;
      case 'fault':
        return faults.has(happening.action) || (isWhole && !isOfNode);
      // The next request of a client does not belong to the explanation.
      case 'returned':
        return isSeed;
      case 'invoked':
      case 'attempted':
        return asked.has(happening.client) || (isWhole && !hasReturned);
      // Messages to other nodes are described where they are received.
      case 'sent':
        return acts && (isAnswer || (isWhole && !changesAnything));
      case 'duplicated':
        return false;
      case 'did':
        return isWhole;
      case 'phase':
      case 'booted':
      case 'refused':
      case 'paused':
      case 'retired':
      case 'stepped':
      case 'durable':
        return acts;
      default:
        return unreachable(happening);
    }
  };
  const happenings = traced.happenings
    .filter(keeps)
    .map((happening) =>
      isWhole || happening.type !== 'stepped'
        ? happening
        : { ...happening, changes: happening.changes.filter((change) => changes.has(change)) },
    );
  return { ...traced, happenings };
}
