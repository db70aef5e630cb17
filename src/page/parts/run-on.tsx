/**
 * Continues the run from the current event with other random decisions or an additional fault, and shows
 * whether it still fails.
 */
import { useMemo, useState } from 'preact/hooks';
import { at } from '../../base/assert.ts';
import { type AvailableFault, availableFaults } from '../../report/recording/available-faults.ts';
import { withFault, reseededFrom, withoutStop } from '../../report/recording/rerun.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { indexRun } from '../model/run-index.ts';
import { capitalized, grouped } from './format.ts';
import { usePage } from './page-context.ts';

/** Runs a case and adds it to the page. `text` describes the change. */
type Start = (testCase: Case, text: string) => void;

export function RunOn() {
  const {
    state: { position, playing, shown },
    dispatch,
    run,
    system,
    limitation,
    record,
  } = usePage();
  const [busy, setBusy] = useState(false);
  const { view } = run;
  if (system === null) return <Recorded limitation={limitation} />;
  const start: Start = (testCase, text) => {
    setBusy(true);
    // A long run takes a second or two. The delay allows the browser to show first that it has started.
    setTimeout(() => {
      const next = record(testCase);
      setBusy(false);
      dispatch({
        type: 'stage',
        run: { view: next, index: indexRun(next), origin: { parent: shown, event: position.event, text } },
      });
    }, 20);
  };
  return (
    <section class="side run-on" aria-label="Try a change" aria-busy={busy}>
      <h2>
        Try a change<span class="muted">{busy ? 'running…' : `after event ${grouped(position.event)}`}</span>
      </h2>
      <OtherDecisions start={start} busy={busy} />
      {!playing && <Faults start={start} busy={busy} />}
      {view.testCase.stopAt !== 'end' && view.violations.length > 0 && (
        <button
          type="button"
          disabled={busy}
          onClick={() => start(withoutStop(view.testCase), 'continued after the violation')}
        >
          Continue after the violation
        </button>
      )}
    </section>
  );
}

function Recorded({ limitation }: { readonly limitation: string | null }) {
  return (
    <section class="side">
      <p class="muted">{limitation} So the page cannot continue the run with a change.</p>
    </section>
  );
}

interface Starting {
  readonly start: Start;
  readonly busy: boolean;
}

/** The maximum length of a seed. It becomes part of the names of random streams, whose length is limited. */
const LONGEST_SEED = 40;

function OtherDecisions({ start, busy }: Starting) {
  const {
    state: { position, runs },
    run: { view },
  } = usePage();
  const [typed, setTyped] = useState<string | null>(null);
  const seed = typed ?? `try-${runs.length}`;
  const submit = (event: Event): void => {
    event.preventDefault();
    if (seed === '' || busy) return;
    start(reseededFrom(view.testCase, position.event, seed), `other random decisions (${seed})`);
    setTyped(null);
  };
  return (
    <form onSubmit={submit}>
      <label for="decisions-seed">Other random decisions, with the seed</label>
      <div class="field">
        <input
          id="decisions-seed"
          name="seed"
          maxLength={LONGEST_SEED}
          value={seed}
          spellcheck={false}
          autocomplete="off"
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
        <button type="submit" disabled={busy || seed === ''}>
          Continue
        </button>
      </div>
    </form>
  );
}

/** Offers faults of the selected node, or of the cluster if no node is selected. */
function Faults({ start, busy }: Starting) {
  const {
    state: { position, node: chosen },
    dispatch,
    run: { view },
    system,
  } = usePage();
  const { event } = position;
  const faults = useMemo(() => (system === null ? [] : availableFaults(view, event, system)), [view, event, system]);
  const strike = ({ action, text }: AvailableFault): void =>
    start(withFault(view.testCase, at(view.events.timeUs, event), action), text);
  const offered = faults.filter(({ nodes: [first, , third] }) =>
    chosen === null ? third !== undefined : third === undefined && first === chosen,
  );
  if (faults.length === 0) {
    return (
      <p class="muted">No fault can be added here, because the run has ended or is in its fault-free last phase.</p>
    );
  }
  return (
    <div>
      <div class="fault-nodes" role="group" aria-label="Add a fault to">
        <span>Add a fault to</span>
        <button
          type="button"
          class="chip"
          aria-pressed={chosen === null}
          onClick={() => dispatch({ type: 'select', node: null })}
        >
          cluster
        </button>
        {view.nodes.map((node) => (
          <button
            key={node}
            type="button"
            class="chip"
            aria-pressed={chosen === node}
            aria-label={`Node ${node}`}
            onClick={() => dispatch({ type: 'select', node })}
          >
            {node}
          </button>
        ))}
      </div>
      <div class="faults">
        {offered.map((fault) => (
          <button key={fault.text} type="button" disabled={busy} onClick={() => strike(fault)}>
            {capitalized(fault.text)}
          </button>
        ))}
        {offered.length === 0 && <p class="muted">No other fault is possible there now.</p>}
      </div>
    </div>
  );
}
