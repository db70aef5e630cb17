/**
 * Words for times, ordinals and messages.
 */
import type { Micros } from '../protocol.ts';

/** `3 s`, `1500 ms`, `16.921 ms` */
export function duration(us: Micros): string {
  return us % 1_000_000 === 0 && us !== 0 ? `${us / 1_000_000} s` : `${us / 1000} ms`;
}

/** ` for 3 s`; empty without a time. */
export function lasting(us: Micros | undefined): string {
  return us === undefined ? '' : ` for ${duration(us)}`;
}

/** ` (restart after 3 s)`; empty without a time. */
export function restarting(us: Micros | undefined): string {
  return us === undefined ? '' : ` (restart after ${duration(us)})`;
}

/** `3rd` */
export function nth(ordinal: number): string {
  const ending = ordinal % 100 >= 11 && ordinal % 100 <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][ordinal % 10] ?? 'th');
  return `${ordinal}${ending}`;
}

/** `1>2/appendEntries/3`: `the 3rd appendEntries from node 1 to node 2`. */
export function messageName(name: string): string {
  const [link = '', kind = '', ordinal = '', copy] = name.split('/');
  const [from = '', to = ''] = link.split('>');
  const which = copy === undefined ? 'the' : 'the copy of the';
  return `${which} ${nth(Number(ordinal))} ${kind} from node ${from} to node ${to}`;
}

/** Microseconds as scripts give them. */
export function inMs(us: Micros): number;
export function inMs(us: Micros | undefined): number | undefined;
export function inMs(us: Micros | undefined): number | undefined {
  return us === undefined ? undefined : us / 1000;
}
