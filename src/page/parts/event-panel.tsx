/** The current event in words: what happened, what it changed, its cause and its effects. */
import { at } from '../../base/assert.ts';
import { changesOf } from '../model/log-window.ts';
import { capitalized, exactTime, grouped } from './format.ts';
import { usePage } from './page-context.ts';

const MOST_EFFECTS = 6;

export function EventPanel() {
  const {
    state: {
      position: { event },
      playing,
    },
    run: { view, index },
  } = usePage();
  const cause = at(view.events.cause, event);
  const node = at(view.events.node, event);
  const words = view.words(event);
  const changes = event === 0 || node === 0 ? [] : changesOf(view.picture(node, event - 1), view.picture(node, event));
  const effects = index.effects(event, MOST_EFFECTS);
  return (
    <section class="side event" aria-label="Current event">
      <h2>
        {event === 0 ? 'Before the first event' : `Now: event ${grouped(event)}`}
        <span class="muted">{exactTime(at(view.events.timeUs, event))}</span>
      </h2>
      <div aria-live={playing ? 'off' : 'polite'} class="words">
        {words.length === 0 ? (
          <p class="muted">{quietWords(view.events.kind[event] ?? 'start', node)}</p>
        ) : (
          words.map((sentence) => <p>{capitalized(sentence)}</p>)
        )}
      </div>
      {changes.length > 0 && (
        <ul class="changes" aria-label={`Changes in node ${node}`}>
          {changes.map((change) => (
            <li>{change}</li>
          ))}
        </ul>
      )}
      {cause > 0 && <h3>Caused by</h3>}
      {cause > 0 && <EventLink event={cause} />}
      {effects.length > 0 && <h3>Led to</h3>}
      {effects.map((effect) => (
        <EventLink key={effect} event={effect} />
      ))}
    </section>
  );
}

/** Describes an event without visible effects. */
function quietWords(kind: string, node: number): string {
  const where = node === 0 ? '' : ` at node ${node}`;
  switch (kind) {
    case 'start':
      return 'The nodes have not started yet.';
    case 'timer':
      return `A timer fires${where} and has no effect.`;
    case 'disk':
      return `A write to the disk ends${where}.`;
    default:
      return `Nothing visible changes${where}.`;
  }
}

/** A link to an event, with the first sentence about it. */
export function EventLink({ event }: { readonly event: number }) {
  const {
    state,
    dispatch,
    run: { view },
  } = usePage();
  const [first] = view.words(event);
  const text = first ?? quietWords(view.events.kind[event] ?? 'start', view.events.node[event] ?? 0);
  return (
    <button
      type="button"
      class="event-link"
      aria-current={state.position.event === event}
      onClick={() => dispatch({ type: 'goTo', event })}
    >
      <span class="event-number-cell">{grouped(event)}</span>
      <span>{capitalized(text)}</span>
    </button>
  );
}
