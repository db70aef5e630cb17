#!/usr/bin/env node
// A small Raft for Maelstrom's workload lin-kv, with a typical mistake: a node forgets for whom it has voted, so it can
// vote for two candidates in a term. docs/guides/maelstrom.md finds the mistake and corrects it.
import { existsSync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';

const HEARTBEAT_MS = 50;
const FILE = 'raft.jsonl';

let id = '';
let others = [];

// ---- What survives a crash: each change is a line of the file ----
let term = 0;
let votedFor = null;
/** Indexes start at 1, so the first entry is only a placeholder. */
const log = [{ term: 0 }];

const changes = existsSync(FILE)
  ? readFileSync(FILE, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line))
  : [];
for (const change of changes) {
  if (change.term !== undefined) ({ term, votedFor } = change);
  if (change.entries !== undefined) log.splice(change.from, log.length, ...change.entries);
}

const file = openSync(FILE, 'a');
function save(change) {
  writeSync(file, `${JSON.stringify(change)}\n`);
  fsyncSync(file);
}

// ---- What a restart forgets ----
let role = 'follower';
let commit = 0;
let applied = 0;
let votes = new Set();
let next = new Map();
let match = new Map();
/** The requests that wait for an entry, by its index. */
const waiting = new Map();
const store = new Map();
let timer;

const send = (dest, body) => {
  console.log(JSON.stringify({ src: id, dest, body }));
};
const reply = ({ src, body }, answer) => {
  send(src, { in_reply_to: body.msg_id, ...answer });
};
const isMajority = (count) => count > (others.length + 1) / 2;

/** Until it is called again. */
function resetTimer() {
  clearTimeout(timer);
  timer =
    role === 'leader'
      ? setTimeout(sendEntries, HEARTBEAT_MS)
      : setTimeout(campaign, HEARTBEAT_MS * (4 + 4 * Math.random()));
}

function enterTerm(newTerm, vote) {
  term = newTerm;
  votedFor = vote;
  save({ term, votedFor });
}

function follow(newTerm) {
  if (newTerm > term) enterTerm(newTerm, null);
  role = 'follower';
  waiting.clear();
  resetTimer();
}

function campaign() {
  role = 'candidate';
  enterTerm(term + 1, id);
  votes = new Set([id]);
  resetTimer();
  countVotes();
  askForVotes(term);
}

/** Asks again, because a message can be lost. */
function askForVotes(wanted) {
  if (role !== 'candidate' || term !== wanted) return;
  for (const other of others) {
    if (!votes.has(other)) {
      send(other, { type: 'request_vote', term, last: log.length - 1, last_term: log.at(-1).term });
    }
  }
  setTimeout(askForVotes, HEARTBEAT_MS, wanted);
}

function countVotes() {
  if (role !== 'candidate' || !isMajority(votes.size)) return;
  role = 'leader';
  next = new Map(others.map((other) => [other, log.length]));
  match = new Map(others.map((other) => [other, 0]));
  append({ term });
}

function append(entry) {
  log.push(entry);
  save({ from: log.length - 1, entries: [entry] });
  sendEntries();
  advance();
}

function sendEntries() {
  for (const other of others) {
    const from = next.get(other);
    send(other, { type: 'append', term, from, previous_term: log[from - 1].term, entries: log.slice(from), commit });
  }
  resetTimer();
}

/**
 * An entry is committed when a majority has it. Entries of earlier terms are committed with the first one of this term.
 */
function advance() {
  for (let index = log.length - 1; index > commit && log[index].term === term; index--) {
    if (!isMajority(1 + [...match.values()].filter((matched) => matched >= index).length)) continue;
    commit = index;
    break;
  }
  apply();
}

function apply() {
  while (applied < commit) {
    applied++;
    const { request } = log[applied];
    const answer = request === undefined ? null : execute(request);
    if (waiting.has(applied)) reply(waiting.get(applied), answer);
    waiting.delete(applied);
  }
}

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) {
    return { type: 'error', code: 22, text: `the value is ${store.get(key)}` };
  }
  store.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

const handlers = {
  init(message) {
    id = message.body.node_id;
    others = message.body.node_ids.filter((other) => other !== id);
    resetTimer();
    reply(message, { type: 'init_ok' });
  },
  request_vote({ src, body }) {
    if (body.term > term) follow(body.term);
    const isUpToDate =
      body.last_term > log.at(-1).term || (body.last_term === log.at(-1).term && body.last >= log.length - 1);
    const granted = body.term === term && isUpToDate && (votedFor === null || votedFor === src);
    if (granted) resetTimer();
    send(src, { type: 'vote', term, granted });
  },
  vote({ src, body }) {
    if (body.term > term) follow(body.term);
    if (body.term === term && body.granted) votes.add(src);
    countVotes();
  },
  append({ src, body }) {
    if (body.term > term || (body.term === term && role !== 'leader')) follow(body.term);
    const { from, entries } = body;
    const fits = body.term === term && role === 'follower' && log[from - 1]?.term === body.previous_term;
    if (fits) {
      const first = entries.findIndex((entry, i) => log[from + i]?.term !== entry.term);
      if (first >= 0) {
        log.splice(from + first, log.length, ...entries.slice(first));
        save({ from: from + first, entries: entries.slice(first) });
      }
      commit = Math.max(commit, Math.min(body.commit, from + entries.length - 1));
      apply();
    }
    send(src, { type: 'appended', term, matched: fits ? from + entries.length - 1 : null, from });
  },
  appended({ src, body }) {
    if (body.term > term) follow(body.term);
    if (role !== 'leader' || body.term !== term) return;
    if (body.matched === null) {
      next.set(src, Math.max(1, Math.min(next.get(src), body.from - 1)));
      return;
    }
    match.set(src, Math.max(match.get(src), body.matched));
    next.set(src, match.get(src) + 1);
    advance();
  },
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const message = JSON.parse(line);
  const { body } = message;
  if (handlers[body.type] !== undefined) {
    handlers[body.type](message);
  } else if (role === 'leader') {
    waiting.set(log.length, message);
    append({ term, request: body });
  } else {
    reply(message, { type: 'error', code: 11, text: 'not the leader' });
  }
});
