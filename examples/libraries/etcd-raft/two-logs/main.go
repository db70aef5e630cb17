// Shows two nodes that apply different commands at the same index, with nothing but etcd/raft 3.7.0: go run ./two-logs
//
// With AsyncStorageWrites, a candidate asks for votes before its own term and vote are on its disk. After a crash it
// can lead the same term again, with other entries. With "go run ./two-logs wait", nodes finish their writes before
// they send messages, and they agree.
package main

import (
	"fmt"
	"io"
	"log"
	"os"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type node struct {
	*raft.RawNode
	disk    *raft.MemoryStorage
	writes  []*pb.Message // These are not on the disk yet.
	applied map[uint64]string
}

var (
	nodes       [4]*node // There is no node 0.
	network     []*pb.Message
	partitioned uint64 // This node receives no messages.
	wait        = len(os.Args) > 1 && os.Args[1] == "wait"
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	for id := uint64(1); id <= 3; id++ {
		disk := raft.NewMemoryStorage()
		must(disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
			Index: new(uint64(1)), Term: new(uint64(1)),
			ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}, AutoLeave: new(bool)},
		}}))
		must(disk.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))}))
		start(id, disk)
	}

	lead()
	partitioned = 3
	must(nodes[1].Propose([]byte("A")))
	run(func() bool { return nodes[2].lastIndex() == 3 })
	fmt.Println("It proposes command A. Node 2 stores it at index 3, but node 3 is partitioned and receives nothing.")

	start(1, nodes[1].disk)
	partitioned = 0
	fmt.Printf("Node 1 crashes. It restarts in term %d, and the last index on its disk is %d.\n",
		nodes[1].BasicStatus().GetTerm(), nodes[1].lastIndex())

	lead()
	must(nodes[1].Propose([]byte("B")))
	run(func() bool { return false })
	fmt.Println("It proposes command B. All nodes are connected again and apply the committed entries.")
	for id := 1; id <= 3; id++ {
		fmt.Printf("Node %d has applied command %s at index 3.\n", id, nodes[id].applied[3])
	}
}

// Starts a node with the contents of its disk. Unfinished writes are lost.
func start(id uint64, disk *raft.MemoryStorage) {
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: disk, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
		AsyncStorageWrites: true,
	})
	must(err)
	nodes[id] = &node{RawNode: raw, disk: disk, applied: map[uint64]string{}}
}

func lead() {
	must(nodes[1].Campaign())
	run(func() bool { return nodes[1].BasicStatus().RaftState == raft.StateLeader })
	fmt.Printf("Node 1 becomes leader of term %d.\n", nodes[1].BasicStatus().GetTerm())
}

// Runs the cluster until the condition holds or nothing is left to do. The disk of node 1 is slower than the network.
func run(done func() bool) {
	for !done() {
		for _, n := range nodes[1:] {
			n.proceed()
		}
		if nodes[2].write() || nodes[3].write() {
			continue
		}
		if len(network) > 0 {
			message := network[0]
			network = network[1:]
			if message.GetTo() != partitioned {
				must(nodes[message.GetTo()].Step(message))
			}
		} else if !nodes[1].write() {
			return
		}
	}
}

// Does what the library's documentation says about asynchronous storage writes.
func (n *node) proceed() {
	for n.HasReady() {
		var outgoing []*pb.Message
		for _, message := range n.Ready().Messages {
			switch message.GetTo() {
			case raft.LocalAppendThread:
				n.writes = append(n.writes, message)
			case raft.LocalApplyThread:
				for _, entry := range message.GetEntries() {
					n.applied[entry.GetIndex()] = string(entry.GetData())
				}
				n.deliver(message.GetResponses())
			default:
				outgoing = append(outgoing, message)
			}
		}
		for wait && n.write() {
		}
		n.deliver(outgoing)
	}
}

// Finishes the oldest write and then delivers its responses.
func (n *node) write() bool {
	if len(n.writes) == 0 {
		return false
	}
	write := n.writes[0]
	n.writes = n.writes[1:]
	state := &pb.HardState{Term: write.Term, Vote: write.Vote, Commit: write.Commit}
	if !raft.IsEmptyHardState(state) {
		must(n.disk.SetHardState(state))
	}
	must(n.disk.Append(write.GetEntries()))
	n.deliver(write.GetResponses())
	return true
}

func (n *node) deliver(messages []*pb.Message) {
	for _, message := range messages {
		if message.GetTo() == n.BasicStatus().ID {
			must(n.Step(message))
		} else {
			network = append(network, message)
		}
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
