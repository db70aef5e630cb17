/** The top line of the page: the system, the seed, the verdict and the digest. */
import { programVersion } from '../../run/version.ts';
import { grouped } from './format.ts';
import { Icon } from './icons.tsx';
import { usePage } from './page-context.ts';

export function Header() {
  const {
    state: { theme },
    dispatch,
    run: { view },
  } = usePage();
  const { plan } = view.testCase;
  const { verdict, events, virtualUs } = view.outcome;
  return (
    <header>
      <span class="brand">Whitewater</span>
      <h1>
        {view.systemName}
        {plan.mutant !== undefined && (
          <>
            , broken by <em>{plan.mutant}</em>
          </>
        )}
        <span class="muted seed">seed {plan.seed}</span>
      </h1>
      <span class={`pill ${verdict}`}>
        {{ passed: 'passed', violated: 'violated', unknown: 'no verdict' }[verdict]}
      </span>
      <span class="muted facts">
        {grouped(events)} events in {(virtualUs / 1_000_000).toFixed(3)} s
      </span>
      <Digest />
      <span class="spring" />
      <button
        type="button"
        class="icon-button"
        aria-label={theme === 'dark' ? 'Light theme' : 'Dark theme'}
        title={`${theme === 'dark' ? 'Light' : 'Dark'} theme (d)`}
        onClick={() => dispatch({ type: 'toggleTheme' })}
      >
        <Icon name={theme === 'dark' ? 'light' : 'dark'} />
      </button>
      <button
        type="button"
        class="icon-button"
        aria-label="Help"
        title="Help: keys and symbols (?)"
        onClick={() => dispatch({ type: 'toggleHelp' })}
      >
        ?
      </button>
    </header>
  );
}

/** Shows the digest. That of the original run is compared with the expected digest. */
function Digest() {
  const {
    run: { view, origin },
    data,
  } = usePage();
  const { digest } = view.outcome;
  const recorded = view.testCase.expect?.digest;
  const [sign, words] =
    origin !== null
      ? ['', 'The digest of this run']
      : digest !== data.digest
        ? ['≠', `This page computed a different run than the program that wrote it, whose digest was ${data.digest}`]
        : recorded !== undefined && recorded !== digest
          ? [
              '≠',
              `The case was recorded with the digest ${recorded} by version ${view.testCase.programVersion}; ` +
                `this page has version ${programVersion}`,
            ]
          : ['=', 'The same digest as on the command line, so this is exactly the same run'];
  return (
    <span class={sign === '≠' ? 'digest differs' : 'digest'} title={words}>
      <span class="muted">digest</span> <code>{digest}</code>{' '}
      {sign !== '' && (
        <b class={sign === '=' ? 'good' : 'bad'} aria-label={words}>
          {sign === '=' ? '✓' : sign}
        </b>
      )}
    </span>
  );
}
