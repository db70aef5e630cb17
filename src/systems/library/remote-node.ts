/**
 * Makes a `LibraryNode` from a node whose code is behind a transport: the binary interface, or lines of JSON. The table
 * of the interface defines the methods, so a transport needs no code for a new one.
 */
import { mapValues } from '../../base/objects.ts';
import { type METHOD_EFFECTS, METHOD_EVENTS } from '../../runtimes/binary-interface/table.ts';
import type { LibraryHost, LibraryNode, LibraryStatus } from './library.ts';

export type MethodEvent = keyof typeof METHOD_EVENTS;
export type MethodEffect = keyof typeof METHOD_EFFECTS;

export interface Transport {
  /** The status in the last answer. */
  readonly status: LibraryStatus;
  /** Sends an event with the values of its fields, and carries out the answer. Returns false if the node refused. */
  send(event: MethodEvent, values: readonly unknown[]): boolean;
  stop(): void;
}

/** Until a node has answered `start`. */
export const FIRST_STATUS: LibraryStatus = { term: 0, vote: null, role: 'follower', leader: null, commit: 0 };

export function remoteNode<Body>(transport: Transport, hasTicks: boolean): LibraryNode<Body> {
  const { tick, ...methods } = mapValues(METHOD_EVENTS, (_, event) => {
    return (...values: readonly unknown[]): boolean => transport.send(event, values);
  });
  return { ...methods, ...(hasTicks ? { tick } : {}), status: () => transport.status, stop: () => transport.stop() };
}

/** Carries out an effect with the values of its fields. */
export function callHost(host: LibraryHost<never>, effect: MethodEffect, values: readonly unknown[]): void {
  // eslint-disable-next-line @typescript-eslint/unbound-method -- the host is passed as `this`
  Reflect.apply(host[effect], host, values);
}

/** The settings that a description fixes. Undefined: the library can change the setting. */
export function fixedSettings(
  preVote: boolean | undefined,
  checkQuorum: boolean | undefined,
): { readonly preVote?: boolean; readonly checkQuorum?: boolean } {
  return { ...(preVote === undefined ? {} : { preVote }), ...(checkQuorum === undefined ? {} : { checkQuorum }) };
}
