/* The adapter of the conformance test in C. It is no Raft: it answers each event as transcript.txt shows. */
#include <inttypes.h>
#include <stdio.h>

#include "whitewater.h"

#define NOTE(host, ...) \
  do { \
    char line[200]; \
    snprintf(line, sizeof line, __VA_ARGS__); \
    ww_note(host, line); \
  } while (0)

typedef struct {
  ww_host *host;
  uint32_t id;
  ww_status status;
} node;

static int stopped;

static void write_back(ww_host *host, const ww_start *s) {
  ww_put_state(host, s->term, s->vote, s->commit);
  const ww_entry *snapshot = &s->snapshot;
  if (snapshot->index > 0)
    ww_put_snapshot(host, snapshot->index, snapshot->term, snapshot->data.data, snapshot->data.length);
  for (const ww_entry *entry = s->entries; entry < s->entries + s->entry_count; entry++)
    (entry->is_own ? ww_put_own_entry : ww_put_entry)(
      host, entry->index, entry->term, entry->data.data, entry->data.length);
  for (const ww_value *value = s->values; value < s->values + s->value_count; value++) {
    char key[50];
    snprintf(key, sizeof key, "%.*s", (int)value->key.length, (const char *)value->key.data);
    ww_put_value(host, key, value->text.data, value->text.length);
  }
  ww_write(host, 0);
}

static const char *shown(bool flag) { return flag ? "true" : "false"; }

static void *start(ww_host *host, const ww_start *s) {
  NOTE(host, "id %u, leads %s", s->id, shown(s->leads));
  NOTE(host, "settings %" PRIu64 " %u %u %s %s %s %u %u", s->tick_us, s->election_ticks, s->heartbeat_ticks,
    shown(s->pre_vote), shown(s->check_quorum), shown(s->lease_reads), s->max_in_flight, s->max_batch_bytes);
  const uint32_t first = ww_random(host, 1024);
  NOTE(host, "random %u %u", first, ww_random(host, 1024));
  if (stopped > 0) NOTE(host, "stopped %d", stopped);
  ww_use_members(host, 0, &s->members);
  write_back(host, s);
  node *n = malloc(sizeof *n);
  *n = (node){ host, s->id, { .term = s->term, .vote = s->vote, .commit = s->commit } };
  return n;
}

static void stop(void *n) {
  stopped++;
  free(n);
}

static ww_status status(void *n) { return ((node *)n)->status; }

static void tick(void *self) {
  node *n = self;
  n->status.role = WW_PRE_CANDIDATE;
  ww_wake_at(n->host, (ww_now(n->host) / 1000 + 1) * 1000);
}

static void wake(void *n) { ww_note(((node *)n)->host, "awake"); }

static void receive(void *self, uint32_t from, ww_bytes body) {
  node *n = self;
  ww_send(n->host, from, &(ww_about){ .type = WW_OTHER, .term = n->status.term }, body.data, body.length);
}

static bool is(ww_bytes data, const char *text) {
  return data.length == strlen(text) && memcmp(data.data, text, data.length) == 0;
}

static bool propose(void *self, ww_bytes data) {
  node *n = self;
  if (is(data, "fail")) ww_fail(n->host, "on request");
  if (is(data, "fail") || is(data, "refuse")) return false;
  n->status.role = WW_LEADER;
  n->status.leader = n->id;
  ww_put_state(n->host, n->status.term, n->id, n->status.commit);
  ww_put_entry(n->host, n->status.commit + 1, n->status.term, data.data, data.length);
  ww_write(n->host, 77);
  return true;
}

static void stored(void *self, uint32_t write) {
  node *n = self;
  NOTE(n->host, "stored %u", write);
  ww_apply(n->host, ++n->status.commit, "put", 3);
  ww_apply(n->host, ++n->status.commit, NULL, 0);
}

static void confirm(void *self, uint32_t id) {
  node *n = self;
  ww_confirm_read(n->host, id, n->status.commit);
}

static void campaign(void *self) {
  node *n = self;
  n->status = (ww_status){ n->status.term + 1, n->id, WW_CANDIDATE, 0, n->status.commit };
  const ww_about messages[] = {
    { .type = WW_APPEND_ENTRIES, .term = 1, .entry_count = 2, .last_entry_term = 3 },
    { .type = WW_REQUEST_VOTE_REPLY, .term = 4, .granted = true },
    { .type = WW_APPEND_ENTRIES_REPLY, .term = 5, .matches = true, .match_index = 6 },
    { .type = WW_INSTALL_SNAPSHOT, .term = 7, .snapshot_index = 8, .snapshot_term = 9 },
  };
  for (int i = 0; i < 4; i++) ww_send(n->host, 1, &messages[i], NULL, 0);
  ww_put_state(n->host, n->status.term, n->id, n->status.commit);
  ww_write_and_wait(n->host);
}

static void transfer(void *self, uint32_t to) {
  node *n = self;
  n->status.role = WW_FOLLOWER;
  n->status.leader = to;
  ww_put_truncate(n->host, n->status.commit + 1);
  ww_write(n->host, 0);
}

static void compact(void *self, const ww_entry *snapshot) {
  node *n = self;
  ww_put_snapshot(n->host, snapshot->index, snapshot->term, snapshot->data.data, snapshot->data.length);
  ww_write(n->host, 0);
}

static bool change_members(void *self, const ww_members *members) {
  node *n = self;
  if (members->voters.count == 0) return false;
  ww_use_members(n->host, n->status.commit, members);
  return true;
}

static const ww_library library = {
  .name = "conformance",
  .features = WW_LEASES | WW_LATE_CALLBACKS | WW_JOINT_CHANGES | WW_RESUMED_LEADERS,
  .fixed_pre_vote = 'y',
  .fixed_check_quorum = 'n',
  .shortest_election_timeout_us = 5000000000,
  .leader_within_timeouts = 3,
  .start = start,
  .stop = stop,
  .status = status,
  .tick = tick,
  .wake = wake,
  .receive = receive,
  .propose = propose,
  .stored = stored,
  .read = confirm,
  .campaign = campaign,
  .transfer = transfer,
  .compact = compact,
  .change_members = change_members,
};

WHITEWATER_EXPORT(library)
