package whitewater

import "sync"

// This file has the methods of the host. Those that request something add an effect to the answer.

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
		flags |= flagGranted
	}
	if about.Matches {
		flags, index = flags|flagMatches, about.MatchIndex
	} else if index > 0 {
		flags |= flagHasSnapshot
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
	defer out.begin(toPutTruncate).end()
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
	defer out.begin(toConfirmRead).end()
	out.u32(id)
	out.u64(index)
}

// WakeAt calls Waker.Wake when Now reaches this time. A later call replaces an earlier one.
func (h *Host) WakeAt(us uint64) {
	defer out.begin(toWakeAt).end()
	out.u64(us)
}

// Note adds a line of the library's own log, which reports show beside the event.
func (h *Host) Note(line string) {
	defer out.begin(toNote).end()
	out.data([]byte(line))
}
