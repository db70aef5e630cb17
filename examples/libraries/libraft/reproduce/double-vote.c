/*
 * Shows that a node of dqlite 1.18.7 votes twice in a term, with nothing but its Raft library. The cluster then has two
 * leaders, which commit different writes at the same index. `dqlite` is the folder of dqlite's source code:
 *
 *   dqlite=dqlite-1.18.7
 *   cc -D_GNU_SOURCE -I$dqlite/src double-vote.c $dqlite/src/lib/sm.c $dqlite/src/tracing.c \
 *     $(find $dqlite/src/raft -name '*.c' ! -name 'uv*' ! -name compress.c ! -name fixture.c) && ./a.out
 *
 * A node votes for the target of its leadership transfer even if it has voted for another node in that term
 * (`is_transferee` in election.c).
 */
#include "nodes.h"

static void print_leaders(void) {
  for (raft_id id = 1; id <= NODES; id++) {
    if (raft_state(&nodes[id].raft) == RAFT_LEADER) {
      printf("  Node %d leads in term %d.\n", (int)id, (int)nodes[id].term);
    }
  }
}

/* Loses all messages from one node to another. */
static void lose(raft_id from, raft_id to) {
  const bool is_down = nodes[to].is_down;
  nodes[to].is_down = true;
  deliver(from, to);
  nodes[to].is_down = is_down;
}

static void write_data(raft_id leader, const char *data) {
  const struct raft_buffer command = { raft_malloc(8), 8 };
  strcpy(command.base, data);
  static struct raft_apply requests[NODES + 1];
  raft_apply(&nodes[leader].raft, &requests[leader], &command, 1, NULL);
  call_back();
}

int main(void) {
  start_cluster();
  wait_ms(1000);
  exchange(1, 2);
  exchange(1, 3);
  print_leaders();

  puts("The network fails: messages from node 1 to node 2 are lost, and all others are slow. "
       "Node 2 starts an election.");
  wait_ms(1900);
  puts("Node 1 transfers its leadership to node 3, which starts an election too.");
  struct raft_transfer transfer;
  raft_transfer(&nodes[1].raft, &transfer, 3, NULL);
  call_back();
  deliver(1, 3);
  puts("Node 1 steps down because it has not heard from the others for an election timeout.");
  wait_ms(100);
  lose(1, 2);

  puts("Node 1 receives the messages of node 2 and votes for it.");
  /* The first round is a pre-vote. */
  for (int round = 0; round < 2; round++) {
    deliver(2, 1);
    deliver(1, 2);
  }
  print_leaders();
  puts("Node 1 receives the messages of node 3 and votes for it too.");
  exchange(1, 3);
  print_leaders();

  puts("Both leaders commit a write with the help of node 1.");
  write_data(2, "write A");
  exchange(1, 2);
  write_data(3, "write B");
  exchange(1, 3);
}
