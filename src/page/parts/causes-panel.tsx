/**
 * Shows why the run failed: the events that led to the violation, its evidence, and other violations.
 */
import { useMemo } from 'preact/hooks';
import type { Violation } from '../../facts/checker.ts';
import { leadingViolation, sliceOf } from '../state/stepping.ts';
import { EventLink } from './event-panel.tsx';
import { exactTime, grouped } from './format.ts';
import { usePage } from './page-context.ts';

/** The maximum number of events in the list. If there are more, only the last ones are shown. */
const MOST_STEPS = 150;

export function CausesPanel() {
  const { run } = usePage();
  const leading = leadingViolation(run);
  if (leading === null) return null;
  const others = run.view.violations.filter((violation) => violation !== leading);
  return (
    <section class="side causes" aria-label="What led to the violation">
      <Steps />
      <Evidence violation={leading} />
      {others.length > 0 && (
        <details>
          <summary>
            {others.length === 1
              ? '1 other checker reported a violation'
              : `${others.length} other checkers reported violations`}
          </summary>
          {others.map((violation) => (
            <OtherViolation key={violation.checker} violation={violation} />
          ))}
        </details>
      )}
    </section>
  );
}

function Steps() {
  const {
    state: { sliced },
    dispatch,
    run,
  } = usePage();
  const steps = useMemo(() => [...(sliceOf(run) ?? [])].sort((a, b) => a - b), [run]);
  return (
    <>
      <h2>
        What led to the violation<span class="muted">{grouped(steps.length)} events</span>
      </h2>
      <label class="check">
        <input type="checkbox" checked={sliced} onChange={() => dispatch({ type: 'toggleSlice' })} /> Show only these
        events in the diagram
      </label>
      <ol>
        {steps.slice(-MOST_STEPS).map((event) => (
          <li key={event}>
            <EventLink event={event} />
          </li>
        ))}
      </ol>
    </>
  );
}

function Evidence({ violation: { evidence = [] } }: { readonly violation: Violation }) {
  return evidence.length === 0 ? null : (
    <>
      <h3>Evidence</h3>
      <pre>{evidence.join('\n')}</pre>
    </>
  );
}

function OtherViolation({ violation }: { readonly violation: Violation }) {
  const { checker, message, source, event, timeUs } = violation;
  const { dispatch } = usePage();
  return (
    <div class="violation">
      <p>{message}</p>
      <p class="muted">
        Checker {checker}, {source}
      </p>
      <button type="button" class="link" onClick={() => dispatch({ type: 'goTo', event })}>
        Event {grouped(event)}, at {exactTime(timeUs)}
      </button>
      <Evidence violation={violation} />
    </div>
  );
}
