/*
 * Shows that a cluster of dqlite 1.18.7 never elects a leader again, with nothing but its Raft library. `dqlite` is the
 * folder of dqlite's source code:
 *
 *   dqlite=dqlite-1.18.7
 *   cc -D_GNU_SOURCE -I$dqlite/src no-leader.c $dqlite/src/lib/sm.c $dqlite/src/tracing.c \
 *     $(find $dqlite/src/raft -name '*.c' ! -name 'uv*' ! -name compress.c ! -name fixture.c) && ./a.out
 *
 * Node 1 has a high term and a short log. Node 2 has a lower term and a longer log. Each rejects the pre-vote of the
 * other. The reply repeats the term of the request (recv_request_vote.c), so node 2 never learns the higher term.
 */
#include "nodes.h"

/* Lets time pass. Only these two nodes reach each other. */
static void connect_only(raft_id one, raft_id other, unsigned ms) {
  for (const raft_time end = now + ms; now < end;) {
    wait_ms(HEARTBEAT_MS);
    exchange(one, other);
    network_length = 0;
  }
}

static void print_nodes(void) {
  for (raft_id id = 1; id <= NODES; id++) {
    const struct node *node = &nodes[id];
    const char *role = node->is_down ? "down" : node->raft.state == RAFT_LEADER ? "leader" : "not a leader";
    printf("  Node %d: term %d, last index %u, %s\n", (int)id, (int)node->term, node->length, role);
  }
}

int main(void) {
  start_cluster();
  puts("Node 1 wins a pre-vote. Then it is partitioned, so it increases its term at each election timeout.");
  wait_ms(1000);
  deliver(1, 2);
  deliver(2, 1);
  network_length = 0;
  connect_only(2, 3, 5000);
  print_nodes();

  puts("Node 3 crashes, so node 2 steps down. Then node 1 restarts, and the partition ends.");
  nodes[3].is_down = true;
  connect_only(2, 3, 2000);
  start(1);
  puts("Nodes 1 and 2 are a majority. An hour later:");
  connect_only(1, 2, 3600 * 1000);
  print_nodes();
}
