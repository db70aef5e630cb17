/**
 * The verdict of the run: the violation in a sentence, its time, and the command that replays the run.
 */
import type { Violation } from '../../facts/checker.ts';
import { SEVERITIES } from '../../report/terminal/severities.ts';
import { leadingViolation } from '../state/stepping.ts';
import { capitalized, exactTime, grouped } from './format.ts';
import { usePage } from './page-context.ts';

export function VerdictBanner() {
  const { run, data } = usePage();
  const { verdict, unknown } = run.view.outcome;
  const leading = leadingViolation(run);
  return (
    <section class={`verdict ${verdict}`} aria-label="Verdict">
      <div class="sentences">
        {leading !== null ? (
          <ViolationSentences violation={leading} />
        ) : (
          <p class="message">
            {unknown === null ? 'No checker found a violation in this run.' : `This run has no verdict: ${unknown}.`}
          </p>
        )}
      </div>
      {run.origin === null && data.command !== '' && <Command text={data.command} />}
    </section>
  );
}

function ViolationSentences({
  violation: { message, checker, class: severity, source, event, timeUs },
}: {
  readonly violation: Violation;
}) {
  const { dispatch } = usePage();
  return (
    <>
      <p class="message">{capitalized(message)}</p>
      <p class="muted">
        <button type="button" class="link" title="Show this moment" onClick={() => dispatch({ type: 'goTo', event })}>
          Event {grouped(event)}, at {exactTime(timeUs)}
        </button>
        {' · '}
        {SEVERITIES[severity]} · Checker {checker}, {source}
      </p>
    </>
  );
}

/** Shows a command. The script in `copy-button.ts` handles its button. */
function Command({ text }: { readonly text: string }) {
  return (
    <div class="command">
      <span class="muted">Replay in a terminal</span>
      <code title={text}>{text}</code>
      <button type="button" class="copy" aria-live="polite">
        Copy
      </button>
    </div>
  );
}
