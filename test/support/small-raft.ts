// A second, small Raft, which shares no code with `src/`. It shows what a protocol gets that only describes its nodes:
// no snapshots, no membership changes, reads through the log. `contract` is all that checkers, explanations and
// pictures know about it.

import type { NodeContract } from '../../src/facts/contract.ts';
import type { Booted, Effect, NodeEvent, NodeId, Protocol, RequestId } from '../../src/protocol.ts';

export type Command =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'get'; readonly key: string };

interface Entry {
  readonly term: number;
  /** Null is the first entry of a leader. */
  readonly command: Command | null;
}

export type Message =
  | { readonly type: 'ask'; readonly term: number; readonly lastIndex: number; readonly lastTerm: number }
  | { readonly type: 'vote'; readonly term: number; readonly isGranted: boolean }
  | {
      readonly type: 'append';
      readonly term: number;
      readonly previousIndex: number;
      readonly previousTerm: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    }
  | { readonly type: 'stored'; readonly term: number; readonly isOk: boolean; readonly index: number };

export type Stored =
  { readonly term: number; readonly vote: NodeId | null } | { readonly index: number; readonly entry: Entry };

export interface Settings {
  readonly timeoutUs: number;
}

interface State {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly timeoutUs: number;
  term: number;
  vote: NodeId | null;
  log: Entry[];
  role: 'follower' | 'candidate' | 'leader';
  leader: NodeId | null;
  votes: NodeId[];
  commit: number;
  applied: number;
  readonly data: Map<string, string>;
  /** By node, itself included. */
  matched: Map<NodeId, number>;
  next: Map<NodeId, number>;
  readonly waiting: Map<number, RequestId>;
}

export interface Small {
  readonly state: State;
  readonly message: Message;
  readonly record: Stored;
  readonly command: Command;
  readonly result: { readonly index: number; readonly value: string | null };
  /** Its vote for itself, or its log up to an index, is durable. */
  readonly signal: { readonly term: number; readonly index: number | null };
  readonly settings: Settings;
}

type Effects = Effect<Small>[];

/** `votesOnce`: otherwise a node votes for every candidate. */
export function smallRaft(votesOnce = true): Protocol<Small> {
  const hardState = ({ term, vote }: State): Stored => ({ term, vote });

  function boot({ id, nodes, settings, recovered }: Parameters<Protocol<Small>['boot']>[0]): Booted<Small> {
    const state: State = {
      id,
      nodes,
      timeoutUs: settings.timeoutUs,
      term: 0,
      vote: null,
      log: [],
      role: 'follower',
      leader: null,
      votes: [],
      commit: 0,
      applied: 0,
      data: new Map(),
      matched: new Map(),
      next: new Map(),
      waiting: new Map(),
    };
    for (const record of recovered) {
      if ('type' in record) {
        if (record.synced) return { ok: false, reason: 'a durable record is damaged' };
      } else if ('entry' in record) {
        state.log.length = record.index - 1;
        state.log.push(record.entry);
      } else {
        ({ term: state.term, vote: state.vote } = record);
      }
    }
    return { ok: true, state, effects: [electionTimer(state)] };
  }

  function step(state: State, event: NodeEvent<Small>): readonly Effect<Small>[] {
    const effects: Effects = [];
    switch (event.type) {
      case 'timer':
        if (event.timer === 'heartbeat' && state.role === 'leader') replicate(state, effects);
        if (event.timer === 'election') stand(state, effects);
        break;
      case 'request':
        request(state, event.request, event.command, effects);
        break;
      case 'message':
        receive(state, event.from, event.message, effects);
        break;
      case 'resumed':
        if (event.signal.term !== state.term) break;
        if (event.signal.index === null) countVote(state, state.id, effects);
        else if (state.role === 'leader') match(state, state.id, event.signal.index, effects);
    }
    return effects;
  }

  function stand(state: State, effects: Effects): void {
    effects.push(electionTimer(state));
    if (state.role === 'leader') return;
    Object.assign(state, { term: state.term + 1, vote: state.id, role: 'candidate', leader: null, votes: [] });
    const ask: Message = {
      type: 'ask',
      term: state.term,
      lastIndex: state.log.length,
      lastTerm: termAt(state, state.log.length),
    };
    const asks = others(state).map((to): Effect<Small> => ({ type: 'send', to, message: ask }));
    effects.push({
      type: 'persist',
      delta: [hardState(state)],
      then: [{ type: 'resume', signal: { term: state.term, index: null } }, ...asks],
    });
  }

  function countVote(state: State, from: NodeId, effects: Effects): void {
    if (state.role !== 'candidate' || state.votes.includes(from)) return;
    state.votes.push(from);
    if (state.votes.length * 2 <= state.nodes.length) return;
    state.role = 'leader';
    state.leader = state.id;
    state.matched = new Map();
    state.next = new Map(state.nodes.map((node) => [node, state.log.length + 1]));
    propose(state, null, effects);
  }

  function propose(state: State, command: Command | null, effects: Effects): void {
    const entry = { term: state.term, command };
    const index = state.log.push(entry);
    effects.push({
      type: 'persist',
      delta: [{ index, entry }],
      then: [{ type: 'resume', signal: { term: state.term, index } }],
    });
    replicate(state, effects);
  }

  function request(state: State, from: RequestId, command: Command, effects: Effects): void {
    if (state.role !== 'leader') {
      const { leader, id } = state;
      effects.push({
        type: 'reply',
        request: from,
        answer: { type: 'redirect', ...(leader === null || leader === id ? {} : { to: leader }) },
      });
      return;
    }
    propose(state, command, effects);
    state.waiting.set(state.log.length, from);
  }

  function receive(state: State, from: NodeId, message: Message, effects: Effects): void {
    const isNewTerm = message.term > state.term;
    if (isNewTerm) {
      Object.assign(state, { term: message.term, vote: null, leader: null });
      follow(state, effects);
    }
    switch (message.type) {
      case 'ask': {
        const isBehind =
          message.lastTerm < termAt(state, state.log.length) ||
          (message.lastTerm === termAt(state, state.log.length) && message.lastIndex < state.log.length);
        const isGranted =
          message.term === state.term && !isBehind && (state.vote === null || state.vote === from || !votesOnce);
        if (isGranted) {
          state.vote = from;
          effects.push(electionTimer(state));
        }
        answer(state, from, { type: 'vote', term: state.term, isGranted }, [hardState(state)], effects);
        return;
      }
      case 'vote':
        if (message.isGranted && message.term === state.term) countVote(state, from, effects);
        break;
      case 'append':
        append(state, from, message, effects);
        return;
      case 'stored':
        if (state.role !== 'leader' || message.term !== state.term) break;
        if (message.isOk) match(state, from, message.index, effects);
        else {
          state.next.set(from, Math.max(1, message.index + 1));
          replicate(state, effects, [from]);
        }
    }
    if (isNewTerm) effects.push({ type: 'persist', delta: [hardState(state)], then: [] });
  }

  function append(state: State, from: NodeId, message: Message & { readonly type: 'append' }, effects: Effects): void {
    const { term, previousIndex, previousTerm, entries, commit } = message;
    if (term < state.term) {
      answer(state, from, { type: 'stored', term: state.term, isOk: false, index: 0 }, [], effects);
      return;
    }
    if (state.role !== 'follower') follow(state, effects);
    state.leader = from;
    effects.push(electionTimer(state));
    const delta: Stored[] = [hardState(state)];
    if (previousIndex > state.log.length || termAt(state, previousIndex) !== previousTerm) {
      const index = Math.min(previousIndex - 1, state.log.length);
      answer(state, from, { type: 'stored', term, isOk: false, index }, delta, effects);
      return;
    }
    for (const [i, entry] of entries.entries()) {
      const index = previousIndex + 1 + i;
      if (termAt(state, index) === entry.term) continue;
      state.log.length = index - 1;
      state.log.push(entry);
      delta.push({ index, entry });
    }
    const last = previousIndex + entries.length;
    answer(state, from, { type: 'stored', term, isOk: true, index: last }, delta, effects);
    apply(state, Math.min(commit, last), effects);
  }

  return {
    boot,
    step,
    bytes: () => 50,
    fingerprint: (message, sink) => {
      sink.word(message.type.length + 8 * message.term);
    },
    fingerprintRecord: (record, sink) => {
      sink.word('term' in record ? -record.term : record.index);
    },
  };
}

/** A node answers once `delta` is durable. */
function answer(_state: State, to: NodeId, message: Message, delta: readonly Stored[], effects: Effects): void {
  effects.push({ type: 'persist', delta, then: [{ type: 'send', to, message }] });
}

function follow(state: State, effects: Effects): void {
  for (const request of state.waiting.values()) effects.push({ type: 'reply', request, answer: { type: 'unknown' } });
  state.waiting.clear();
  state.role = 'follower';
  effects.push(electionTimer(state));
}

function replicate(state: State, effects: Effects, to: readonly NodeId[] = others(state)): void {
  for (const node of to) {
    const previousIndex = (state.next.get(node) ?? 1) - 1;
    const message: Message = {
      type: 'append',
      term: state.term,
      previousIndex,
      previousTerm: termAt(state, previousIndex),
      entries: state.log.slice(previousIndex, previousIndex + 100),
      commit: state.commit,
    };
    effects.push({ type: 'send', to: node, message });
  }
  effects.push({ type: 'setTimer', timer: 'heartbeat', minUs: state.timeoutUs / 5, maxUs: state.timeoutUs / 5 });
}

function match(state: State, node: NodeId, index: number, effects: Effects): void {
  const matched = Math.max(index, state.matched.get(node) ?? 0);
  state.matched.set(node, matched);
  state.next.set(node, Math.max(matched + 1, state.next.get(node) ?? 1));
  const held = state.nodes.map((each) => state.matched.get(each) ?? 0).sort((a, b) => b - a);
  const commit = held[Math.floor(state.nodes.length / 2)] ?? 0;
  if (commit > state.commit && termAt(state, commit) === state.term) apply(state, commit, effects);
}

function apply(state: State, commit: number, effects: Effects): void {
  state.commit = Math.max(state.commit, commit);
  for (const { command } of state.log.slice(state.applied, state.commit)) {
    const index = ++state.applied;
    if (command?.type === 'put') state.data.set(command.key, command.value);
    let stateHash = 0;
    for (const text of [...state.data].flat()) {
      for (const letter of text) stateHash = (stateHash * 31 + letter.charCodeAt(0)) | 0;
    }
    if (command !== null) effects.push({ type: 'apply', index, command, stateHash });
    const request = state.waiting.get(index);
    if (request === undefined || command === null) continue;
    state.waiting.delete(index);
    const value = command.type === 'get' ? (state.data.get(command.key) ?? null) : null;
    effects.push({ type: 'reply', request, answer: { type: 'ok', result: { index, value } } });
  }
}

function electionTimer({ timeoutUs }: State): Effect<Small> {
  return { type: 'setTimer', timer: 'election', minUs: timeoutUs, maxUs: 2 * timeoutUs };
}

function others({ id, nodes }: State): readonly NodeId[] {
  return nodes.filter((node) => node !== id);
}

function termAt({ log }: State, index: number): number {
  return log[index - 1]?.term ?? 0;
}

/** Describes a node to checkers, goals, explanations and pictures. */
export const smallContract: NodeContract<Small> = {
  members: ({ nodes }) => ({ voters: nodes, oldVoters: null, learners: [] }),
  view: (state) => ({
    get currentTerm() {
      return state.term;
    },
    get votedFor() {
      return state.vote;
    },
    get role() {
      return state.role;
    },
    get leader() {
      return state.leader;
    },
    get commitIndex() {
      return state.commit;
    },
    get lastApplied() {
      return state.applied;
    },
    get votesGranted() {
      return state.votes;
    },
    log: {
      baseIndex: 0,
      baseTerm: 0,
      get lastIndex() {
        return state.log.length;
      },
      entryAt: (index) => state.log[index - 1] as Entry,
    },
  }),
  omits: ['configuration', 'snapshots', 'progress'],
  record: (record) =>
    'entry' in record ? { type: 'append', ...record } : { type: 'hardState', term: record.term, votedFor: record.vote },
  message(message) {
    if (message.type === 'ask') return { type: 'voteRequest' };
    if (message.type === 'vote') return message.isGranted ? { type: 'vote', term: message.term } : null;
    if (message.type === 'append') return null;
    return { type: 'acknowledgement', term: message.term, matchIndex: message.isOk ? message.index : null };
  },
  request: (command) => ({
    kind: 'operation',
    way: 'log',
    session: 0,
    sequence: 0,
    atLeast: 0,
    call:
      command.type === 'get'
        ? { type: 'read', key: command.key }
        : { type: 'write', key: command.key, value: command.value },
  }),
  result: (result) => result,
};
