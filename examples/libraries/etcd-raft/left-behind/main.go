// Shows a voter that never rejoins its cluster, with nothing but etcd/raft 3.7.0: go run ./left-behind
//
// While node 3 is partitioned, nodes 4 and 5 replace all other nodes that it knows. It has started elections, so its
// term is higher than that of the new leader, whose messages it ignores without an answer. It asks only the old nodes
// for votes, so the new leader never learns of that term. With "go run ./left-behind pre-vote", the node answers and
// catches up.
package main

import (
	"fmt"
	"io"
	"log"
	"os"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type node struct {
	*raft.RawNode
	disk *raft.MemoryStorage
	isUp bool
}

var (
	nodes         [6]*node // There is no node 0.
	network       []*pb.Message
	isPartitioned bool // Node 3 has no connection.
	preVote       = len(os.Args) > 1 && os.Args[1] == "pre-vote"
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	for id := uint64(1); id <= 5; id++ {
		start(id)
	}
	must(nodes[1].Campaign())
	run(1)
	fmt.Println("Node 1 leads the nodes 1, 2 and 3.")

	isPartitioned = true
	change(1, pb.ConfChangeAddNode, 4)
	change(1, pb.ConfChangeAddNode, 5)
	nodes[1].TransferLeader(4)
	run(20)
	change(4, pb.ConfChangeRemoveNode, 1)
	change(4, pb.ConfChangeRemoveNode, 2)
	nodes[1].isUp, nodes[2].isUp = false, false
	run(100)
	fmt.Println("Node 3 is partitioned. Nodes 4 and 5 replace nodes 1 and 2, which are shut down.")

	isPartitioned = false
	run(10_000)
	fmt.Println("The partition has healed. After 10,000 ticks:")
	for _, id := range []uint64{3, 4, 5} {
		status := nodes[id].BasicStatus()
		fmt.Printf("Node %d is a %v of term %d, with a log up to index %d.\n",
			id, status.RaftState, status.GetTerm(), nodes[id].lastIndex())
	}
}

func start(id uint64) {
	disk := raft.NewMemoryStorage()
	must(disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
		Index: new(uint64(1)), Term: new(uint64(1)),
		ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}, AutoLeave: new(bool)},
	}}))
	must(disk.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))}))
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: disk, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
		PreVote: preVote,
	})
	must(err)
	nodes[id] = &node{RawNode: raw, disk: disk, isUp: true}
}

func change(leader uint64, kind pb.ConfChangeType, id uint64) {
	must(nodes[leader].ProposeConfChange(&pb.ConfChangeV2{Changes: []*pb.ConfChangeSingle{{Type: &kind, NodeId: &id}}}))
	run(5)
}

// Runs the cluster for so many ticks.
func run(ticks int) {
	for ; ticks > 0; ticks-- {
		for _, n := range nodes[1:] {
			n.Tick()
		}
		deliver()
	}
}

func deliver() {
	for {
		for _, n := range nodes[1:] {
			n.proceed()
		}
		if len(network) == 0 {
			return
		}
		message := network[0]
		network = network[1:]
		from, to := message.GetFrom(), message.GetTo()
		if nodes[from].isUp && nodes[to].isUp && !(isPartitioned && (from == 3 || to == 3)) {
			_ = nodes[to].Step(message)
		}
	}
}

// Does what the library's documentation says.
func (n *node) proceed() {
	for n.HasReady() {
		ready := n.Ready()
		must(n.disk.Append(ready.Entries))
		if !raft.IsEmptyHardState(ready.HardState) {
			must(n.disk.SetHardState(ready.HardState))
		}
		network = append(network, ready.Messages...)
		for _, entry := range ready.CommittedEntries {
			if entry.GetType() == pb.EntryConfChangeV2 {
				change := new(pb.ConfChangeV2)
				must(proto.Unmarshal(entry.GetData(), change))
				n.ApplyConfChange(change)
			}
		}
		n.Advance(ready)
	}
}

func (n *node) lastIndex() uint64 {
	index, err := n.disk.LastIndex()
	must(err)
	return index
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
