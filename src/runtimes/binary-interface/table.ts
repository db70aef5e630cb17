/**
 * The interface of Raft libraries as one table: the events that a node handles, the effects and records with which it
 * answers, and their numbers in the binary format. The host reads the table, and `npm run generate` writes the
 * constants of the SDKs, the methods of `LibraryNode` and the reference page from it. Fields stand in the order of
 * their bytes. Built adapters contain these numbers and fields, so rows can be added, but never changed.
 */

/** The version of the binary format. Adapters report theirs. A new row does not need a new version. */
export const VERSION = 2;

/** The types of fields, apart from those in `STRUCTS`. `size` is the number of bytes, or null if it varies. */
export const TYPES = {
  u8: { size: 1, doc: 'A number of 8 bits.' },
  u32: { size: 4, doc: 'A number of 32 bits.' },
  u64: { size: 8, doc: 'A number of 64 bits that is below 2^53.' },
  flag: { size: 1, doc: '1 for true, and 0 for false.' },
  padding: { size: 1, doc: 'Always 0.' },
  node: { size: 4, doc: 'The id of a node, as a `u32`.' },
  optionalNode: { size: 4, doc: 'A `node`, or 0 for none.' },
  nodes: { size: null, doc: 'A count as a `u32`, and this many times a `node`, in ascending order.' },
  optionalNodes: { size: null, doc: 'Like `nodes`. An empty list means none.' },
  body: { size: null, doc: 'A length as a `u32`, and this many bytes. The host passes them on unchanged.' },
  text: { size: null, doc: 'A length as a `u32`, and this many bytes of UTF-8.' },
  data: { size: null, doc: 'A `text` of the host, which has only ASCII characters.' },
  optionalData: { size: null, doc: 'Like `data`. An empty text means none.' },
  entries: { size: null, doc: 'A count as a `u32`, and this many times an `entry`.' },
  values: { size: null, doc: 'A count as a `u32`, and this many times a key and its value, each a `text`.' },
} as const;

export type FieldType =
  keyof typeof TYPES | 'status' | 'settings' | 'members' | 'entry' | 'snapshot' | 'disk' | 'about';
export type Fields = { readonly [name: string]: FieldType };

export interface Struct {
  readonly fields: Fields;
  readonly doc: string;
}

export interface Row extends Struct {
  /** The first byte of the event, effect or record. */
  readonly code: number;
}

export interface MethodRow extends Row {
  /** Every node has this method. */
  readonly isRequired?: true;
  /** The method returns false to refuse. */
  readonly canRefuse?: true;
}

/** Types that consist of other fields. */
export const STRUCTS = {
  status: {
    fields: { term: 'u64', vote: 'optionalNode', role: 'u8', leader: 'optionalNode', commit: 'u64' },
    doc: 'The state of a node after an event. `role` is the number of a role.',
  },
  settings: {
    fields: {
      tickUs: 'u64',
      electionTicks: 'u32',
      heartbeatTicks: 'u32',
      preVote: 'flag',
      checkQuorum: 'flag',
      leaseReads: 'flag',
      maxInFlight: 'u32',
      maxBatchBytes: 'u32',
    },
    doc: 'The settings of a run that the library should use.',
  },
  members: {
    fields: { voters: 'nodes', oldVoters: 'optionalNodes', learners: 'nodes' },
    doc: 'The members of the cluster. There are `oldVoters` only during joint consensus.',
  },
  entry: {
    fields: { index: 'u64', term: 'u64', isOwn: 'flag', data: 'optionalData' },
    doc: 'An entry of the log. `data` is what was given to `propose`. With `isOwn`, it belongs to the library.',
  },
  snapshot: {
    fields: { index: 'u64', term: 'u64', unused: 'padding', data: 'data' },
    doc: 'The key-value store at `index`. It has the layout of an `entry`.',
  },
  disk: {
    fields: {
      term: 'u64',
      vote: 'optionalNode',
      commit: 'u64',
      snapshot: 'snapshot',
      entries: 'entries',
      leads: 'flag',
      values: 'values',
    },
    doc: 'What a node had written before it crashed. A snapshot with the index 0 is none.',
  },
  about: {
    fields: {
      type: 'u8',
      term: 'u64',
      entryCount: 'u32',
      lastEntryTerm: 'u64',
      flags: 'u8',
      index: 'u64',
      snapshotTerm: 'u64',
    },
    doc: 'What a message means. `type` is the number of a message type, and `flags` is a sum of message flags.',
  },
} as const satisfies { readonly [type in Exclude<FieldType, keyof typeof TYPES>]: Struct };

/** The beginning of a request. `describe` and `stop` end before `now`. */
export const HEADER = { event: 'u8', node: 'u32', now: 'u64' } as const satisfies Fields;

/** The answer to `describe`. Earlier adapters end it after `hasTicks`. */
export const DESCRIPTION = {
  version: 'u32',
  name: 'text',
  features: 'u32',
  fixedPreVote: 'u8',
  fixedCheckQuorum: 'u8',
  hasTicks: 'flag',
  shortestElectionTimeoutUs: 'u64',
  leaderWithinTimeouts: 'u32',
} as const satisfies Fields;

/** The events that each transport sends in a way of its own. */
export const SPECIAL_EVENTS = {
  describe: { code: 0, fields: {}, doc: 'Asks the library for its description. It is the first event.' },
  start: {
    code: 1,
    fields: { id: 'node', isSteady: 'flag', seed: 'u32', settings: 'settings', members: 'members', disk: 'disk' },
    doc: 'Starts a node, for the first time or after a crash.',
  },
  stop: { code: 2, fields: {}, doc: 'The node has crashed, or the run is over.' },
  stored: { code: 11, fields: { id: 'u32' }, doc: 'The records of the `write` with this `id` are durable.' },
} as const satisfies { readonly [name: string]: Row };

/** The events that are methods of `LibraryNode`. The fields are the arguments, and `doc` is the docstring. */
export const METHOD_EVENTS = {
  tick: {
    code: 3,
    fields: {},
    doc: 'Another `tickUs` has passed. Without this method there are no ticks, and the library uses `host.wakeAt`.',
  },
  wake: { code: 4, fields: {}, doc: 'The time that was given to `host.wakeAt` has come.' },
  receive: {
    code: 5,
    fields: { from: 'node', body: 'body' },
    isRequired: true,
    doc: '`body` is what the other node passed to `host.send`. Do not change it.',
  },
  propose: {
    code: 6,
    fields: { data: 'data' },
    isRequired: true,
    canRefuse: true,
    doc:
      'Adds an entry to the log of a leader. Only called while `status` says that the node leads. ' +
      'Returns false if the library refused it, so that it certainly has no effect.',
  },
  read: {
    code: 7,
    fields: { id: 'u32' },
    doc:
      'A client reads on this node, which need not be the leader. The library calls `host.confirmRead` with the same ' +
      '`id`. The host asks again with the same `id` if there is no answer for half an election timeout.',
  },
  campaign: { code: 8, fields: {}, doc: 'Starts an election now. Only called on voters.' },
  transfer: {
    code: 9,
    fields: { to: 'node' },
    doc: 'Hands the leadership over to another node. Only called on a leader.',
  },
  compact: {
    code: 10,
    fields: { snapshot: 'snapshot' },
    doc:
      'The host has taken a snapshot, so the library can drop the log up to `snapshot.index`. ' +
      'It must write the snapshot first, and sends it to followers that need these entries.',
  },
  changeMembers: {
    code: 12,
    fields: { members: 'members' },
    canRefuse: true,
    doc:
      'Starts a change to these members, by one entry of the log or several. Called on a leader whose members differ ' +
      'from these, when no change is under way. Returns false if the library refused it. ' +
      'The change is complete when the node has called `host.useMembers` with these members.',
  },
} as const satisfies { readonly [name: string]: MethodRow };

/** The effects that each transport reads in a way of its own. All effects and records have different codes. */
export const SPECIAL_EFFECTS = {
  send: { code: 1, fields: { to: 'node', about: 'about', body: 'body' }, doc: 'Sends a message to another node.' },
  write: {
    code: 6,
    fields: { id: 'u32' },
    doc: 'Writes the records before it, all or none. Unless `id` is 0, the event `stored` follows with this `id`.',
  },
  writeAndWait: {
    code: 7,
    fields: {},
    doc: 'Writes the records before it, all or none. Later effects happen only when they are durable.',
  },
  refuse: { code: 12, fields: {}, doc: 'The method of this event has returned false.' },
  fail: { code: 13, fields: { reason: 'text' }, doc: "The library can't continue. The run ends with a violation." },
} as const satisfies { readonly [name: string]: Row };

/** The effects that only call the method of `LibraryHost` with their name. The fields are the arguments. */
export const METHOD_EFFECTS = {
  apply: { code: 8, fields: { index: 'u64', data: 'optionalData' }, doc: 'Applies a committed entry.' },
  confirmRead: {
    code: 9,
    fields: { id: 'u32', index: 'u64' },
    doc: 'The read with this `id` can be answered when the node has applied `index`.',
  },
  wakeAt: {
    code: 10,
    fields: { us: 'u64' },
    doc: 'Requests the event `wake` at this time. It replaces an earlier request.',
  },
  note: { code: 11, fields: { line: 'text' }, doc: "Adds a line of the library's own log to the reports." },
  useMembers: {
    code: 14,
    fields: { index: 'u64', members: 'members' },
    doc: 'The node uses these members from now on. `index` is that of their entry in the log.',
  },
} as const satisfies { readonly [name: string]: Row };

/** What a node can write to its disk. */
export const RECORDS = {
  state: { code: 2, fields: { term: 'u64', vote: 'optionalNode', commit: 'u64' }, doc: 'Replaces the previous state.' },
  entry: { code: 3, fields: STRUCTS.entry.fields, doc: 'Replaces the entries at `index` and later.' },
  truncate: { code: 4, fields: { from: 'u64' }, doc: 'Removes the entry at `from` and all later ones.' },
  snapshot: { code: 5, fields: STRUCTS.snapshot.fields, doc: 'Replaces the log up to `index`.' },
  value: {
    code: 15,
    fields: { key: 'text', value: 'text' },
    doc: 'Keeps a text under a key of the library itself, and replaces the previous one.',
  },
} as const satisfies { readonly [name: string]: Row };

/** A name with a number. */
export interface Constant {
  readonly code: number;
  readonly doc: string;
}

export interface Feature extends Constant {
  /** The method that the nodes of a library with this feature must have. */
  readonly needs?: keyof typeof METHOD_EVENTS;
}

/** What a library can do beyond elections and replication. Each code is one bit, and a description has their sum. */
export const FEATURES = {
  'reads': { code: 1, needs: 'read', doc: 'A node can confirm a read without adding it to the log.' },
  'leases': {
    code: 2,
    needs: 'read',
    doc: 'A leader may confirm reads by its lease, without asking other nodes. It includes `reads`.',
  },
  'campaign': { code: 4, needs: 'campaign', doc: 'A node can start an election on request.' },
  'transfer': { code: 8, needs: 'transfer', doc: 'A leader can hand over its leadership.' },
  'snapshots': { code: 16, needs: 'compact', doc: 'The library can compact its log.' },
  'late-callbacks': { code: 32, doc: 'The callbacks of writes may come late, and in another order than the writes.' },
  'membership': {
    code: 64,
    needs: 'changeMembers',
    doc: 'A leader can add or remove one member at a time, also as a learner, which has no vote.',
  },
  'joint-changes': {
    code: 128,
    needs: 'changeMembers',
    doc: 'A leader can change several members at once. It includes `membership`.',
  },
  'resumed-leaders': {
    code: 256,
    doc: 'A leader that restarts continues to lead in its term, without a new election.',
  },
} as const satisfies { readonly [name: string]: Feature };

export const ROLES = {
  follower: { code: 0, doc: 'The node follows a leader, or waits for one.' },
  candidate: { code: 1, doc: 'The node asks for votes.' },
  leader: { code: 2, doc: 'The node has won the election of its term.' },
  preCandidate: { code: 3, doc: 'The node asks for pre-votes, and is still in the term before.' },
} as const satisfies { readonly [name: string]: Constant };

/** The names of the paper. Random plans draw from this list, so a new type changes the runs of all libraries. */
export const MESSAGE_TYPES = {
  appendEntries: { code: 0, doc: 'A leader sends entries, or checks the log of a follower.' },
  appendEntriesReply: { code: 1, doc: 'A follower accepts or rejects entries.' },
  heartbeat: { code: 2, doc: 'A message of a leader that has no entries and is not `appendEntries`.' },
  heartbeatReply: { code: 3, doc: 'A follower answers a heartbeat.' },
  requestVote: { code: 4, doc: 'A candidate asks for a vote.' },
  requestVoteReply: { code: 5, doc: 'A node grants or refuses its vote.' },
  requestPreVote: { code: 6, doc: 'A node asks whether it would get a vote in the next term.' },
  requestPreVoteReply: { code: 7, doc: 'A node grants or refuses a pre-vote.' },
  installSnapshot: { code: 8, doc: 'A leader sends a snapshot.' },
  installSnapshotReply: { code: 9, doc: 'A follower accepts or rejects a snapshot.' },
  timeoutNow: { code: 10, doc: 'A leader asks its successor to start an election.' },
  readIndex: { code: 11, doc: 'A follower asks the leader for the index of a read.' },
  readIndexReply: { code: 12, doc: 'A leader sends the index of a read.' },
  other: { code: 13, doc: 'Any other message.' },
} as const satisfies { readonly [name: string]: Constant };

/** The bits of `flags` in the struct `about`. */
export const MESSAGE_FLAGS = {
  granted: { code: 1, doc: 'The node grants its vote or pre-vote.' },
  matches: { code: 2, doc: "The node has the leader's log up to `index`." },
  hasSnapshot: { code: 4, doc: 'The message has a snapshot up to `index`, whose last term is `snapshotTerm`.' },
} as const satisfies { readonly [name: string]: Constant };
