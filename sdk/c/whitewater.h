/*
 * Tests a Raft library with Whitewater. Include this file in one source file, fill in a `ww_library`, and export it:
 *
 *     static const ww_library library = { .name = "my-raft", .start = start, .status = status, ... };
 *     WHITEWATER_EXPORT(library)
 *
 * Then build a shared library (cc -shared -fPIC) and run `whitewater campaign --system ./libmyraft.so`. A WebAssembly
 * module works too (clang --target=wasm32-wasi -mexec-model=reactor): `--system ./myraft.wasm`.
 *
 * The simulator calls the functions of `ww_library` one at a time, from one thread. They must not use clocks, random
 * numbers, files or sockets: `ww_now` and `ww_random` replace the first two, and the other functions of the host
 * replace the rest. Everything that is passed to a function is valid only until it returns. Strings need not end with a
 * zero byte.
 *
 * docs/reference/binary-interface.md describes the bytes that this file reads and writes. `npm run generate` writes the
 * parts that are marked as generated.
 */
#ifndef WHITEWATER_H
#define WHITEWATER_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#ifdef __cplusplus
extern "C" {
#endif

/* generated: constants */
typedef enum {
  /* The node follows a leader, or waits for one. */
  WW_FOLLOWER = 0,
  /* The node asks for votes. */
  WW_CANDIDATE = 1,
  /* The node has won the election of its term. */
  WW_LEADER = 2,
  /* The node asks for pre-votes, and is still in the term before. */
  WW_PRE_CANDIDATE = 3,
} ww_role;

/* What a library can do beyond elections and replication. */
enum {
  /* A node can confirm a read without adding it to the log. Needs `read`. */
  WW_READS = 1,
  /* A leader may confirm reads by its lease, without asking other nodes. It includes `reads`. Needs `read`. */
  WW_LEASES = 2,
  /* A node can start an election on request. Needs `campaign`. */
  WW_CAMPAIGN = 4,
  /* A leader can hand over its leadership. Needs `transfer`. */
  WW_TRANSFER = 8,
  /* The library can compact its log. Needs `compact`. */
  WW_SNAPSHOTS = 16,
  /* The callbacks of writes may come late, and in another order than the writes. */
  WW_LATE_CALLBACKS = 32,
  /* A leader can add or remove one member at a time, also as a learner, which has no vote. Needs `change_members`. */
  WW_MEMBERSHIP = 64,
  /* A leader can change several members at once. It includes `membership`. Needs `change_members`. */
  WW_JOINT_CHANGES = 128,
  /* A leader that restarts continues to lead in its term, without a new election. */
  WW_RESUMED_LEADERS = 256,
};

typedef enum {
  /* A leader sends entries, or checks the log of a follower. */
  WW_APPEND_ENTRIES = 0,
  /* A follower accepts or rejects entries. */
  WW_APPEND_ENTRIES_REPLY = 1,
  /* A message of a leader that has no entries and is not `appendEntries`. */
  WW_HEARTBEAT = 2,
  /* A follower answers a heartbeat. */
  WW_HEARTBEAT_REPLY = 3,
  /* A candidate asks for a vote. */
  WW_REQUEST_VOTE = 4,
  /* A node grants or refuses its vote. */
  WW_REQUEST_VOTE_REPLY = 5,
  /* A node asks whether it would get a vote in the next term. */
  WW_REQUEST_PRE_VOTE = 6,
  /* A node grants or refuses a pre-vote. */
  WW_REQUEST_PRE_VOTE_REPLY = 7,
  /* A leader sends a snapshot. */
  WW_INSTALL_SNAPSHOT = 8,
  /* A follower accepts or rejects a snapshot. */
  WW_INSTALL_SNAPSHOT_REPLY = 9,
  /* A leader asks its successor to start an election. */
  WW_TIMEOUT_NOW = 10,
  /* A follower asks the leader for the index of a read. */
  WW_READ_INDEX = 11,
  /* A leader sends the index of a read. */
  WW_READ_INDEX_REPLY = 12,
  /* Any other message. */
  WW_OTHER = 13,
} ww_message_type;
/* end of generated */

typedef struct ww_host ww_host;

typedef struct {
  const uint8_t *data;
  uint32_t length;
} ww_bytes;

/* An entry of the log, or a snapshot that replaces the log up to `index`. */
typedef struct {
  uint64_t index;
  uint64_t term;
  /* What was given to `propose`, or data of the library itself. There may be none. */
  ww_bytes data;
  bool is_own;
} ww_entry;

typedef struct {
  uint32_t count;
  const uint32_t *ids;
} ww_nodes;

/* What was given to `ww_put_value`. */
typedef struct {
  ww_bytes key;
  ww_bytes text;
} ww_value;

/*
 * Lists are in ascending order. `old_voters`: during joint consensus, the previous voters, of whom a majority is needed
 * too.
 */
typedef struct {
  ww_nodes voters;
  ww_nodes old_voters;
  ww_nodes learners;
} ww_members;

/* What a node knows when it starts, for the first time or after a crash. */
typedef struct {
  uint32_t id;
  /* As of the snapshot. Without one: those that the cluster starts with. The node itself may join later. */
  ww_members members;

  uint64_t tick_us;
  /* A follower that hears from no leader for this many ticks, or for up to twice as many, starts an election. */
  uint32_t election_ticks;
  uint32_t heartbeat_ticks;
  bool pre_vote;
  bool check_quorum;
  bool lease_reads;
  uint32_t max_in_flight;
  uint32_t max_batch_bytes;

  /* What the node had written. A vote of 0 is none, and a snapshot with the index 0 is none. */
  uint64_t term;
  uint32_t vote;
  uint64_t commit;
  ww_entry snapshot;
  uint32_t entry_count;
  const ww_entry *entries;
  /* Whether it led `term` when it last wrote its state. */
  bool leads;
  uint32_t value_count;
  const ww_value *values;
} ww_start;

typedef struct {
  uint64_t term;
  uint32_t vote;
  ww_role role;
  uint32_t leader;
  uint64_t commit;
} ww_status;

typedef struct {
  /* In kebab-case. */
  const char *name;
  /*
   * A sum of features, or 0. The optional functions below add WW_READS, WW_CAMPAIGN, WW_TRANSFER, WW_SNAPSHOTS and
   * WW_MEMBERSHIP themselves.
   */
  uint32_t features;
  /* Set these if the library can't change the setting: 'y' if it is always on, 'n' if it is always off. */
  char fixed_pre_vote;
  char fixed_check_quorum;
  /*
   * The shortest election timeout that makes sense, for a library that waits for fixed times in some places. Messages
   * take up to 10 ms, and syncs up to 20 ms.
   */
  uint64_t shortest_election_timeout_us;
  /*
   * How soon a leader returns that lost contact for a short time, as a number of election timeouts. It is checked with
   * PreVote, and if the election timeout is at least four seconds. 0: after very many.
   */
  uint32_t leader_within_timeouts;

  /* Returns the node, which is passed to all other functions. */
  void *(*start)(ww_host *host, const ww_start *start);
  /* The node has crashed, or the run is over. */
  void (*stop)(void *node);
  ww_status (*status)(void *node);
  /* Another `tick_us` has passed. Without it, there are no ticks. */
  void (*tick)(void *node);
  /* The time of `ww_wake_at` has come. */
  void (*wake)(void *node);
  void (*receive)(void *node, uint32_t from, ww_bytes body);
  /* Adds an entry to the log of a leader. Returns false if it certainly has no effect. */
  bool (*propose)(void *node, ww_bytes data);
  /* The write with this number is durable. */
  void (*stored)(void *node, uint32_t write);

  /* Optional. Without one of these functions, its requests and checkers are off. */

  /* A client reads. The library calls `ww_confirm_read` with the same number. */
  void (*read)(void *node, uint32_t id);
  /* Starts an election now. */
  void (*campaign)(void *node);
  /* Hands the leadership over. */
  void (*transfer)(void *node, uint32_t to);
  /* The library can drop the log up to this snapshot. It must write it first, and sends it to nodes that need it. */
  void (*compact)(void *node, const ww_entry *snapshot);
  /*
   * Starts a change to these members. Returns false if the library refused it. It is complete when they are given to
   * `ww_use_members`.
   */
  bool (*change_members)(void *node, const ww_members *members);
} ww_library;

/* What a message means. Checkers compare it with what the node has written. */
typedef struct {
  ww_message_type type;
  uint64_t term;
  /* Of WW_APPEND_ENTRIES. */
  uint32_t entry_count;
  uint64_t last_entry_term;
  /* Of replies to vote and pre-vote requests. */
  bool granted;
  /*
   * Of WW_APPEND_ENTRIES_REPLY and WW_INSTALL_SNAPSHOT_REPLY: whether the node has the leader's log up to
   * `match_index`.
   */
  bool matches;
  uint64_t match_index;
  /* Of WW_INSTALL_SNAPSHOT. */
  uint64_t snapshot_index;
  uint64_t snapshot_term;
} ww_about;

/* ---- What a node can request ---- */

static inline uint64_t ww_now(const ww_host *host);
/* A random number from 0 up to, but not including, `limit`. */
static inline uint32_t ww_random(ww_host *host, uint32_t limit);
static inline void ww_send(ww_host *host, uint32_t to, const ww_about *about, const void *body, uint32_t length);

/* Records for the disk. They are written together by the next `ww_write`, and a crash keeps all of them or none. */
static inline void ww_put_state(ww_host *host, uint64_t term, uint32_t vote, uint64_t commit);
/* Replaces the entries at `index` and later. `data` is what was given to `propose`, or nothing. */
static inline void ww_put_entry(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length);
/* The same for data of the library itself, such as a change of the members. The host only stores it. */
static inline void ww_put_own_entry(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length);
/* Removes the entry at `index` and all later ones. */
static inline void ww_put_truncate(ww_host *host, uint64_t index);
static inline void ww_put_snapshot(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length);
/*
 * Keeps a text in UTF-8 under a key of the library itself, and replaces the previous one. Checkers do not look at
 * values, so put a state too, together with the last value of a new term or vote.
 */
static inline void ww_put_value(ww_host *host, const char *key, const void *text, uint32_t length);
/* Writes the records. `stored` is called with this number when they are durable, unless it is 0. */
static inline void ww_write(ww_host *host, uint32_t write);
/* The same, but everything that the node requests from here on happens only when the records are durable. */
static inline void ww_write_and_wait(ww_host *host);

/* Applies a committed entry. Entries come in order, and those without data can be left out. */
static inline void ww_apply(ww_host *host, uint64_t index, const void *data, uint32_t length);
/*
 * The node uses these members from now on. `index` is that of their entry in the log. Not needed for members from a
 * snapshot.
 */
static inline void ww_use_members(ww_host *host, uint64_t index, const ww_members *members);
/* The read can be answered when this node has applied `index`. */
static inline void ww_confirm_read(ww_host *host, uint32_t id, uint64_t index);
/* Calls `wake` when `ww_now` reaches this time. A later call replaces an earlier one. */
static inline void ww_wake_at(ww_host *host, uint64_t us);
/* Adds a line of the library's own log, which reports show beside the event. */
static inline void ww_note(ww_host *host, const char *line);
/* The library can't continue. This ends the run with a violation. */
static inline void ww_fail(ww_host *host, const char *reason);

/* ---- A format for the bodies of messages, if the library has none of its own ---- */

/* Grows with each value. Start with `ww_buffer body = { 0 };`, and free its `data` at the end. */
typedef struct {
  uint8_t *data;
  uint32_t length, capacity;
} ww_buffer;

static inline void ww_add8(ww_buffer *to, uint8_t value);
static inline void ww_add32(ww_buffer *to, uint32_t value);
static inline void ww_add64(ww_buffer *to, uint64_t value);
static inline void ww_add_bytes(ww_buffer *to, const void *data, uint32_t length);

/* Reads the same values in the same order. Start with `ww_reader reader = { body.data };`. */
typedef struct {
  const uint8_t *at;
} ww_reader;

static inline uint8_t ww_take8(ww_reader *from);
static inline uint32_t ww_take32(ww_reader *from);
static inline uint64_t ww_take64(ww_reader *from);
/* They are not copied. */
static inline ww_bytes ww_take_bytes(ww_reader *from);

/* ---- The rest of this file connects the library to the simulator ---- */

/* generated: wire format */
enum { WW_VERSION = 2, WW_STATUS_LENGTH = 25 };

enum {
  WW_EVENT_DESCRIBE = 0,
  WW_EVENT_START = 1,
  WW_EVENT_STOP = 2,
  WW_EVENT_TICK = 3,
  WW_EVENT_WAKE = 4,
  WW_EVENT_RECEIVE = 5,
  WW_EVENT_PROPOSE = 6,
  WW_EVENT_READ = 7,
  WW_EVENT_CAMPAIGN = 8,
  WW_EVENT_TRANSFER = 9,
  WW_EVENT_COMPACT = 10,
  WW_EVENT_STORED = 11,
  WW_EVENT_CHANGE_MEMBERS = 12,
};

enum {
  WW_TO_SEND = 1,
  WW_TO_PUT_STATE = 2,
  WW_TO_PUT_ENTRY = 3,
  WW_TO_PUT_TRUNCATE = 4,
  WW_TO_PUT_SNAPSHOT = 5,
  WW_TO_WRITE = 6,
  WW_TO_WRITE_AND_WAIT = 7,
  WW_TO_APPLY = 8,
  WW_TO_CONFIRM_READ = 9,
  WW_TO_WAKE_AT = 10,
  WW_TO_NOTE = 11,
  WW_TO_REFUSE = 12,
  WW_TO_FAIL = 13,
  WW_TO_USE_MEMBERS = 14,
  WW_TO_PUT_VALUE = 15,
};

enum {
  WW_FLAG_GRANTED = 1,
  WW_FLAG_MATCHES = 2,
  WW_FLAG_HAS_SNAPSHOT = 4,
};
/* end of generated */

/* Adapters that were written for 0.7.0 may use these names. */
enum {
  WW_DESCRIBE = WW_EVENT_DESCRIBE, WW_START = WW_EVENT_START, WW_STOP = WW_EVENT_STOP, WW_TICK = WW_EVENT_TICK,
  WW_WAKE = WW_EVENT_WAKE, WW_RECEIVE = WW_EVENT_RECEIVE, WW_PROPOSE = WW_EVENT_PROPOSE, WW_READ = WW_EVENT_READ,
  WW_CAMPAIGN_NOW = WW_EVENT_CAMPAIGN, WW_TRANSFER_TO = WW_EVENT_TRANSFER, WW_COMPACT = WW_EVENT_COMPACT,
  WW_STORED = WW_EVENT_STORED, WW_CHANGE_MEMBERS = WW_EVENT_CHANGE_MEMBERS, WW_TO_TRUNCATE = WW_TO_PUT_TRUNCATE,
  WW_TO_WAIT = WW_TO_WRITE_AND_WAIT, WW_TO_CONFIRM = WW_TO_CONFIRM_READ, WW_TO_WAKE = WW_TO_WAKE_AT,
};

struct ww_host {
  void *node;
  uint64_t now_us;
  uint64_t random_state;
  bool is_steady;
};

/* The answer to the current event. */
static ww_buffer ww_out;

static struct {
  ww_host **hosts;
  uint32_t count;
} ww_all;

static inline void ww_add(ww_buffer *to, const void *data, uint32_t length) {
  if (to->length + length > to->capacity) {
    to->capacity = 2 * (to->length + length) + 4096;
    to->data = (uint8_t *)realloc(to->data, to->capacity);
    if (to->data == NULL) abort();
  }
  if (length > 0) memcpy(to->data + to->length, data, length);
  to->length += length;
}

static inline void ww_add8(ww_buffer *to, uint8_t value) { ww_add(to, &value, 1); }

static inline void ww_add32(ww_buffer *to, uint32_t value) {
  const uint8_t bytes[4] = { (uint8_t)value, (uint8_t)(value >> 8), (uint8_t)(value >> 16), (uint8_t)(value >> 24) };
  ww_add(to, bytes, 4);
}

static inline void ww_add64(ww_buffer *to, uint64_t value) {
  ww_add32(to, (uint32_t)value);
  ww_add32(to, (uint32_t)(value >> 32));
}

static inline void ww_add_bytes(ww_buffer *to, const void *data, uint32_t length) {
  ww_add32(to, length);
  ww_add(to, data, length);
}

static inline uint64_t ww_now(const ww_host *host) { return host->now_us; }

static inline uint32_t ww_random(ww_host *host, uint32_t limit) {
  if (!host->is_steady) {
    /* splitmix64 */
    host->random_state += 0x9e3779b97f4a7c15u;
    uint64_t mixed = host->random_state;
    mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9u;
    mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111ebu;
    return (uint32_t)(((mixed >> 32) * limit) >> 32);
  }
  /*
   * Without randomness, each number is the previous one plus the golden ratio, so that no node is always the first to
   * time out.
   */
  const uint64_t number = host->random_state;
  host->random_state = (uint32_t)(number + 0x9e3779b9u);
  return (uint32_t)((number * limit) >> 32);
}

static inline void ww_send(ww_host *host, uint32_t to, const ww_about *about, const void *body, uint32_t length) {
  (void)host;
  ww_add8(&ww_out, WW_TO_SEND);
  ww_add32(&ww_out, to);
  ww_add8(&ww_out, (uint8_t)about->type);
  ww_add64(&ww_out, about->term);
  ww_add32(&ww_out, about->entry_count);
  ww_add64(&ww_out, about->last_entry_term);
  const int flags = (about->granted ? WW_FLAG_GRANTED : 0) | (about->matches ? WW_FLAG_MATCHES : 0)
    | (about->snapshot_index > 0 ? WW_FLAG_HAS_SNAPSHOT : 0);
  ww_add8(&ww_out, (uint8_t)flags);
  ww_add64(&ww_out, about->matches ? about->match_index : about->snapshot_index);
  ww_add64(&ww_out, about->snapshot_term);
  ww_add_bytes(&ww_out, body, length);
}

static inline void ww_put_state(ww_host *host, uint64_t term, uint32_t vote, uint64_t commit) {
  (void)host;
  ww_add8(&ww_out, WW_TO_PUT_STATE);
  ww_add64(&ww_out, term);
  ww_add32(&ww_out, vote);
  ww_add64(&ww_out, commit);
}

static inline void ww_add_entry(
  uint8_t tag, uint64_t index, uint64_t term, bool is_own, const void *data, uint32_t length
) {
  ww_add8(&ww_out, tag);
  ww_add64(&ww_out, index);
  ww_add64(&ww_out, term);
  ww_add8(&ww_out, is_own);
  ww_add_bytes(&ww_out, data, length);
}

static inline void ww_put_entry(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length) {
  (void)host;
  ww_add_entry(WW_TO_PUT_ENTRY, index, term, false, data, length);
}

static inline void ww_put_own_entry(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length) {
  (void)host;
  ww_add_entry(WW_TO_PUT_ENTRY, index, term, true, data, length);
}

static inline void ww_put_truncate(ww_host *host, uint64_t index) {
  (void)host;
  ww_add8(&ww_out, WW_TO_PUT_TRUNCATE);
  ww_add64(&ww_out, index);
}

static inline void ww_put_snapshot(ww_host *host, uint64_t index, uint64_t term, const void *data, uint32_t length) {
  (void)host;
  ww_add_entry(WW_TO_PUT_SNAPSHOT, index, term, false, data, length);
}

static inline void ww_put_value(ww_host *host, const char *key, const void *text, uint32_t length) {
  (void)host;
  ww_add8(&ww_out, WW_TO_PUT_VALUE);
  ww_add_bytes(&ww_out, key, (uint32_t)strlen(key));
  ww_add_bytes(&ww_out, text, length);
}

static inline void ww_write(ww_host *host, uint32_t write) {
  (void)host;
  ww_add8(&ww_out, WW_TO_WRITE);
  ww_add32(&ww_out, write);
}

static inline void ww_write_and_wait(ww_host *host) {
  (void)host;
  ww_add8(&ww_out, WW_TO_WRITE_AND_WAIT);
}

static inline void ww_apply(ww_host *host, uint64_t index, const void *data, uint32_t length) {
  (void)host;
  ww_add8(&ww_out, WW_TO_APPLY);
  ww_add64(&ww_out, index);
  ww_add_bytes(&ww_out, data, length);
}

static inline void ww_add_nodes(const ww_nodes *nodes) {
  ww_add32(&ww_out, nodes->count);
  for (uint32_t i = 0; i < nodes->count; i++) ww_add32(&ww_out, nodes->ids[i]);
}

static inline void ww_use_members(ww_host *host, uint64_t index, const ww_members *members) {
  (void)host;
  ww_add8(&ww_out, WW_TO_USE_MEMBERS);
  ww_add64(&ww_out, index);
  ww_add_nodes(&members->voters);
  ww_add_nodes(&members->old_voters);
  ww_add_nodes(&members->learners);
}

static inline void ww_confirm_read(ww_host *host, uint32_t id, uint64_t index) {
  (void)host;
  ww_add8(&ww_out, WW_TO_CONFIRM_READ);
  ww_add32(&ww_out, id);
  ww_add64(&ww_out, index);
}

static inline void ww_wake_at(ww_host *host, uint64_t us) {
  (void)host;
  ww_add8(&ww_out, WW_TO_WAKE_AT);
  ww_add64(&ww_out, us);
}

static inline void ww_add_text(uint8_t tag, const char *text) {
  ww_add8(&ww_out, tag);
  ww_add_bytes(&ww_out, text, (uint32_t)strlen(text));
}

static inline void ww_note(ww_host *host, const char *line) {
  (void)host;
  ww_add_text(WW_TO_NOTE, line);
}

static inline void ww_fail(ww_host *host, const char *reason) {
  (void)host;
  ww_add_text(WW_TO_FAIL, reason);
}

static inline uint8_t ww_take8(ww_reader *from) { return *from->at++; }

static inline uint32_t ww_take32(ww_reader *from) {
  const uint8_t *at = from->at;
  from->at += 4;
  return (uint32_t)at[0] | ((uint32_t)at[1] << 8) | ((uint32_t)at[2] << 16) | ((uint32_t)at[3] << 24);
}

static inline uint64_t ww_take64(ww_reader *from) {
  const uint64_t low = ww_take32(from);
  return low | ((uint64_t)ww_take32(from) << 32);
}

static inline ww_bytes ww_take_bytes(ww_reader *from) {
  ww_bytes bytes;
  bytes.length = ww_take32(from);
  bytes.data = from->at;
  from->at += bytes.length;
  return bytes;
}

static inline ww_entry ww_take_entry(ww_reader *in) {
  ww_entry entry;
  entry.index = ww_take64(in);
  entry.term = ww_take64(in);
  entry.is_own = ww_take8(in) != 0;
  entry.data = ww_take_bytes(in);
  return entry;
}

static inline void *ww_allocate(size_t count, size_t size) {
  void *memory = calloc(count > 0 ? count : 1, size);
  if (memory == NULL) abort();
  return memory;
}

/* The caller frees the list. */
static inline ww_nodes ww_take_nodes(ww_reader *in) {
  const uint32_t count = ww_take32(in);
  uint32_t *ids = (uint32_t *)ww_allocate(count, sizeof *ids);
  for (uint32_t i = 0; i < count; i++) ids[i] = ww_take32(in);
  const ww_nodes nodes = { count, ids };
  return nodes;
}

static inline ww_members ww_take_members(ww_reader *in) {
  ww_members members;
  members.voters = ww_take_nodes(in);
  members.old_voters = ww_take_nodes(in);
  members.learners = ww_take_nodes(in);
  return members;
}

static inline void ww_free_members(const ww_members *members) {
  free((void *)members->voters.ids);
  free((void *)members->old_voters.ids);
  free((void *)members->learners.ids);
}

static inline void ww_begin_node(const ww_library *library, ww_host *host, ww_reader *in) {
  ww_start start;
  memset(&start, 0, sizeof start);
  start.id = ww_take32(in);
  host->is_steady = ww_take8(in) != 0;
  host->random_state = ww_take32(in);
  start.tick_us = ww_take64(in);
  start.election_ticks = ww_take32(in);
  start.heartbeat_ticks = ww_take32(in);
  start.pre_vote = ww_take8(in) != 0;
  start.check_quorum = ww_take8(in) != 0;
  start.lease_reads = ww_take8(in) != 0;
  start.max_in_flight = ww_take32(in);
  start.max_batch_bytes = ww_take32(in);
  start.members = ww_take_members(in);
  start.term = ww_take64(in);
  start.vote = ww_take32(in);
  start.commit = ww_take64(in);
  start.snapshot = ww_take_entry(in);
  start.entry_count = ww_take32(in);
  ww_entry *entries = (ww_entry *)ww_allocate(start.entry_count, sizeof *entries);
  for (uint32_t i = 0; i < start.entry_count; i++) entries[i] = ww_take_entry(in);
  start.entries = entries;
  start.leads = ww_take8(in) != 0;
  start.value_count = ww_take32(in);
  ww_value *values = (ww_value *)ww_allocate(start.value_count, sizeof *values);
  for (uint32_t i = 0; i < start.value_count; i++) {
    values[i].key = ww_take_bytes(in);
    values[i].text = ww_take_bytes(in);
  }
  start.values = values;
  host->node = library->start(host, &start);
  ww_free_members(&start.members);
  free(entries);
  free(values);
}

static inline ww_host *ww_host_of(uint32_t node) {
  if (node >= ww_all.count) {
    const uint32_t count = 2 * node + 16;
    ww_all.hosts = (ww_host **)realloc(ww_all.hosts, count * sizeof *ww_all.hosts);
    if (ww_all.hosts == NULL) abort();
    memset(ww_all.hosts + ww_all.count, 0, (count - ww_all.count) * sizeof *ww_all.hosts);
    ww_all.count = count;
  }
  if (ww_all.hosts[node] == NULL) ww_all.hosts[node] = (ww_host *)ww_allocate(1, sizeof(ww_host));
  return ww_all.hosts[node];
}

/* The wire format has a bit for each optional function, too. */
static inline uint32_t ww_features(const ww_library *library) {
  uint32_t features = library->features;
  if (library->read != NULL) features |= WW_READS;
  if (library->campaign != NULL) features |= WW_CAMPAIGN;
  if (library->transfer != NULL) features |= WW_TRANSFER;
  if (library->compact != NULL) features |= WW_SNAPSHOTS;
  if (library->change_members != NULL) features |= WW_MEMBERSHIP;
  return features;
}

/* Calls the function of the library that belongs to the event. */
static inline void ww_act(const ww_library *library, ww_host *host, uint8_t event, ww_reader *in) {
  switch (event) {
    case WW_EVENT_START: ww_begin_node(library, host, in); break;
    case WW_EVENT_TICK: library->tick(host->node); break;
    case WW_EVENT_WAKE: library->wake(host->node); break;
    case WW_EVENT_RECEIVE: {
      const uint32_t from = ww_take32(in);
      library->receive(host->node, from, ww_take_bytes(in));
      break;
    }
    case WW_EVENT_PROPOSE:
      if (!library->propose(host->node, ww_take_bytes(in))) ww_add8(&ww_out, WW_TO_REFUSE);
      break;
    case WW_EVENT_READ:
      if (library->read != NULL) library->read(host->node, ww_take32(in));
      break;
    case WW_EVENT_CAMPAIGN:
      if (library->campaign != NULL) library->campaign(host->node);
      break;
    case WW_EVENT_TRANSFER:
      if (library->transfer != NULL) library->transfer(host->node, ww_take32(in));
      break;
    case WW_EVENT_COMPACT: {
      const ww_entry snapshot = ww_take_entry(in);
      if (library->compact != NULL) library->compact(host->node, &snapshot);
      break;
    }
    case WW_EVENT_CHANGE_MEMBERS: {
      const ww_members members = ww_take_members(in);
      if (library->change_members == NULL || !library->change_members(host->node, &members))
        ww_add8(&ww_out, WW_TO_REFUSE);
      ww_free_members(&members);
      break;
    }
    case WW_EVENT_STORED: library->stored(host->node, ww_take32(in)); break;
    default: ww_fail(host, "this version of whitewater.h does not know the event");
  }
}

/* Handles one event. The status of the node stands first in the answer, so its place is kept free. */
static inline void ww_handle(const ww_library *library, ww_reader *in) {
  const uint8_t event = ww_take8(in);
  const uint32_t number = ww_take32(in);
  if (event == WW_EVENT_DESCRIBE) {
    ww_add32(&ww_out, WW_VERSION);
    ww_add_bytes(&ww_out, library->name, (uint32_t)strlen(library->name));
    ww_add32(&ww_out, ww_features(library));
    ww_add8(&ww_out, (uint8_t)library->fixed_pre_vote);
    ww_add8(&ww_out, (uint8_t)library->fixed_check_quorum);
    ww_add8(&ww_out, library->tick != NULL);
    ww_add64(&ww_out, library->shortest_election_timeout_us);
    ww_add32(&ww_out, library->leader_within_timeouts);
    return;
  }
  ww_host *host = ww_host_of(number);
  if (event == WW_EVENT_STOP) {
    if (library->stop != NULL) library->stop(host->node);
    free(host);
    ww_all.hosts[number] = NULL;
    return;
  }
  host->now_us = ww_take64(in);
  ww_out.length = 0;
  static const uint8_t place[WW_STATUS_LENGTH] = { 0 };
  ww_add(&ww_out, place, sizeof place);
  ww_act(library, host, event, in);
  const ww_status status = library->status(host->node);
  const uint32_t length = ww_out.length;
  ww_out.length = 0;
  ww_add64(&ww_out, status.term);
  ww_add32(&ww_out, status.vote);
  ww_add8(&ww_out, (uint8_t)status.role);
  ww_add32(&ww_out, status.leader);
  ww_add64(&ww_out, status.commit);
  ww_out.length = length;
}

/*
 * Returns the length of the answer. If it is longer than `capacity`, a call without a request returns the same answer
 * again.
 */
static inline uint32_t ww_call(
  const ww_library *library, const uint8_t *request, uint32_t length, uint8_t *answer, uint32_t capacity
) {
  if (length > 0) {
    ww_reader in = { request };
    ww_out.length = 0;
    ww_handle(library, &in);
  }
  if (ww_out.length <= capacity && ww_out.length > 0) memcpy(answer, ww_out.data, ww_out.length);
  return ww_out.length;
}

#if defined(_WIN32)
#define WW_VISIBLE __declspec(dllexport)
#elif defined(__wasm__)
#define WW_VISIBLE __attribute__((export_name("whitewater_call")))
#else
#define WW_VISIBLE __attribute__((visibility("default")))
#endif

#ifdef __wasm__
/* The simulator writes requests into the memory of the module, and reads answers from there. */
#define WW_EXPORT_MEMORY \
  __attribute__((export_name("whitewater_allocate"))) void *whitewater_allocate(uint32_t size); \
  void *whitewater_allocate(uint32_t size) { return ww_allocate(size, 1); }
#else
#define WW_EXPORT_MEMORY
#endif

#define WHITEWATER_EXPORT(library) \
  WW_EXPORT_MEMORY \
  WW_VISIBLE uint32_t whitewater_call(const uint8_t *request, uint32_t length, uint8_t *answer, uint32_t capacity); \
  uint32_t whitewater_call(const uint8_t *request, uint32_t length, uint8_t *answer, uint32_t capacity) { \
    return ww_call(&(library), request, length, answer, capacity); \
  }

#ifdef __cplusplus
}
#endif

#endif
