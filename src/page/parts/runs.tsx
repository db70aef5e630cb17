/** Tabs for the original run and its modified continuations. */
import { formatCase } from '../../run/cases/case.ts';
import { comparedWith } from '../model/compare-runs.ts';
import { grouped } from './format.ts';
import { usePage } from './page-context.ts';

export function Runs() {
  const {
    state: { runs, shown },
    dispatch,
    run,
  } = usePage();
  if (runs.length === 1) return null;
  const parent = run.origin === null ? null : (runs[run.origin.parent] ?? null);
  return (
    <nav class="runs" aria-label="Runs">
      <div class="tabs">
        {runs.map(({ origin, view }, position) => (
          <button
            key={position}
            type="button"
            aria-current={position === shown}
            class={view.outcome.verdict}
            onClick={() => dispatch({ type: 'show', run: position })}
          >
            {origin === null ? 'Original run' : `${position}: ${origin.text}, after event ${grouped(origin.event)}`}
          </button>
        ))}
      </div>
      {parent !== null && run.origin !== null && (
        <p role="status">{comparedWith(run.view, parent.view, run.origin.event)}</p>
      )}
      <SaveCase />
    </nav>
  );
}

/** Saves the displayed run as a case for the command line. */
function SaveCase() {
  const {
    run: { view, origin },
  } = usePage();
  const save = (): void => {
    const url = URL.createObjectURL(new Blob([formatCase(view.testCase)], { type: 'application/json' }));
    const link = document.createElement('a');
    link.href = url;
    link.download = 'changed-run.json';
    link.click();
    setTimeout(() => {
      URL.revokeObjectURL(url);
    }, 10_000);
  };
  if (origin === null) return null;
  return (
    <button
      type="button"
      class="save"
      title="Save this run as a file, for: whitewater replay changed-run.json"
      onClick={save}
    >
      Save as a case
    </button>
  );
}
