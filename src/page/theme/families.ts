/**
 * Chooses the colour for a family of messages. Common families always have the same colour. The colour of
 * others depends on their order.
 */
import { HEARTBEATS } from '../model/kinds.ts';
import type { Palette } from './palette.ts';

/** The position of the colour in the palette for common families. */
const USUAL: { readonly [family: string]: number } = {
  appendEntries: 0,
  requestVote: 1,
  requestPreVote: 6,
  installSnapshot: 2,
  readIndex: 3,
  timeoutNow: 4,
};

export function familyColour(family: string, families: readonly string[], palette: Palette): string {
  if (family === HEARTBEATS) return palette.faint;
  const usual = USUAL[family];
  const unusual = families.filter((each) => USUAL[each] === undefined && each !== HEARTBEATS);
  const position = usual ?? 5 + unusual.indexOf(family);
  return palette.families[position % palette.families.length] ?? palette.muted;
}
