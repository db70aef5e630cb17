/** The help: every key and what it does, and the symbols of the diagram. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { SHORTCUTS } from '../state/keyboard.ts';
import { usePage } from './page-context.ts';

const MOUSE: readonly (readonly [what: string, does: string])[] = [
  ['Wheel, or two fingers', 'Zoom'],
  ['Drag, or Shift and wheel', 'Move through time'],
  ['Click a symbol or a message', 'Go to its event'],
  ['Click elsewhere', 'Go to that time'],
  ['Point at anything', 'See what it is'],
];

export function Help() {
  const {
    state: { helping },
    dispatch,
  } = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  const toggle = (): void => {
    dispatch({ type: 'toggleHelp' });
  };
  useLayoutEffect(() => {
    if (helping) dialog.current?.showModal();
    else dialog.current?.close();
  }, [helping]);
  return (
    <dialog
      ref={dialog}
      class="help"
      aria-labelledby="help-title"
      onCancel={toggle}
      onClick={({ target }) => {
        if (target === dialog.current) toggle();
      }}
    >
      <div class="help-inner">
        <div class="help-head">
          <h2 id="help-title">Keys and symbols</h2>
          <button type="button" onClick={toggle}>
            Close
          </button>
        </div>
        <dl>
          {SHORTCUTS.map(({ label, text }) => (
            <div key={label}>
              <dt>
                <kbd>{label}</kbd>
              </dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
        <h3>In the diagram</h3>
        <dl>
          {MOUSE.map(([what, does]) => (
            <div key={what}>
              <dt>{what}</dt>
              <dd>{does}</dd>
            </div>
          ))}
        </dl>
        <p class="muted">
          Time runs from left to right. Each node has a lane, which shows its role and its term. A line between lanes is
          a message; replies are thinner. A lost message ends in a cross. A message without an arrowhead had not arrived
          when the run ended. On a lane, a triangle at the upper edge is a timer that fires, a square at the lower edge
          is a completed write to the disk, and a ring is a request of a client. While a lane has a red background, a
          partition separates its node from others.
        </p>
      </div>
    </dialog>
  );
}
