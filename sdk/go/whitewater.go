// Package whitewater tests a Raft library written in Go. There are two ways to build an adapter, which is a main
// package.
//
// If the library is driven from outside, such as etcd/raft, build a shared library. It needs cgo, and is the fast way:
//
//	func init() {
//		whitewater.Export(whitewater.Library{Name: "my-raft", Start: start})
//	}
//
//	func main() {}
//
// Build it with "go build -buildmode=c-shared -o libmyraft.so ." and run "whitewater campaign --system ./libmyraft.so".
// The simulator calls the methods of a node one at a time. They must not use clocks, random numbers, goroutines, files
// or sockets: the methods of Host replace them.
//
// If the library has goroutines and timers of its own, such as hashicorp/raft, build a program for WebAssembly:
//
//	func main() {
//		whitewater.Serve(whitewater.Library{Name: "my-raft", Start: start, NoTicks: true})
//	}
//
// Build it with "GOOS=js GOARCH=wasm go build -o my-raft.wasm ." and run "whitewater campaign --system ./my-raft.wasm".
// Each node is a process with a clock and random numbers of its own, so the packages time, math/rand and crypto/rand
// can be used. The methods of a node run in goroutines of their own, and the methods of Host can be called at any time,
// from any goroutine.
package whitewater

// Library describes a Raft library.
type Library struct {
	// In kebab-case.
	Name string
	// Starts a node, for the first time or after a crash.
	Start func(host *Host, start Start) Node
	// What the library can do beyond elections and replication.
	Features Features
	// Whether nodes use Host.WakeAt and have no ticks.
	NoTicks bool
	// Settings that the library can't change: On, Off, or Free if it can.
	PreVote, CheckQuorum Fixed
	// The shortest election timeout that makes sense, for a library that waits for fixed times in some places. Messages
	// take up to 10 ms, and syncs up to 20 ms.
	ShortestElectionTimeoutUs uint64
	// How soon a leader returns that lost contact for a short time, as a number of election timeouts. It is checked
	// with PreVote, and if the election timeout is at least four seconds. 0: after very many.
	LeaderWithinTimeouts uint32
}

// Features is a sum of constants, such as Reads and Snapshots.
type Features uint32

// Fixed says whether a setting can be changed.
type Fixed byte

const (
	Free Fixed = 0
	On   Fixed = 'y'
	Off  Fixed = 'n'
)

// Start is what a node knows when it starts.
type Start struct {
	ID uint32
	// As of the snapshot. Without one: those that the cluster starts with. The node itself may join later.
	Members
	Settings
	// What the node had written before it crashed. A vote of 0 is none.
	Term, Commit uint64
	Vote         uint32
	// Its index is 0 if there is none.
	Snapshot Entry
	// The entries after the snapshot.
	Entries []Entry
	// Whether it led Term when it last wrote its state.
	Leads bool
	// What was given to Host.PutValue.
	Values map[string]string
}

// Members are in ascending order. During joint consensus, a majority of OldVoters is needed too.
type Members struct{ Voters, OldVoters, Learners []uint32 }

// Settings are the settings of a run.
type Settings struct {
	TickUs uint64
	// A follower that hears from no leader for this many ticks, or for up to twice as many, starts an election.
	ElectionTicks, HeartbeatTicks    int
	PreVote, CheckQuorum, LeaseReads bool
	MaxInFlight, MaxBatchBytes       int
}

// Entry is an entry of the log, or a snapshot that replaces the log up to Index.
type Entry struct {
	Index, Term uint64
	// What was given to Propose, or nothing.
	Data []byte
	// The data belongs to the library, for example a change of the members. The host only stores it.
	IsOwn bool
}
