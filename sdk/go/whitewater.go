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

import "sync"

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
	// How soon a leader returns that lost contact for a short time, as a number of election timeouts. It is checked with
	// PreVote, and if the election timeout is at least four seconds. 0: after very many.
	LeaderWithinTimeouts uint32
}

// Features is a sum of the constants below.
type Features uint32

const (
	// Nodes implement Reader.
	Reads Features = 1 << iota
	// Leaders may confirm reads by their lease.
	Leases
	// Nodes implement Campaigner.
	Campaign
	// Nodes implement Transferrer.
	Transfer
	// Nodes implement Compacter.
	Snapshots
	// Stored may be called in another order than the writes.
	LateCallbacks
	// Nodes implement MemberChanger.
	Membership
	// A MemberChanger can change several members at once.
	JointChanges
	// A leader that restarts continues to lead in its term.
	ResumedLeaders
)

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

// Node is a node of the library.
type Node interface {
	Status() Status
	// Another node has sent this to Host.Send. The bytes are valid only during the call.
	Receive(from uint32, body []byte)
	// Adds an entry to the log of a leader. Returns false if it certainly has no effect.
	Propose(data []byte) bool
}

// Status is the state of a node after an event.
type Status struct {
	Term   uint64
	Vote   uint32
	Role   Role
	Leader uint32
	Commit uint64
}

type Role byte

const (
	Follower Role = iota
	Candidate
	Leader
	// The node asks for pre-votes, and is still in the term before.
	PreCandidate
)

// Ticker has another tick.
type Ticker interface{ Tick() }

// Waker has reached the time that it gave to Host.WakeAt.
type Waker interface{ Wake() }

// Storer learns that the write with this number is durable.
type Storer interface{ Stored(write uint32) }

// Reader confirms reads with Host.ConfirmRead.
type Reader interface{ Read(id uint32) }

// Campaigner starts an election now.
type Campaigner interface{ Campaign() }

// Transferrer hands its leadership over.
type Transferrer interface{ Transfer(to uint32) }

// Compacter can drop the log up to this snapshot. It must write the snapshot first, and sends it to followers that need
// it.
type Compacter interface{ Compact(snapshot Entry) }

// MemberChanger starts a change to these members. Returns false if the library refused it. The change is complete when
// the node has given them to Host.UseMembers.
type MemberChanger interface{ ChangeMembers(members Members) bool }

// Stopper releases what the garbage collector does not know. The node has crashed, or the run is over.
type Stopper interface{ Stop() }

// Host is what a node can use and request.
type Host struct {
	node     Node
	clock    clock
	isSteady bool
	random   uint64
	lock     sync.Mutex
	// The status while Library.Start has not returned: what the node has recovered or written.
	status Status
}

// Now is the node's monotonic clock in microseconds.
func (h *Host) Now() uint64 { return h.clock.now() }

// Uint64 returns a random number. With it, a Host is a source for math/rand/v2.
func (h *Host) Uint64() uint64 {
	h.lock.Lock()
	defer h.lock.Unlock()
	if h.isSteady {
		// Each number is the previous one plus the golden ratio, so that no node is always the first to time out.
		number := h.random << 32
		h.random = uint64(uint32(h.random) + 0x9e3779b9)
		return number
	}
	h.random += 0x9e3779b97f4a7c15
	z := h.random
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// MessageType has the names of the paper.
type MessageType byte

const (
	AppendEntries MessageType = iota
	AppendEntriesReply
	Heartbeat
	HeartbeatReply
	RequestVote
	RequestVoteReply
	RequestPreVote
	RequestPreVoteReply
	InstallSnapshot
	InstallSnapshotReply
	TimeoutNow
	ReadIndex
	ReadIndexReply
	Other
)

// About says what a message means. Checkers compare it with what the node has written. Fields that do not belong to the
// type of the message are ignored.
type About struct {
	Type MessageType
	Term uint64
	// Of AppendEntries.
	EntryCount    int
	LastEntryTerm uint64
	// Of replies to vote and pre-vote requests.
	Granted bool
	// Of AppendEntriesReply and InstallSnapshotReply: whether the node has the leader's log up to MatchIndex.
	Matches    bool
	MatchIndex uint64
	// Of InstallSnapshot, which does not match.
	SnapshotIndex, SnapshotTerm uint64
}

// Send sends a message to another node.
func (h *Host) Send(to uint32, about About, body []byte) {
	defer out.begin(toSend).end()
	out.u32(to)
	out.u8(byte(about.Type))
	out.u64(about.Term)
	out.u32(uint32(about.EntryCount))
	out.u64(about.LastEntryTerm)
	flags, index := byte(0), about.SnapshotIndex
	if about.Granted {
		flags |= 1
	}
	if about.Matches {
		flags, index = flags|2, about.MatchIndex
	} else if index > 0 {
		flags |= 4
	}
	out.u8(flags)
	out.u64(index)
	out.u64(about.SnapshotTerm)
	out.data(body)
}

// PutState replaces the previous state on disk. The records of all Put methods are written together by the next Write
// or WriteAndWait, and a crash keeps all of them or none. If several goroutines write, each must hold a lock of the
// adapter from its first Put method to the Write method.
func (h *Host) PutState(term uint64, vote uint32, commit uint64) {
	defer out.begin(toPutState).end()
	h.status.Term, h.status.Vote = term, vote
	out.u64(term)
	out.u32(vote)
	out.u64(commit)
}

// PutValue keeps a text under a key of the library itself, and replaces the previous one. Checkers do not look at
// values, so put a state too, together with the last value of a new term or vote.
func (h *Host) PutValue(key, value string) {
	defer out.begin(toPutValue).end()
	out.data([]byte(key))
	out.data([]byte(value))
}

// PutEntry replaces the entries at its index and later.
func (h *Host) PutEntry(entry Entry) {
	defer out.begin(toPutEntry).end()
	out.entry(entry)
}

// PutTruncate removes the entry at this index and all later ones.
func (h *Host) PutTruncate(index uint64) {
	defer out.begin(toTruncate).end()
	out.u64(index)
}

// PutSnapshot replaces the log up to its index.
func (h *Host) PutSnapshot(snapshot Entry) {
	defer out.begin(toPutSnapshot).end()
	out.entry(snapshot)
}

// Write writes the records. Storer.Stored is called with this number when they are durable, unless it is 0.
func (h *Host) Write(write uint32) {
	defer out.begin(toWrite).end()
	out.u32(write)
}

// Apply applies a committed entry. Entries come in order, and those without data can be left out.
func (h *Host) Apply(index uint64, data []byte) {
	defer out.begin(toApply).end()
	out.u64(index)
	out.data(data)
}

// UseMembers says that the node uses these members from now on. The index is that of their entry in the log. Not needed
// for members from a snapshot.
func (h *Host) UseMembers(index uint64, members Members) {
	defer out.begin(toUseMembers).end()
	out.u64(index)
	for _, nodes := range [][]uint32{members.Voters, members.OldVoters, members.Learners} {
		out.u32(uint32(len(nodes)))
		for _, node := range nodes {
			out.u32(node)
		}
	}
}

// ConfirmRead says that the read can be answered when this node has applied the index.
func (h *Host) ConfirmRead(id uint32, index uint64) {
	defer out.begin(toConfirm).end()
	out.u32(id)
	out.u64(index)
}

// WakeAt calls Waker.Wake when Now reaches this time. A later call replaces an earlier one.
func (h *Host) WakeAt(us uint64) {
	defer out.begin(toWake).end()
	out.u64(us)
}

// Note adds a line of the library's own log, which reports show beside the event.
func (h *Host) Note(line string) {
	defer out.begin(toNote).end()
	out.data([]byte(line))
}
