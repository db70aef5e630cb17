// The adapter of the conformance test for `pipe:`. It is no Raft: it answers each event as transcript.txt shows.

import { createInterface } from 'node:readline';

const description = {
  name: 'conformance',
  features: [
    ...['reads', 'leases', 'campaign', 'transfer', 'snapshots', 'late-callbacks', 'membership', 'joint-changes'],
    'resumed-leaders',
  ],
  fixed: { preVote: true, checkQuorum: false },
  shortestElectionTimeoutUs: 5_000_000_000,
  leaderWithinTimeouts: 3,
};

const note = (line) => ({ type: 'note', line });
const write = (...records) => ({ type: 'write', records });
const send = (to, about, body = '') => ({ type: 'send', to, about, body });
const state = ({ term, vote, commit, role }) => ({ type: 'state', term, vote, commit, leads: role === 'leader' });

let [id, status, stopped] = [0, null, 0];

/** Each handler returns its effects, or a whole answer. */
const handlers = {
  describe: () => description,
  start({ id: given, settings, members, disk: { term, vote, commit, snapshot, entries, leads, values } }) {
    [id, status] = [given, { term, vote, role: 'follower', leader: null, commit }];
    return [
      note(`id ${id}, leads ${leads}`),
      note(`settings ${Object.values(settings).join(' ')}`),
      ...(stopped > 0 ? [note(`stopped ${stopped}`)] : []),
      { type: 'useMembers', index: 0, members },
      write(
        state(status),
        ...(snapshot === null ? [] : [{ type: 'snapshot', ...snapshot }]),
        ...entries,
        ...Object.entries(values).map(([key, value]) => ({ type: 'value', key, value })),
      ),
    ];
  },
  stop() {
    stopped++;
    return {};
  },
  tick({ now }) {
    status.role = 'preCandidate';
    return [{ type: 'wakeAt', us: (Math.floor(now / 1000) + 1) * 1000 }];
  },
  wake: () => [note('awake')],
  receive: ({ from, body }) => [send(from, { type: 'other', term: status.term }, body)],
  propose({ data }) {
    if (data === 'fail') return { error: 'on request' };
    if (data === 'refuse') return { status, refused: true };
    Object.assign(status, { role: 'leader', leader: id });
    return [{ ...write(state(status), { type: 'entry', index: status.commit + 1, term: status.term, data }), id: 77 }];
  },
  stored: (event) => [
    note(`stored ${event.id}`),
    { type: 'apply', index: ++status.commit, data: 'put' },
    { type: 'apply', index: ++status.commit, data: null },
  ],
  read: (event) => [{ type: 'confirmRead', id: event.id, index: status.commit }],
  campaign() {
    Object.assign(status, { term: status.term + 1, vote: id, role: 'candidate', leader: null });
    return [
      send(1, { type: 'appendEntries', term: 1, entryCount: 2, lastEntryTerm: 3 }),
      send(1, { type: 'requestVoteReply', term: 4, granted: true }),
      send(1, { type: 'appendEntriesReply', term: 5, matchIndex: 6 }),
      send(1, { type: 'installSnapshot', term: 7, snapshot: { index: 8, term: 9 } }),
      { type: 'writeAndWait', records: [state(status)] },
    ];
  },
  transfer({ to }) {
    Object.assign(status, { role: 'follower', leader: to });
    return [write({ type: 'truncate', from: status.commit + 1 })];
  },
  compact: ({ snapshot }) => [write({ type: 'snapshot', ...snapshot })],
  changeMembers: ({ members }) =>
    members.voters.length === 0 ? { status, refused: true } : [{ type: 'useMembers', index: status.commit, members }],
};

for await (const line of createInterface({ input: process.stdin })) {
  const event = JSON.parse(line);
  const answer = handlers[event.event](event);
  console.log(JSON.stringify(Array.isArray(answer) ? { status, do: answer } : answer));
}
