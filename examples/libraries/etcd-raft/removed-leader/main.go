// Shows a cluster that loses its leader for good when it replaces one node by another, with nothing but etcd/raft
// 3.7.0: go run ./removed-leader
//
// With StepDownOnRemoval, the leader steps down as soon as it has applied its own removal. If the network then loses
// one message, node 2 does not learn that this entry is committed, so it still needs the vote of node 1. But node 1
// refuses, because it has newer entries. It can't lead either, because it is no member. With "go run ./removed-leader
// stay", the leader does not step down, and repeats the message.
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
}

var (
	nodes   [3]*node // There is no node 0.
	network []*pb.Message
	stay    = len(os.Args) > 1 && os.Args[1] == "stay"
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	start(1)
	start(2)
	must(nodes[1].Campaign())
	run(1)
	fmt.Println("Node 1 leads a cluster of its own. It shall be replaced by node 2, while a client writes.")
	must(nodes[1].ProposeConfChange(&pb.ConfChangeV2{Changes: []*pb.ConfChangeSingle{
		{Type: pb.ConfChangeAddNode.Enum(), NodeId: new(uint64(2))},
		{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: new(uint64(1))},
	}}))
	run(10_000)
	fmt.Println("After 10,000 ticks:")
	for id := 1; id <= 2; id++ {
		status := nodes[id].BasicStatus()
		fmt.Printf("Node %d is a %v of term %d, with a log up to index %d and the voters %v.\n",
			id, status.RaftState, status.GetTerm(), nodes[id].lastIndex(), nodes[id].Status().Config.Voters)
	}
}

func start(id uint64) {
	disk := raft.NewMemoryStorage()
	must(disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
		Index: new(uint64(1)), Term: new(uint64(1)),
		ConfState: &pb.ConfState{Voters: []uint64{1}, AutoLeave: new(bool)},
	}}))
	must(disk.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))}))
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: disk, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
		StepDownOnRemoval: !stay,
	})
	must(err)
	nodes[id] = &node{RawNode: raw, disk: disk}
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
		// A client writes. Node 1 refuses that if it does not lead.
		if message.GetType() == pb.MsgAppResp && nodes[1].lastIndex() < 20 {
			_ = nodes[1].Propose([]byte("a write"))
		}
		_ = nodes[message.GetTo()].Step(message)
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
				if state := n.ApplyConfChange(change); len(state.GetVotersOutgoing()) == 0 && n == nodes[1] {
					network = nil // The network loses the messages with which node 2 would learn of the commit.
				}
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
