/*
 * canonical/raft ("libraft"), which replicates the databases of dqlite and LXD. The library reaches the world only
 * through the functions of a `raft_io` (disk, network, time, random numbers) and a `raft_fsm` (the state machine). This
 * file implements both.
 *
 * The first entry of all logs is the configuration of the cluster. The simulator does not know it, so its indexes are
 * lower by 1. With IN_DQLITE, this file is for the current version of the library, which is part of dqlite.
 */
#include <raft.h>
#include <stdio.h>

#include "whitewater.h"

struct snapshot {
  raft_index index;
  raft_term term;
  struct raft_buffer data;
};

struct block {
  struct block *previous, *next;
};

typedef struct {
  ww_host *host;
  struct block blocks;
  struct raft raft;
  struct raft_io io;
  struct raft_fsm fsm;
  struct raft_transfer transfer;
  raft_io_tick_cb tick;
  raft_io_recv_cb receive;
  uint32_t *voters, voter_count;
  /* What the node had written. Valid only while it starts. */
  const ww_start *disk;
  raft_term term;
  /* The library does not say at which index it appends. */
  raft_index next_index;
  uint32_t last_write;
  struct callback *callbacks;
  /* The last snapshot that the simulator has taken, and the last one on disk. */
  struct snapshot taken, stored;
} node;

/* ---- Memory: a crash must not run code of the library, so each node has a list of what it has allocated ---- */

/* The head of the list of the node that runs. */
static struct block *blocks;

static void *link_block(struct block *block, struct block *previous, struct block *next) {
  if (block == NULL) abort();
  *block = (struct block){ previous, next };
  previous->next = block;
  if (next != NULL) next->previous = block;
  return block + 1;
}

static void *heap_malloc(void *data, size_t size) {
  (void)data;
  return link_block(malloc(sizeof(struct block) + size), blocks, blocks->next);
}

static void *heap_calloc(void *data, size_t count, size_t size) {
  return memset(heap_malloc(data, count * size), 0, count * size);
}

static void *heap_realloc(void *data, void *memory, size_t size) {
  if (memory == NULL) return heap_malloc(data, size);
  const struct block block = ((struct block *)memory)[-1];
  return link_block(realloc((struct block *)memory - 1, sizeof block + size), block.previous, block.next);
}

static void heap_free(void *data, void *memory) {
  (void)data;
  if (memory == NULL) return;
  struct block *block = (struct block *)memory - 1;
  block->previous->next = block->next;
  if (block->next != NULL) block->next->previous = block->previous;
  free(block);
}

static struct raft_heap heap = {
  .malloc = heap_malloc, .calloc = heap_calloc, .realloc = heap_realloc, .free = heap_free,
};

/* ---- Callbacks: the library expects them only after the function that has started the request returns ---- */

struct callback {
  struct callback *next;
  void (*run)(node *n, void *request);
  void *request;
  /* The write that must be durable first. 0: none. */
  uint32_t write;
};

static void call_later(node *n, void (*run)(node *, void *), void *request, uint32_t write) {
  struct callback **end = &n->callbacks;
  while (*end != NULL) end = &(*end)->next;
  *end = raft_malloc(sizeof **end);
  **end = (struct callback){ NULL, run, request, write };
}

/* Runs the callbacks that wait for this write. They can add others. */
static void finish(node *n, uint32_t write) {
  struct callback **place = &n->callbacks;
  while (*place != NULL) {
    struct callback *callback = *place;
    if (callback->write != write) {
      place = &callback->next;
      continue;
    }
    *place = callback->next;
    callback->run(n, callback->request);
    raft_free(callback);
    place = &n->callbacks;
  }
}

/* ---- Data of the library. It releases what it receives, so everything is a copy ---- */

static struct raft_buffer copy_of(const void *data, size_t length) {
  struct raft_buffer copy = { raft_malloc(length), length };
  memcpy(copy.base, data, length);
  return copy;
}

static bool is_member(const node *n, raft_id id) {
  for (uint32_t i = 0; i < n->voter_count; i++) if (n->voters[i] == id) return true;
  return false;
}

/* All nodes belong to the cluster from the start. The address of a node is its number. */
static struct raft_configuration configuration_of(const node *n) {
  struct raft_configuration configuration;
  raft_configuration_init(&configuration);
  for (uint32_t i = 0; i < n->voter_count; i++) {
    char address[12];
    snprintf(address, sizeof address, "%u", (unsigned)n->voters[i]);
    raft_configuration_add(&configuration, n->voters[i], address, RAFT_VOTER);
  }
  return configuration;
}

static struct raft_entry entry_of(raft_term term, unsigned short type, struct raft_buffer data) {
  return (struct raft_entry){ .term = term, .type = type, .buf = data, .batch = data.base };
}

static struct raft_entry first_entry(const node *n) {
  struct raft_configuration configuration = configuration_of(n);
  struct raft_buffer data;
  raft_configuration_encode(&configuration, &data);
  raft_configuration_close(&configuration);
  return entry_of(1, RAFT_CHANGE, data);
}

/* Only commands have data on disk. The other entries are barriers. */
static struct raft_entry stored_entry(const ww_entry *entry) {
  if (entry->data.length > 0) return entry_of(entry->term, RAFT_COMMAND, copy_of(entry->data.data, entry->data.length));
  return entry_of(entry->term, RAFT_BARRIER, copy_of(&(uint64_t){ 0 }, sizeof(uint64_t)));
}

static void keep(struct snapshot *place, raft_index index, raft_term term, const void *data, size_t length) {
  raft_free(place->data.base);
  *place = (struct snapshot){ index, term, copy_of(data, length) };
}

static struct raft_snapshot *stored_snapshot(const node *n) {
  struct raft_snapshot *snapshot = raft_malloc(sizeof *snapshot);
  *snapshot = (struct raft_snapshot){
    .index = n->stored.index, .term = n->stored.term, .configuration = configuration_of(n), .configuration_index = 1,
    .bufs = raft_malloc(sizeof *snapshot->bufs), .n_bufs = 1,
  };
  snapshot->bufs[0] = copy_of(n->stored.data.base, n->stored.data.len);
  return snapshot;
}

/* ---- Messages ---- */

/* Writes values to a message or reads them from it, so that one function describes both. */
typedef struct {
  bool writes;
  ww_buffer to;
  ww_reader from;
} codec;

static void number(codec *c, raft_index *value) {
  if (c->writes) ww_add64(&c->to, *value);
  else *value = ww_take64(&c->from);
}

static void flag(codec *c, bool *value) {
  if (c->writes) ww_add8(&c->to, *value);
  else *value = ww_take8(&c->from) != 0;
}

static void buffer(codec *c, struct raft_buffer *value) {
  if (c->writes) {
    ww_add_bytes(&c->to, value->base, (uint32_t)value->len);
  } else {
    const ww_bytes data = ww_take_bytes(&c->from);
    *value = copy_of(data.data, data.length);
  }
}

static void entries(codec *c, struct raft_append_entries *args) {
  raft_index count = args->n_entries;
  number(c, &count);
  if (!c->writes) {
    args->n_entries = (unsigned)count;
    args->entries = count == 0 ? NULL : raft_calloc(count, sizeof *args->entries);
  }
  for (unsigned i = 0; i < count; i++) {
    struct raft_entry *entry = &args->entries[i];
    raft_index type = entry->type;
    number(c, &entry->term);
    number(c, &type);
    buffer(c, &entry->buf);
    if (!c->writes) entry->type = (unsigned short)type, entry->batch = entry->buf.base;
  }
}

static void contents(codec *c, const node *n, struct raft_message *message) {
  switch (message->type) {
    case RAFT_IO_REQUEST_VOTE: {
      struct raft_request_vote *args = &message->request_vote;
      number(c, &args->term);
      number(c, &args->candidate_id);
      number(c, &args->last_log_index);
      number(c, &args->last_log_term);
      flag(c, &args->disrupt_leader);
      flag(c, &args->pre_vote);
      break;
    }
    case RAFT_IO_REQUEST_VOTE_RESULT: {
      struct raft_request_vote_result *result = &message->request_vote_result;
      raft_index pre_vote = result->pre_vote;
      number(c, &result->term);
      flag(c, &result->vote_granted);
      number(c, &pre_vote);
      result->pre_vote = pre_vote;
#ifdef IN_DQLITE
      result->version = RAFT_REQUEST_VOTE_RESULT_VERSION;
#endif
      break;
    }
    case RAFT_IO_APPEND_ENTRIES: {
      struct raft_append_entries *args = &message->append_entries;
      number(c, &args->term);
      number(c, &args->prev_log_index);
      number(c, &args->prev_log_term);
      number(c, &args->leader_commit);
      entries(c, args);
      break;
    }
    case RAFT_IO_APPEND_ENTRIES_RESULT: {
      struct raft_append_entries_result *result = &message->append_entries_result;
      number(c, &result->term);
      number(c, &result->rejected);
      number(c, &result->last_log_index);
      break;
    }
    case RAFT_IO_INSTALL_SNAPSHOT: {
      struct raft_install_snapshot *args = &message->install_snapshot;
      number(c, &args->term);
      number(c, &args->last_index);
      number(c, &args->last_term);
      number(c, &args->conf_index);
      buffer(c, &args->data);
      if (!c->writes) args->conf = configuration_of(n);
      break;
    }
    case RAFT_IO_TIMEOUT_NOW: {
      struct raft_timeout_now *args = &message->timeout_now;
      number(c, &args->term);
      number(c, &args->last_log_index);
      number(c, &args->last_log_term);
    }
  }
}

/* What the message means for the checkers. */
static ww_about about(const struct raft_message *message) {
  switch (message->type) {
    case RAFT_IO_REQUEST_VOTE: {
      const struct raft_request_vote *args = &message->request_vote;
      return (ww_about){ .type = args->pre_vote ? WW_REQUEST_PRE_VOTE : WW_REQUEST_VOTE, .term = args->term };
    }
    case RAFT_IO_REQUEST_VOTE_RESULT: {
      const struct raft_request_vote_result *result = &message->request_vote_result;
      const bool is_pre_vote = result->pre_vote == 1;
      return (ww_about){
        .type = is_pre_vote ? WW_REQUEST_PRE_VOTE_REPLY : WW_REQUEST_VOTE_REPLY, .term = result->term,
        .granted = result->vote_granted,
      };
    }
    case RAFT_IO_APPEND_ENTRIES: {
      const struct raft_append_entries *args = &message->append_entries;
      return (ww_about){
        .type = WW_APPEND_ENTRIES, .term = args->term, .entry_count = args->n_entries,
        .last_entry_term = args->n_entries == 0 ? 0 : args->entries[args->n_entries - 1].term,
      };
    }
    case RAFT_IO_APPEND_ENTRIES_RESULT: {
      const struct raft_append_entries_result *result = &message->append_entries_result;
      return (ww_about){
        .type = WW_APPEND_ENTRIES_REPLY, .term = result->term, .matches = result->rejected == 0,
        /* It is 0 while the node installs a snapshot. */
        .match_index = result->last_log_index > 0 ? result->last_log_index - 1 : 0,
      };
    }
    case RAFT_IO_INSTALL_SNAPSHOT: {
      const struct raft_install_snapshot *args = &message->install_snapshot;
      return (ww_about){
        .type = WW_INSTALL_SNAPSHOT, .term = args->term,
        .snapshot_index = args->last_index - 1, .snapshot_term = args->last_term,
      };
    }
    default:
      return (ww_about){ .type = WW_TIMEOUT_NOW, .term = message->timeout_now.term };
  }
}

/* ---- struct raft_io ---- */

static int io_init(struct raft_io *io, raft_id id, const char *address) {
  (void)io, (void)id, (void)address;
  return 0;
}

static int io_set_term(struct raft_io *io, raft_term term) {
  node *n = io->impl;
  n->term = term;
  ww_put_state(n->host, term, 0, 0);
  ww_write_and_wait(n->host);
  return 0;
}

static int io_set_vote(struct raft_io *io, raft_id vote) {
  node *n = io->impl;
  ww_put_state(n->host, n->term, (uint32_t)vote, 0);
  ww_write_and_wait(n->host);
  return 0;
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote, struct raft_snapshot **snapshot,
                   raft_index *first, struct raft_entry *loaded[], size_t *count) {
  node *n = io->impl;
  const ww_start *disk = n->disk;
  const ww_entry *last = &disk->snapshot;
  if (last->index > 0) keep(&n->stored, last->index + 1, last->term, last->data.data, last->data.length);
  *term = n->term = disk->term;
  *vote = disk->vote;
  /*
   * A node without others leads at once and does not start a term, since nobody else can have an entry that it has
   * lost. Checkers expect a new term, so it gets one here.
   */
  if (n->voter_count == 1) {
    *vote = n->voters[0];
    io_set_term(io, ++*term);
    io_set_vote(io, *vote);
  }
  *snapshot = last->index > 0 ? stored_snapshot(n) : NULL;
  const bool has_first = last->index == 0;
  *first = has_first ? 1 : n->stored.index + 1;
  *count = disk->entry_count + has_first;
  *loaded = *count == 0 ? NULL : raft_malloc(*count * sizeof **loaded);
  if (has_first) (*loaded)[0] = first_entry(n);
  for (uint32_t i = 0; i < disk->entry_count; i++) (*loaded)[i + has_first] = stored_entry(&disk->entries[i]);
  n->next_index = *first + *count;
  return 0;
}

static int io_start(struct raft_io *io, unsigned interval, raft_io_tick_cb tick, raft_io_recv_cb receive) {
  /* The library wants a tick for each heartbeat. It gets several, so that it notices sooner that a timeout is over. */
  (void)interval;
  node *n = io->impl;
  n->tick = tick;
  n->receive = receive;
  return 0;
}

static void after_send(node *n, void *request) {
  (void)n;
  ((struct raft_io_send *)request)->cb(request, 0);
}

static int io_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *message,
                   raft_io_send_cb sent) {
  node *n = io->impl;
  /* Here `raft_uv`, the transport that comes with the library, reads an address that does not exist. */
  if (!is_member(n, message->server_id)) {
    ww_fail(n->host, "the library sends a message to a node that does not exist");
    return RAFT_NOCONNECTION;
  }
  struct raft_message copy = *message;
  codec c = { .writes = true };
  ww_add8(&c.to, (uint8_t)message->type);
  contents(&c, n, &copy);
  const ww_about meaning = about(message);
  ww_send(n->host, (uint32_t)message->server_id, &meaning, c.to.data, c.to.length);
  free(c.to.data);
  request->cb = sent;
  if (sent != NULL) call_later(n, after_send, request, 0);
  return 0;
}

static void after_append(node *n, void *request) {
  (void)n;
  ((struct raft_io_append *)request)->cb(request, 0);
}

static int io_append(struct raft_io *io, struct raft_io_append *request, const struct raft_entry appended[],
                     unsigned count, raft_io_append_cb stored) {
  node *n = io->impl;
  for (unsigned i = 0; i < count; i++) {
    const struct raft_entry *entry = &appended[i];
    const uint32_t length = entry->type == RAFT_COMMAND ? (uint32_t)entry->buf.len : 0;
    ww_put_entry(n->host, n->next_index++ - 1, entry->term, entry->buf.base, length);
  }
  request->cb = stored;
  call_later(n, after_append, request, ++n->last_write);
  ww_write(n->host, n->last_write);
  return 0;
}

static int truncate_from(node *n, raft_index index) {
  ww_put_truncate(n->host, index - 1);
  ww_write(n->host, 0);
  n->next_index = index;
  return 0;
}

struct put {
  struct raft_io_snapshot_put *request;
  const struct raft_snapshot *snapshot;
};

static void after_put(node *n, void *data) {
  const struct put put = *(struct put *)data;
  raft_free(data);
  const struct raft_buffer *state = &put.snapshot->bufs[0];
  keep(&n->stored, put.snapshot->index, put.snapshot->term, state->base, state->len);
  put.request->cb(put.request, 0);
}

static int io_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *request,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb stored) {
  node *n = io->impl;
  const struct raft_buffer *state = &snapshot->bufs[0];
  /* The snapshot of another node replaces the whole log. */
  if (trailing == 0) n->next_index = snapshot->index + 1;
  request->cb = stored;
  struct put *put = raft_malloc(sizeof *put);
  *put = (struct put){ request, snapshot };
  call_later(n, after_put, put, ++n->last_write);
  ww_put_snapshot(n->host, snapshot->index - 1, snapshot->term, state->base, (uint32_t)state->len);
  ww_write(n->host, n->last_write);
  return 0;
}

static void after_get(node *n, void *request) {
  ((struct raft_io_snapshot_get *)request)->cb(request, stored_snapshot(n), 0);
}

static int io_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request, raft_io_snapshot_get_cb loaded) {
  request->cb = loaded;
  call_later(io->impl, after_get, request, 0);
  return 0;
}

/* The library only compares times, so microseconds work as well as milliseconds. */
static raft_time io_time(struct raft_io *io) { return ww_now(((node *)io->impl)->host); }

static int io_random(struct raft_io *io, int min, int max) {
  return min + (int)ww_random(((node *)io->impl)->host, (uint32_t)(max - min));
}

/* ---- struct raft_fsm. The simulator has the state, and takes and restores its snapshots ---- */

static int apply(node *n, const struct raft_buffer *command) {
  ww_apply(n->host, n->raft.last_applied, command->base, (uint32_t)command->len);
  return 0;
}

/*
 * The library asks for a snapshot when it has applied an entry. The simulator has taken one some entries before, so
 * this changes the index that the library has noted.
 */
static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
  node *n = fsm->data;
  if (n->taken.index <= n->stored.index) return RAFT_BUSY;
  n->raft.snapshot.pending.index = n->taken.index;
  n->raft.snapshot.pending.term = n->taken.term;
  *count = 1;
  *buffers = raft_malloc(sizeof **buffers);
  (*buffers)[0] = copy_of(n->taken.data.base, n->taken.data.len);
  return 0;
}

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *state) {
  (void)fsm;
  raft_free(state->base);
  return 0;
}

/* ---- Functions that differ between the versions ---- */

#ifdef IN_DQLITE
static int io_truncate(struct raft_io *io, struct raft_io_truncate *request, raft_index index) {
  raft_free(request);
  return truncate_from(io->impl, index);
}

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *command) { return apply(fsm->data, command); }

static void applied(struct raft_apply *request, int status) {
  (void)status;
  raft_free(request);
}
#else
static int io_truncate(struct raft_io *io, raft_index index) { return truncate_from(io->impl, index); }

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
  *result = NULL;
  return apply(fsm->data, command);
}

static void applied(struct raft_apply *request, int status, void *result) {
  (void)status, (void)result;
  raft_free(request);
}
#endif

/* ---- What the simulator calls ---- */

static node *begin(void *of) {
  node *n = of;
  blocks = &n->blocks;
  return n;
}

/* Ends an event: runs the callbacks that wait for no write. */
static void end(node *n) {
  finish(n, 0);
  /* The library shuts itself down after errors that it can't handle. */
  if (raft_state(&n->raft) == RAFT_UNAVAILABLE) ww_fail(n->host, "the library has shut down");
}

static void *start(ww_host *host, const ww_start *disk) {
  node *n = begin(ww_allocate(1, sizeof *n));
  raft_heap_set(&heap);
  n->host = host;
  n->voter_count = disk->members.voters.count;
  n->voters = copy_of(disk->members.voters.ids, n->voter_count * sizeof *n->voters).base;
  n->io = (struct raft_io){
    .version = 1, .impl = n, .init = io_init, .load = io_load, .start = io_start,
    .set_term = io_set_term, .set_vote = io_set_vote, .send = io_send, .append = io_append, .truncate = io_truncate,
    .snapshot_put = io_snapshot_put, .snapshot_get = io_snapshot_get, .time = io_time, .random = io_random,
  };
  n->fsm = (struct raft_fsm){
    .version = 1, .data = n, .apply = fsm_apply, .snapshot = fsm_snapshot, .restore = fsm_restore,
  };

  raft_init(&n->raft, &n->io, &n->fsm, disk->id, "");
  const unsigned tick_us = (unsigned)disk->tick_us;
  raft_set_election_timeout(&n->raft, disk->election_ticks * tick_us);
  raft_set_heartbeat_timeout(&n->raft, disk->heartbeat_ticks * tick_us);
  raft_set_install_snapshot_timeout(&n->raft, 2 * disk->election_ticks * tick_us);
  raft_set_pre_vote(&n->raft, disk->pre_vote);
  raft_set_snapshot_threshold(&n->raft, 1);
  raft_set_snapshot_trailing(&n->raft, 1);

  n->disk = disk;
  raft_start(&n->raft);
  n->disk = NULL;
  end(n);
  return n;
}

static void stop(void *of) {
  node *n = of;
  for (struct block *block = n->blocks.next, *next; block != NULL; block = next) {
    next = block->next;
    free(block);
  }
  free(n);
}

static ww_status status(void *of) {
  node *n = of;
  const struct raft *r = &n->raft;
  ww_status now = {
    .term = r->current_term, .vote = (uint32_t)r->voted_for, .role = WW_FOLLOWER, .commit = r->commit_index - 1,
  };
  raft_id leader;
  const char *address;
  raft_leader(&n->raft, &leader, &address);
  now.leader = (uint32_t)leader;
  if (r->state == RAFT_LEADER) now.role = WW_LEADER;
  if (r->state == RAFT_CANDIDATE) now.role = r->candidate_state.in_pre_vote ? WW_PRE_CANDIDATE : WW_CANDIDATE;
  return now;
}

static void tick(void *of) {
  node *n = begin(of);
  n->tick(&n->io);
  end(n);
}

static void receive(void *of, uint32_t from, ww_bytes body) {
  node *n = begin(of);
  char address[12];
  snprintf(address, sizeof address, "%u", (unsigned)from);
  codec c = { .from = { body.data } };
  struct raft_message message = { .type = ww_take8(&c.from), .server_id = from, .server_address = address };
  contents(&c, n, &message);
  n->receive(&n->io, &message);
  end(n);
}

static void stored(void *of, uint32_t write) {
  node *n = begin(of);
  finish(n, write);
  end(n);
}

static bool propose(void *of, ww_bytes data) {
  node *n = begin(of);
  struct raft_apply *request = raft_malloc(sizeof *request);
  const struct raft_buffer command = copy_of(data.data, data.length);
  const bool is_accepted = raft_apply(&n->raft, request, &command, 1, applied) == 0;
  if (!is_accepted) {
    raft_free(command.base);
    raft_free(request);
  }
  end(n);
  return is_accepted;
}

static void transfer(void *of, uint32_t to) {
  node *n = begin(of);
  raft_transfer(&n->raft, &n->transfer, to, NULL);
  end(n);
}

static void compact(void *of, const ww_entry *snapshot) {
  node *n = begin(of);
  keep(&n->taken, snapshot->index + 1, snapshot->term, snapshot->data.data, snapshot->data.length);
}

static const ww_library library = {
  .name = "libraft", .fixed_check_quorum = 'y', .start = start, .stop = stop, .status = status, .tick = tick,
  .receive = receive, .propose = propose, .stored = stored, .transfer = transfer, .compact = compact,
};
WHITEWATER_EXPORT(library)
