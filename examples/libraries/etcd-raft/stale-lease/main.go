// Shows stale reads by lease of etcd/raft 3.7.0, with nothing but the library: go run ./stale-lease [restart |
// transfer]
//
// All nodes receive their ticks at the same time, so their clocks do not differ. Without an argument, the leader relies
// on its lease for longer than the others wait before they elect a new leader. With "restart", a node votes although it
// heard from the leader just before it restarted. With "transfer", the leader still relies on its lease after it has
// asked another node to take over.
package main

import (
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"os"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const electionTick = 10

type node struct {
	*raft.RawNode
	disk  *raft.MemoryStorage
	reads []raft.ReadState
}

var (
	nodes       [4]*node // There is no node 0.
	partitioned uint64   // This node is alone.
)

// The library draws election timeouts from crypto/rand.Reader. With these numbers, they are so long that no node times
// out.
type timeoutSource struct{}

func (timeoutSource) Read(bytes []byte) (int, error) {
	for i := range bytes {
		bytes[i] = electionTick - 1
	}
	return len(bytes), nil
}

func main() {
	rand.Reader = timeoutSource{}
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
	must(nodes[1].Campaign())
	run()
	fmt.Println("Node 1 becomes leader.")

	switch {
	case len(os.Args) < 2:
		tick(electionTick + 1)
		partition(1)
		tick(electionTick)
		must(nodes[2].Campaign())
	case os.Args[1] == "restart":
		partition(2)
		tick(electionTick)
		start(3, nodes[3].disk)
		fmt.Println("Node 3 restarts.")
		partition(1)
		must(nodes[2].Campaign())
	case os.Args[1] == "transfer":
		nodes[1].TransferLeader(2)
		nodes[1].step()
		fmt.Println("It asks node 2 to take over.")
		partition(1)
	}
	run()
	committed := nodes[2].BasicStatus().GetCommit()
	fmt.Printf("Node 2 is %v of term %d, and has committed index %d.\n",
		nodes[2].BasicStatus().RaftState, nodes[2].BasicStatus().GetTerm(), committed)

	nodes[1].ReadIndex([]byte("a read"))
	run()
	for _, read := range nodes[1].reads {
		fmt.Printf("Node 1 may answer a read once index %d is applied.\n", read.Index)
		if read.Index < committed {
			fmt.Println("So the read can miss a write.")
		}
	}
}

func start(id uint64, disk *raft.MemoryStorage) {
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: electionTick, HeartbeatTick: 1, Storage: disk,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
		CheckQuorum: true, ReadOnlyOption: raft.ReadOnlyLeaseBased,
	})
	must(err)
	nodes[id] = &node{RawNode: raw, disk: disk}
}

func partition(id uint64) {
	partitioned = id
	fmt.Printf("The network is partitioned: node %d is alone.\n", id)
}

func tick(times int) {
	for range times {
		for _, n := range nodes[1:] {
			n.Tick()
		}
		run()
	}
}

// Delivers all messages at once.
func run() {
	for isBusy := true; isBusy; {
		isBusy = false
		for _, n := range nodes[1:] {
			for n.HasReady() {
				isBusy = true
				n.step()
			}
		}
	}
}

func (n *node) step() {
	ready := n.Ready()
	must(n.disk.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		must(n.disk.SetHardState(ready.HardState))
	}
	n.reads = append(n.reads, ready.ReadStates...)
	n.Advance(ready)
	for _, message := range ready.Messages {
		if message.GetFrom() != partitioned && message.GetTo() != partitioned {
			must(nodes[message.GetTo()].Step(message))
		}
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
