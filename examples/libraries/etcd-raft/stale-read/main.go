// Shows a stale read of etcd/raft 3.7.0, with nothing but the library: go run ./stale-read
//
// The commit index on the disk may be older than the entries. The only node of a cluster answers reads with it after a
// restart, before it has committed anything in its new term.
package main

import (
	"fmt"
	"io"
	"log"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	storage := raft.NewMemoryStorage()
	must(storage.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
		Index: new(uint64(1)), Term: new(uint64(1)),
		ConfState: &pb.ConfState{Voters: []uint64{1}, AutoLeave: new(bool)},
	}}))

	node := start(storage)
	must(node.Campaign())
	proceed(node, storage)
	must(node.Propose([]byte("a write")))
	proceed(node, storage)
	written := node.BasicStatus().GetCommit()
	fmt.Println("The client knows that its write is committed. It has index", written)

	// The node crashes and starts again with what is on its disk.
	node = start(storage)
	must(node.Campaign())
	for node.BasicStatus().RaftState != raft.StateLeader {
		step(node, storage)
	}
	node.ReadIndex([]byte("a read"))
	read := node.Ready().ReadStates[0].Index
	fmt.Println("A read may be answered once this index is applied:", read)
	if read < written {
		fmt.Println("So the read misses the write.")
	}
}

func start(storage *raft.MemoryStorage) *raft.RawNode {
	node, err := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
	})
	must(err)
	return node
}

func proceed(node *raft.RawNode, storage *raft.MemoryStorage) {
	for node.HasReady() {
		step(node, storage)
	}
}

func step(node *raft.RawNode, storage *raft.MemoryStorage) {
	ready := node.Ready()
	must(storage.Append(ready.Entries))
	// A change of the commit index alone need not be written.
	if !raft.IsEmptyHardState(ready.HardState) && ready.MustSync {
		must(storage.SetHardState(ready.HardState))
	}
	node.Advance(ready)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
