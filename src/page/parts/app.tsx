/**
 * The complete page, and what concerns all of its parts: keys, the address, the theme and playback.
 */
import { useEffect, useLayoutEffect, useMemo, useReducer, useRef } from 'preact/hooks';
import { present } from '../../base/assert.ts';
import type { PageData } from '../../report/html/page-data.ts';
import { recordRun } from '../../report/recording/record-run.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { actionOfKey } from '../state/keyboard.ts';
import { actionOf, hashOf } from '../state/location.ts';
import type { Action, PageState, StagedRun, Theme } from '../state/page-state.ts';
import { initialState, reduce, shownRun } from '../state/reduce.ts';
import { customProperties, DARK, LIGHT } from '../theme/palette.ts';
import { CausesPanel } from './causes-panel.tsx';
import { Diagram } from './diagram.tsx';
import { EventPanel } from './event-panel.tsx';
import { Filters } from './filters.tsx';
import { Header } from './header.tsx';
import { Help } from './help.tsx';
import { Logs } from './logs.tsx';
import { Overview } from './overview.tsx';
import { PageContext } from './page-context.ts';
import { Ring } from './ring.tsx';
import { RunOn } from './run-on.tsx';
import { Runs } from './runs.tsx';
import { Transport } from './transport.tsx';
import { VerdictBanner } from './verdict-banner.tsx';

interface AppProps {
  readonly first: StagedRun;
  readonly data: PageData;
  /** Null if the page cannot run it. */
  readonly system: System | null;
  readonly limitation: string | null;
}

export function App({ first, data, system, limitation }: AppProps) {
  const [state, dispatch] = useReducer<PageState, Action>(reduce, openedAt(first));
  const run = shownRun(state);
  const palette = state.theme === 'dark' ? DARK : LIGHT;
  useLayoutEffect(() => {
    wear(state.theme);
  }, [state.theme]);
  useKeys(dispatch);
  usePlaying(state.playing, dispatch);
  useAddress(state, dispatch);
  const page = useMemo(
    () => ({
      state,
      dispatch,
      run,
      palette,
      data,
      system,
      limitation,
      record: (testCase: Case) =>
        recordRun(testCase, present(system ?? undefined, 'a run can only continue with the code of its system')),
    }),
    [state, run, palette, data, system, limitation],
  );
  return (
    <PageContext.Provider value={page}>
      <div class="app">
        <Header />
        <VerdictBanner />
        <div class="stagehand">
          <Runs />
          <Filters />
          <Diagram />
          <Overview />
          <Transport />
          <div class="moment">
            <Ring />
            <Logs />
          </div>
        </div>
        <aside>
          <EventPanel />
          <CausesPanel />
          <RunOn />
        </aside>
      </div>
      <Help />
    </PageContext.Provider>
  );
}

/**
 * Returns the initial state, at the position given in the address. Without one, it starts at the violation,
 * and shows only the events that led to it.
 */
function openedAt(first: StagedRun): PageState {
  const state = initialState(first, matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  return reduce(state, actionOf(location.hash) ?? { type: 'toggleSlice' });
}

function wear(theme: Theme): void {
  const { style } = document.documentElement;
  style.colorScheme = theme;
  document.documentElement.dataset['theme'] = theme;
  for (const [name, value] of customProperties(theme === 'dark' ? DARK : LIGHT)) style.setProperty(name, value);
}

function useKeys(dispatch: (action: Action) => void): void {
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (takesKeys(event.target, event.key) || document.querySelector('dialog[open]') !== null) return;
      const action = actionOfKey(event);
      if (action === null) return;
      event.preventDefault();
      dispatch(action);
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  }, [dispatch]);
}

/**
 * Whether an element needs this key itself. Text fields need all keys, and buttons need the space bar. The
 * keys of the slider are handled by the page.
 */
function takesKeys(target: EventTarget | null, key: string): boolean {
  if (target instanceof HTMLInputElement && target.type === 'checkbox') return key === ' ';
  if (target instanceof HTMLInputElement) return target.type !== 'range';
  if (target instanceof HTMLSelectElement || target instanceof HTMLTextAreaElement) return true;
  return (
    key === ' ' &&
    (target instanceof HTMLButtonElement || (target instanceof HTMLElement && target.tagName === 'SUMMARY'))
  );
}

function usePlaying(playing: boolean, dispatch: (action: Action) => void): void {
  useEffect(() => {
    if (!playing) return undefined;
    let last = performance.now();
    let frame = requestAnimationFrame(function pass(now) {
      dispatch({ type: 'pass', elapsedMs: Math.min(100, Math.max(0, now - last)) });
      last = now;
      frame = requestAnimationFrame(pass);
    });
    return () => cancelAnimationFrame(frame);
  }, [playing, dispatch]);
}

/** The delay before the address is updated. Browsers limit how often it can change. */
const REST_MS = 150;

function useAddress(state: PageState, dispatch: (action: Action) => void): void {
  const { position, shown, playing } = state;
  const first = useRef(position);
  useEffect(() => {
    if (playing || shown !== 0 || position === first.current) return undefined;
    const timer = setTimeout(() => {
      history.replaceState(null, '', hashOf(position, shownRun(state).view));
    }, REST_MS);
    return () => clearTimeout(timer);
  }, [position, shown, playing]);
  useEffect(() => {
    const follow = (): void => {
      const action = actionOf(location.hash);
      if (action !== null) dispatch(action);
    };
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, [dispatch]);
}
