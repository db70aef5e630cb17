/** The data and functions that all parts of the page share. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { assert } from '../../base/assert.ts';
import type { PageData } from '../../report/html/page-data.ts';
import type { RunView } from '../../report/recording/run-view.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import type { Action, PageState, StagedRun } from '../state/page-state.ts';
import type { Palette } from '../theme/palette.ts';

export interface Page {
  readonly state: PageState;
  readonly dispatch: (action: Action) => void;
  /** The displayed run. */
  readonly run: StagedRun;
  readonly palette: Palette;
  readonly data: PageData;
  /** Null if the page cannot run it. Then only the recording is available. */
  readonly system: System | null;
  /** A sentence that says why `system` is null. */
  readonly limitation: string | null;
  readonly record: (testCase: Case) => RunView;
}

export const PageContext = createContext<Page | null>(null);

export function usePage(): Page {
  const page = useContext(PageContext);
  assert(page !== null, 'a part stands in a page');
  return page;
}
