/*
 * Runs three nodes of dqlite's Raft library in one process. The library reaches the world only through a `raft_io`.
 * This one has a clock that stands still between calls of `wait_ms`, a disk in memory, and a network that delivers
 * messages when it is told to. The messages from one node to another keep their order.
 */
#include <assert.h>
#include <raft.h>
#include <string.h>

enum { NODES = 3, HEARTBEAT_MS = 100 };

struct node {
  struct raft raft;
  struct raft_io io;
  struct raft_fsm fsm;
  raft_io_tick_cb tick;
  raft_io_recv_cb receive;
  bool is_down;
  /* The disk. */
  raft_term term;
  raft_id vote;
  struct raft_entry log[16];
  unsigned length;
};

/* Node 1 is nodes[1]. */
static struct node nodes[NODES + 1];
static const char *const addresses[] = { "", "1", "2", "3" };
static raft_time now;

static struct { raft_id from, to; struct raft_message message; } network[1000];
static unsigned network_length;

/* Requests that are complete. The library expects their callbacks only after the call that has started them. */
static struct request { struct raft_io_send *send; struct raft_io_append *append; } complete[1000];
static unsigned complete_length;

static void call_back(void) {
  for (unsigned i = 0; i < complete_length; i++) {
    if (complete[i].send != NULL) complete[i].send->cb(complete[i].send, 0);
    else complete[i].append->cb(complete[i].append, 0);
  }
  complete_length = 0;
}

/* The library releases the entries that it receives or loads. */
static struct raft_entry *copy_entries(const struct raft_entry *from, unsigned count) {
  if (count == 0) return NULL;
  struct raft_entry *copy = raft_malloc(count * sizeof *copy);
  for (unsigned i = 0; i < count; i++) {
    copy[i] = from[i];
    copy[i].batch = copy[i].buf.base = raft_malloc(from[i].buf.len);
    memcpy(copy[i].buf.base, from[i].buf.base, from[i].buf.len);
  }
  return copy;
}

static int io_init(struct raft_io *io, raft_id id, const char *address) { return (void)io, (void)id, (void)address, 0; }

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote, struct raft_snapshot **snapshot,
                   raft_index *first, struct raft_entry *entries[], size_t *count) {
  const struct node *node = io->impl;
  *term = node->term, *vote = node->vote, *snapshot = NULL, *first = 1, *count = node->length;
  *entries = copy_entries(node->log, node->length);
  return 0;
}

static int io_start(struct raft_io *io, unsigned interval_ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
  struct node *node = io->impl;
  assert(interval_ms == HEARTBEAT_MS);
  node->tick = tick, node->receive = receive;
  return 0;
}

static int io_set_term(struct raft_io *io, raft_term term) {
  struct node *node = io->impl;
  node->term = term, node->vote = 0;
  return 0;
}

static int io_set_vote(struct raft_io *io, raft_id vote) {
  ((struct node *)io->impl)->vote = vote;
  return 0;
}

static int io_append(struct raft_io *io, struct raft_io_append *request, const struct raft_entry entries[],
                     unsigned count, raft_io_append_cb appended) {
  struct node *node = io->impl;
  struct raft_entry *copy = copy_entries(entries, count);
  assert(node->length + count <= sizeof node->log / sizeof *node->log);
  memcpy(node->log + node->length, copy, count * sizeof *copy);
  node->length += count;
  raft_free(copy);
  request->cb = appended;
  complete[complete_length++] = (struct request){ .append = request };
  return 0;
}

static int io_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *message,
                   raft_io_send_cb sent) {
  const raft_id from = ((struct node *)io->impl)->raft.id;
  assert(network_length < sizeof network / sizeof *network);
  network[network_length].from = from;
  network[network_length].to = message->server_id;
  struct raft_message *copy = &network[network_length++].message;
  *copy = *message;
  copy->server_id = from;
  copy->server_address = addresses[from];
  if (copy->type == RAFT_IO_APPEND_ENTRIES) {
    copy->append_entries.entries = copy_entries(copy->append_entries.entries, copy->append_entries.n_entries);
  }
  request->cb = sent;
  complete[complete_length++] = (struct request){ .send = request };
  return 0;
}

static raft_time io_time(struct raft_io *io) { return (void)io, now; }

/* Election timeouts: 1000 ms for node 1, 1500 ms for node 2, 2000 ms for node 3. */
static int io_random(struct raft_io *io, int min, int max) {
  return min + (max - min) * ((int)((struct node *)io->impl)->raft.id - 1) / (NODES - 1);
}

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *command) {
  const struct raft *raft = fsm->data;
  printf("  Node %d applies \"%s\" at index %d.\n", (int)raft->id, (char *)command->base, (int)raft->last_applied + 1);
  return 0;
}

/* Starts a node with what is on its disk. */
static void start(raft_id id) {
  struct node *node = &nodes[id];
  node->io = (struct raft_io){
    .version = 1, .impl = node, .init = io_init, .load = io_load, .start = io_start, .set_term = io_set_term,
    .set_vote = io_set_vote, .append = io_append, .send = io_send, .time = io_time, .random = io_random,
  };
  node->fsm = (struct raft_fsm){ .version = 1, .data = &node->raft, .apply = fsm_apply };
  raft_init(&node->raft, &node->io, &node->fsm, id, addresses[id]);
  raft_set_pre_vote(&node->raft, true);
  raft_start(&node->raft);
}

/* Starts three nodes. Their logs contain only the configuration of the cluster. */
static void start_cluster(void) {
  struct raft_configuration configuration;
  raft_configuration_init(&configuration);
  for (raft_id id = 1; id <= NODES; id++) raft_configuration_add(&configuration, id, addresses[id], RAFT_VOTER);
  for (raft_id id = 1; id <= NODES; id++) {
    nodes[id].log[0] = (struct raft_entry){ .term = 1, .type = RAFT_CHANGE };
    raft_configuration_encode(&configuration, &nodes[id].log[0].buf);
    nodes[id].length = nodes[id].term = 1;
    start(id);
  }
}

/* Lets time pass for all nodes. */
static void wait_ms(unsigned ms) {
  for (const raft_time end = now + ms; now < end;) {
    now += HEARTBEAT_MS;
    for (raft_id id = 1; id <= NODES; id++) {
      if (!nodes[id].is_down) nodes[id].tick(&nodes[id].io);
      call_back();
    }
  }
}

/* Delivers all messages from one node to another. Returns false if there are none. */
static bool deliver(raft_id from, raft_id to) {
  bool is_any = false;
  for (unsigned i = 0; i < network_length;) {
    if (network[i].from != from || network[i].to != to) {
      i++;
      continue;
    }
    struct raft_message message = network[i].message;
    memmove(&network[i], &network[i + 1], (--network_length - i) * sizeof *network);
    if (!nodes[to].is_down) nodes[to].receive(&nodes[to].io, &message);
    call_back();
    is_any = true;
  }
  return is_any;
}

/* Delivers all messages between two nodes, with the replies to them. */
static void exchange(raft_id one, raft_id other) {
  while (deliver(one, other) || deliver(other, one)) {}
}
