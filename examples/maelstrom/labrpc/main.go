// A key-value store on a Raft of the course, for Maelstrom's workload lin-kv.
package main

import (
	"math/rand"
	"time"

	"6.5840/labrpc"
	"6.5840/maelstrom"
	"6.5840/raft1"
)

func main() {
	node := maelstrom.NewNode()
	// All nodes start at the same virtual time. Some Rafts take the seed of their random numbers from the clock,
	// and then all of them would always have the same election timeout.
	time.Sleep(time.Duration(rand.Intn(10_000)) * time.Microsecond)
	store := startStore(node, raft.Make)
	node.Run(func(message maelstrom.Message) {
		switch message.Body.Type {
		case "read", "write", "cas":
			store.request(message)
		default:
			labrpc.Serve(node, store.raft, message)
		}
	})
}
