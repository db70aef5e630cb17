/**
 * A register with a single copy: one node stores one value. It is the smallest useful protocol and has no
 * consensus. So it shows what the simulator requires of any protocol.
 *
 * The primary is the node with the lowest ID. It writes each value to its journal. Clients can see a value
 * only after its record is durable. The other nodes store nothing. Depending on `forward`, they forward
 * requests to the primary until it answers, or they redirect clients to it.
 *
 * Each value is written only once. If the same value arrives again, it is a retry of the same write. So
 * requests can safely be forwarded and repeated any number of times. The version of a value is its position
 * in the journal, from 1. Version 0 is the empty text.
 */
import { assert, at, unreachable } from '../../base/assert.ts';
import { digestJson, hashText, hashWords } from '../../base/digest.ts';
import type { Booted, Effect, NodeEvent, NodeId, Protocol, RequestId } from '../../protocol.ts';

export type RegisterCommand = { readonly type: 'read' } | { readonly type: 'write'; readonly value: string };

export interface RegisterResult {
  readonly version: number;
  readonly value: string;
}

/** One write in the journal. */
export interface RegisterRecord {
  readonly value: string;
}

export type RegisterMessage =
  | { readonly type: 'forward'; readonly request: RequestId; readonly command: RegisterCommand }
  | { readonly type: 'answer'; readonly request: RequestId; readonly result: RegisterResult };

export interface RegisterSettings {
  /** Whether a node that is not the primary forwards requests. If not, it redirects the clients. */
  readonly forward: boolean;
  /** A forwarded request is sent again after this time, or after up to twice this time. */
  readonly resendUs: number;
}

/** The origin of a request: a client of this node, or another node that has forwarded it. */
interface Asker {
  readonly node: NodeId;
  readonly request: RequestId;
}

export interface RegisterState {
  readonly id: NodeId;
  readonly primary: NodeId;
  readonly settings: RegisterSettings;
  /** The version and the value that clients can see. Both are durable. */
  version: number;
  value: string;
  /** The version of each value in the journal, durable or not. */
  readonly versions: Map<string, number>;
  /** The last version in the journal, durable or not. */
  lastVersion: number;
  /** The requests that wait for a value to become durable. */
  readonly waiting: Map<string, Asker[]>;
  /** The requests that this node has forwarded and that have no answer yet. */
  readonly forwarded: Map<RequestId, RegisterCommand>;
}

/** The types of this protocol. */
export interface Register {
  readonly state: RegisterState;
  readonly message: RegisterMessage;
  readonly record: RegisterRecord;
  readonly command: RegisterCommand;
  readonly result: RegisterResult;
  /** The primary sends this to itself when a write is durable. */
  readonly signal: RegisterResult;
  readonly settings: RegisterSettings;
}

type RegisterEffect = Effect<Register>;
type MessageEvent = NodeEvent<Register> & { readonly type: 'message' };

export const registerProtocol: Protocol<Register> = {
  boot({ id, nodes, settings, recovered }): Booted<Register> {
    const state: RegisterState = {
      id,
      primary: at(nodes, 0),
      settings,
      version: 0,
      value: '',
      versions: new Map(),
      lastVersion: 0,
      waiting: new Map(),
      forwarded: new Map(),
    };
    for (const record of recovered) {
      if ('value' in record) recover(state, record);
      // A damaged record at the end of the journal is harmless if it was never durable. If it was, a client
      // may rely on it, so the node must not start.
      else if (record.synced) return { ok: false, reason: 'a durable record is damaged' };
    }
    return { ok: true, state, effects: [] };
  },

  step(state, event): readonly RegisterEffect[] {
    switch (event.type) {
      case 'request':
        return handleRequest(state, event.request, event.command);
      case 'message':
        return handleMessage(state, event);
      case 'resumed':
        return handleWritten(state, event.signal);
      case 'timer':
        return resend(state);
      default:
        return unreachable(event);
    }
  },

  bytes: (message) => (message.type === 'forward' ? 40 : 24),

  fingerprintRecord: digestJson,

  fingerprint(message, sink): void {
    sink.word(hashText(message.type));
    sink.word(message.request);
    if (message.type === 'answer') {
      sink.word(message.result.version);
      sink.word(hashText(message.result.value));
    } else if (message.command.type === 'write') {
      sink.word(hashText(message.command.value));
    }
  },
};

function recover(state: RegisterState, { value }: RegisterRecord): void {
  state.version++;
  state.value = value;
  state.versions.set(value, state.version);
  state.lastVersion = state.version;
}

function handleRequest(state: RegisterState, request: RequestId, command: RegisterCommand): readonly RegisterEffect[] {
  const { id, primary, forwarded, settings } = state;
  if (id === primary) return serve(state, { node: id, request }, command);
  if (!settings.forward) return [{ type: 'reply', request, answer: { type: 'redirect', to: primary } }];
  forwarded.set(request, command);
  const send = forward(primary, request, command);
  // The timer runs as long as any forwarded request is unanswered.
  return forwarded.size === 1 ? [send, resendTimer(settings)] : [send];
}

function handleMessage(state: RegisterState, { from, message }: MessageEvent): readonly RegisterEffect[] {
  const { request } = message;
  if (message.type === 'forward') return serve(state, { node: from, request }, message.command);
  // This is a second answer, or the answer to a request from before a restart.
  if (!state.forwarded.delete(request)) return [];
  const reply: RegisterEffect = { type: 'reply', request, answer: { type: 'ok', result: message.result } };
  return state.forwarded.size === 0 ? [reply, { type: 'cancelTimer', timer: 'resend' }] : [reply];
}

function resend({ primary, forwarded, settings }: RegisterState): readonly RegisterEffect[] {
  if (forwarded.size === 0) return [];
  const again = Array.from(forwarded, ([request, command]) => forward(primary, request, command));
  return [...again, resendTimer(settings)];
}

/** Executes a request on the primary. */
function serve(state: RegisterState, asker: Asker, command: RegisterCommand): readonly RegisterEffect[] {
  if (command.type === 'read') return [answer(state, asker, { version: state.version, value: state.value })];
  const { value } = command;
  const version = state.versions.get(value);
  if (version !== undefined && version <= state.version) return [answer(state, asker, { version, value })];
  const askers = state.waiting.get(value);
  if (askers !== undefined) {
    askers.push(asker);
    return [];
  }
  state.waiting.set(value, [asker]);
  return write(state, value);
}

/** Clients get their answers in `handleWritten`, after the write is durable. */
function write(state: RegisterState, value: string): readonly RegisterEffect[] {
  const version = ++state.lastVersion;
  state.versions.set(value, version);
  return [{ type: 'persist', delta: [{ value }], then: [{ type: 'resume', signal: { version, value } }] }];
}

function handleWritten(state: RegisterState, { version, value }: RegisterResult): readonly RegisterEffect[] {
  assert(version === state.version + 1, 'writes become durable in their order', version, state.version);
  state.version = version;
  state.value = value;
  const askers = state.waiting.get(value) ?? [];
  state.waiting.delete(value);
  return [
    {
      type: 'apply',
      index: version,
      command: { type: 'write', value },
      stateHash: hashWords(version, hashText(value)),
    },
    ...askers.map((asker) => answer(state, asker, { version, value })),
  ];
}

function answer(state: RegisterState, { node, request }: Asker, result: RegisterResult): RegisterEffect {
  if (node !== state.id) return { type: 'send', to: node, message: { type: 'answer', request, result } };
  return { type: 'reply', request, answer: { type: 'ok', result } };
}

function forward(to: NodeId, request: RequestId, command: RegisterCommand): RegisterEffect {
  return { type: 'send', to, message: { type: 'forward', request, command } };
}

function resendTimer({ resendUs }: RegisterSettings): RegisterEffect {
  return { type: 'setTimer', timer: 'resend', minUs: resendUs, maxUs: 2 * resendUs };
}
