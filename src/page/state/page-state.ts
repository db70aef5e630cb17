/**
 * The state of the page: its runs, the displayed run and position, and the display options. It is plain data,
 * and `reduce.ts` changes it.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { RunView, Landmark } from '../../report/recording/run-view.ts';
import type { RunIndex } from '../model/run-index.ts';
import type { TimeWindow } from './window.ts';

/** A run on the page: the original run, or a modified continuation of another run. */
export interface StagedRun {
  readonly view: RunView;
  readonly index: RunIndex;
  /** Null for the original run. */
  readonly origin: Origin | null;
}

/** Where a continuation comes from. */
export interface Origin {
  /** The position of the other run in `PageState.runs`. */
  readonly parent: number;
  readonly event: number;
  /** A description of the change, such as "other random decisions (try-1)". */
  readonly text: string;
}

/** `event` is the last event that has happened. Later events can have the same time. */
export interface Position {
  readonly event: number;
  readonly timeUs: Micros;
}

/** Hidden nodes and categories. If `stretch` is set, steps and playback stay in this time range. */
export interface Filter {
  readonly nodes: ReadonlySet<NodeId>;
  readonly kinds: ReadonlySet<string>;
  readonly stretch: TimeWindow | null;
}

export type Theme = 'light' | 'dark';

export interface PageState {
  readonly runs: readonly StagedRun[];
  /** The position of the displayed run in `runs`. */
  readonly shown: number;
  readonly position: Position;
  readonly window: TimeWindow;
  readonly playing: boolean;
  /** The playback speed, in virtual microseconds per second of real time. */
  readonly speedUs: Micros;
  readonly filter: Filter;
  /** Whether only the events that led to the violation are shown. */
  readonly sliced: boolean;
  readonly theme: Theme;
  readonly node: NodeId | null;
  readonly helping: boolean;
}

export type Action =
  | { readonly type: 'goTo'; readonly event: number }
  | { readonly type: 'seek'; readonly timeUs: Micros }
  | { readonly type: 'step'; readonly by: 1 | -1 }
  | { readonly type: 'jump'; readonly to: LandmarkGroup; readonly by: 1 | -1 }
  | { readonly type: 'toEnd'; readonly by: 1 | -1 }
  | { readonly type: 'play' }
  | { readonly type: 'pass'; readonly elapsedMs: number }
  | { readonly type: 'faster'; readonly by: 1 | -1 }
  | { readonly type: 'zoom'; readonly factor: number; readonly aroundUs?: Micros }
  | { readonly type: 'look'; readonly window: TimeWindow }
  | { readonly type: 'pan'; readonly share: number }
  | { readonly type: 'wholeRun' }
  | { readonly type: 'toggleNode'; readonly node: NodeId }
  | { readonly type: 'toggleKind'; readonly kind: string }
  | { readonly type: 'stretch'; readonly window: TimeWindow | null }
  | { readonly type: 'toggleSlice' }
  | { readonly type: 'toggleTheme' }
  | { readonly type: 'toggleHelp' }
  | { readonly type: 'select'; readonly node: NodeId | null }
  | { readonly type: 'stage'; readonly run: StagedRun }
  | { readonly type: 'show'; readonly run: number };

export type LandmarkGroup = 'any' | 'election' | 'commit' | 'fault' | 'violation';

/** The types of landmarks (important events) in each group. `any` omits commits, which are too frequent. */
export const LANDMARKS: { readonly [group in LandmarkGroup]: readonly Landmark['type'][] } = {
  any: ['election', 'fault', 'crash', 'restart', 'violation'],
  election: ['election'],
  commit: ['commit'],
  fault: ['fault', 'crash', 'restart'],
  violation: ['violation'],
};

/** The available playback speeds. The slowest one shows single messages. */
export const SPEEDS_US: readonly Micros[] = [1_000, 3_000, 10_000, 30_000, 100_000, 300_000, 1_000_000, 3_000_000];
