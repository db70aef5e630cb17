/** A node of liferaft. This module runs on virtual time. */
import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import Memory from 'memdown';

const ROLES = { [Raft.LEADER]: 'leader', [Raft.CANDIDATE]: 'candidate' };

export function start(host) {
  const { electionTicks, heartbeatTicks, tickUs } = host.settings;
  const timeout = (ticks) => `${(ticks * tickUs) / 1000} ms`;
  const disk = new Disk(host);
  const raft = new Raft(`${host.id}`, {
    Log,
    'adapter': () => disk,
    'heartbeat': timeout(heartbeatTicks),
    'election min': timeout(electionTicks),
    'election max': timeout(2 * electionTicks),
  });

  // The library sends requests, and some of them have a reply.
  const calls = new Map();
  let lastCall = 0;
  const send = (to, call, packet, isReply) => {
    host.send(to, { call, packet, isReply }, meaningOf(packet));
  };
  for (const node of host.voters) {
    if (node === host.id) continue;
    raft.join(`${node}`, (packet, done) => {
      calls.set(++lastCall, done);
      send(node, lastCall, packet, false);
    });
  }
  raft.on('commit', ({ id, data }) => {
    host.apply(disk.indexOf(id), data);
  });
  raft.on('error', (error) => {
    host.note(error.message);
  });

  let proposals = 0;
  return {
    status: () => ({
      term: raft.term,
      vote: idOf(raft.votes.for),
      role: ROLES[raft.state] ?? 'follower',
      leader: idOf(raft.leader),
      commit: raft.log.committedIndex,
    }),
    receive(from, { call, packet, isReply }) {
      if (isReply) {
        calls.get(call)?.(undefined, packet);
        calls.delete(call);
      } else {
        // One of the replies is a promise.
        raft.emit('data', packet, async (reply) => {
          if (reply !== undefined) send(from, call, await reply, true);
        });
      }
    },
    propose(data) {
      raft.command({ id: `${host.id}.${host.now()}.${++proposals}`, data });
    },
  };
}

/** The log of the library is a LevelDB. This one is in memory, and a write ends when the simulated disk has it. */
class Disk extends Memory {
  rows = new Map();

  constructor(host) {
    super();
    this.host = host;
    for (const { index, term, data } of host.disk.entries) {
      const row = {
        index,
        term,
        committed: false,
        responses: [{ address: `${host.id}`, ack: true }],
        command: { id: `disk.${index}`, data },
      };
      this.remember(row);
      super._put(this._serializeKey(keyOf(index)), this._serializeValue(JSON.stringify(row)), {}, () => {});
    }
  }

  _put(key, text, options, done) {
    const row = JSON.parse(text);
    const known = this.rows.get(row.index);
    // The library also writes a row when it counts a reply, or commits it.
    const isNew = known?.term !== row.term || known.command.id !== row.command.id;
    this.remember(row);
    super._put(key, text, options, () => {
      this.host.write(isNew ? [{ type: 'entry', index: row.index, term: row.term, data: row.command.data }] : [], done);
    });
  }

  _del(key, options, done) {
    const index = Number.parseInt(key, 16);
    this.rows.delete(index);
    super._del(key, options, () => {
      this.host.write([{ type: 'truncate', from: index }], done);
    });
  }

  remember(row) {
    this.rows.set(row.index, row);
  }

  indexOf(id) {
    return [...this.rows.values()].findLast(({ command }) => command.id === id)?.index;
  }
}

const keyOf = (index) => index.toString(16).padStart(8, '0');
const idOf = (address) => (address ? Number(address) : null);

function meaningOf({ type, term, data }) {
  switch (type) {
    case 'vote':
      return { type: 'requestVote', term };
    case 'voted':
      return { type: 'requestVoteReply', term, granted: data.granted };
    case 'append':
      return { type: 'appendEntries', term, entryCount: data?.length ?? 0, lastEntryTerm: data?.at(-1).term ?? 0 };
    case 'append ack':
      return { type: 'appendEntriesReply', term, matchIndex: data.index };
    case 'append fail':
      return { type: 'appendEntriesReply', term };
    default:
      return { type: 'other', term };
  }
}
