/** @coaty/consensus.raft, a port of etcd/raft to TypeScript. This uses its core, which is driven from outside. */
import { createRequire } from 'node:module';
import { raftLibrary } from 'whitewater';

const require = createRequire(import.meta.url);
const ported = (name) => require(`@coaty/consensus.raft/ported/${name}.js`);

// The core needs one constant of the controller, which would load an MQTT client and SQLite.
const controller = require.resolve('@coaty/consensus.raft/non-ported/raft-controller.js');
require.cache[controller] = { id: controller, filename: controller, loaded: true, exports: { emptyRaftData: null } };

const logger = ported('logger');
const { ConfState, Entry, HardState, Message, MessageType } = ported('raftpb/raft.pb');
const { Raft, RaftConfig } = ported('raft');
const { RawNode } = ported('rawnode');
const { MemoryStorage } = ported('storage');

logger.setLogger(logger.discardLogger);

/** The library draws election timeouts with Math.random. They must come from the host instead. */
let random = () => 0;
Raft.prototype.resetRandomizedElectionTimeout = function reset() {
  this.randomizedElectionTimeout = this.electionTimeout + Math.floor(random() * this.electionTimeout);
};

function start(host) {
  random = host.random;
  const storage = recoveredStorage(host);
  const { electionTicks, heartbeatTicks, maxBatchBytes, maxInFlight, preVote, checkQuorum } = host.settings;
  const node = RawNode.NewRawNode(
    new RaftConfig({
      id: `${host.id}`,
      electionTick: electionTicks,
      heartbeatTick: heartbeatTicks,
      storage,
      maxSizePerMsg: maxBatchBytes,
      maxInflightMsgs: maxInFlight,
      preVote,
      checkQuorum,
    }),
  );

  /** Writes what the library wants to store, and lets nothing out before that is durable. */
  const proceed = () => {
    if (!node.hasReady()) return;
    const ready = node.ready();
    // The commit index need not be durable, because a restarted node learns it again.
    if (ready.mustSync) host.writeAndWait(recordsOf(ready));
    else host.write(recordsOf(ready));
    if (!ready.hardState.isEmptyHardState()) storage.SetHardState(ready.hardState);
    storage.Append(ready.entries);
    for (const message of ready.messages) {
      if (message.to !== '') host.send(Number(message.to), message, meaningOf(message));
    }
    for (const { index, data } of ready.committedEntries) host.apply(index, data);
    node.advance(ready);
    proceed();
  };
  const then =
    (act) =>
    (...given) => {
      random = host.random;
      act(...given);
      proceed();
    };

  return {
    status: () => ({
      term: node.raft.term,
      vote: idOf(node.raft.vote),
      role: ['follower', 'candidate', 'leader', 'preCandidate'][node.raft.state],
      leader: idOf(node.raft.lead),
      commit: node.raft.raftLog.committed,
    }),
    tick: then(() => {
      node.tick();
    }),
    // The library changes the messages that it receives.
    receive: then((_from, message) => {
      node.step(new Message(message));
    }),
    propose: (data) => {
      const refused = node.propose(data);
      proceed();
      return refused === null;
    },
    campaign: then(() => {
      node.campaign();
    }),
    transfer: then((to) => {
      node.transferLeader(`${to}`);
    }),
  };
}

function recoveredStorage({ voters, disk }) {
  const storage = MemoryStorage.NewMemoryStorage();
  storage.snapshot.metadata.confState = new ConfState({ voters: voters.map(String) });
  const { term, vote, commit, entries } = disk;
  if (term > 0) storage.SetHardState(new HardState({ term, vote: `${vote ?? ''}`, commit }));
  storage.Append(entries.map(({ index, term: ofEntry, data }) => new Entry({ index, term: ofEntry, data })));
  return storage;
}

function recordsOf({ hardState, entries }) {
  const { term, vote, commit } = hardState;
  const state = hardState.isEmptyHardState() ? [] : [{ type: 'state', term, vote: idOf(vote), commit }];
  return [
    ...state,
    ...entries.map(({ index, term: ofEntry, data }) => ({ type: 'entry', index, term: ofEntry, data: data ?? null })),
  ];
}

const TYPES = {
  MsgApp: 'appendEntries',
  MsgAppResp: 'appendEntriesReply',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeatReply',
  MsgVote: 'requestVote',
  MsgVoteResp: 'requestVoteReply',
  MsgPreVote: 'requestPreVote',
  MsgPreVoteResp: 'requestPreVoteReply',
  MsgTimeoutNow: 'timeoutNow',
};

function meaningOf({ type, term, reject, index, entries }) {
  const name = TYPES[MessageType[type]] ?? 'other';
  return {
    type: name,
    term,
    entryCount: entries.length,
    lastEntryTerm: entries.at(-1)?.term ?? 0,
    ...(name.endsWith('VoteReply') ? { granted: !reject } : {}),
    ...(name === 'appendEntriesReply' && !reject ? { matchIndex: index } : {}),
  };
}

function idOf(text) {
  return text === '' ? null : Number(text);
}

export const system = raftLibrary({ name: 'coaty', start, features: ['campaign', 'transfer'] });
