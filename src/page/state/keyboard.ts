/** All keyboard shortcuts. The help is created from the same list. */
import type { Action } from './page-state.ts';

export interface Shortcut {
  /** Values of `KeyboardEvent.key`. Each of them triggers the action. */
  readonly keys: readonly string[];
  readonly shift?: boolean;
  /** The name of the key in the help. */
  readonly label: string;
  readonly text: string;
  readonly action: Action;
}

const ZOOM = 1.6;

export const SHORTCUTS: readonly Shortcut[] = [
  { keys: ['ArrowRight'], label: '→', text: 'Next event', action: { type: 'step', by: 1 } },
  { keys: ['ArrowLeft'], label: '←', text: 'Previous event', action: { type: 'step', by: -1 } },
  {
    keys: ['ArrowRight'],
    shift: true,
    label: 'Shift →',
    text: 'Next election, fault or violation',
    action: { type: 'jump', to: 'any', by: 1 },
  },
  {
    keys: ['ArrowLeft'],
    shift: true,
    label: 'Shift ←',
    text: 'Previous election, fault or violation',
    action: { type: 'jump', to: 'any', by: -1 },
  },
  { keys: ['Home'], label: 'Home', text: 'Start of the run', action: { type: 'toEnd', by: -1 } },
  { keys: ['End'], label: 'End', text: 'End of the run', action: { type: 'toEnd', by: 1 } },
  { keys: [' '], label: 'Space', text: 'Play or pause', action: { type: 'play' } },
  { keys: ['ArrowUp'], label: '↑', text: 'Play faster', action: { type: 'faster', by: 1 } },
  { keys: ['ArrowDown'], label: '↓', text: 'Play slower', action: { type: 'faster', by: -1 } },
  { keys: ['e'], label: 'e', text: 'Next election', action: { type: 'jump', to: 'election', by: 1 } },
  {
    keys: ['E'],
    shift: true,
    label: 'Shift e',
    text: 'Previous election',
    action: { type: 'jump', to: 'election', by: -1 },
  },
  { keys: ['c'], label: 'c', text: 'Next commit', action: { type: 'jump', to: 'commit', by: 1 } },
  {
    keys: ['C'],
    shift: true,
    label: 'Shift c',
    text: 'Previous commit',
    action: { type: 'jump', to: 'commit', by: -1 },
  },
  { keys: ['f'], label: 'f', text: 'Next fault', action: { type: 'jump', to: 'fault', by: 1 } },
  { keys: ['F'], shift: true, label: 'Shift f', text: 'Previous fault', action: { type: 'jump', to: 'fault', by: -1 } },
  { keys: ['n', 'v'], label: 'n', text: 'Next violation', action: { type: 'jump', to: 'violation', by: 1 } },
  { keys: ['p', 'V'], label: 'p', text: 'Previous violation', action: { type: 'jump', to: 'violation', by: -1 } },
  { keys: ['+', '='], label: '+', text: 'Zoom in', action: { type: 'zoom', factor: 1 / ZOOM } },
  { keys: ['-', '_'], label: '−', text: 'Zoom out', action: { type: 'zoom', factor: ZOOM } },
  { keys: ['0'], label: '0', text: 'Show the whole run', action: { type: 'wholeRun' } },
  { keys: ['['], label: '[', text: 'Show earlier events', action: { type: 'pan', share: -0.3 } },
  { keys: [']'], label: ']', text: 'Show later events', action: { type: 'pan', share: 0.3 } },
  {
    keys: ['s'],
    label: 's',
    text: 'Show only what led to the violation, or everything',
    action: { type: 'toggleSlice' },
  },
  { keys: ['d'], label: 'd', text: 'Dark or light theme', action: { type: 'toggleTheme' } },
  { keys: ['?'], label: '?', text: 'Show this help', action: { type: 'toggleHelp' } },
];

/** The part of a `KeyboardEvent` that is needed here. */
export type Pressed = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>;

/**
 * Returns the action for a key, or null. Shift is compared only for named keys such as arrows, because it
 * already changes the value of a letter.
 */
export function actionOfKey({ key, shiftKey, ctrlKey, metaKey, altKey }: Pressed): Action | null {
  if (ctrlKey || metaKey || altKey) return null;
  const isNamed = key.length > 1;
  const found = SHORTCUTS.find(({ keys, shift = false }) => keys.includes(key) && (!isNamed || shift === shiftKey));
  return found?.action ?? null;
}
