package whitewater

import (
	"encoding/binary"
	"fmt"
	"sync"
)

// This file reads events and writes answers. docs/reference/binary-interface.md describes the format.

type writer struct{ bytes []byte }

func (w *writer) u8(value byte)     { w.bytes = append(w.bytes, value) }
func (w *writer) u32(value uint32)  { w.bytes = binary.LittleEndian.AppendUint32(w.bytes, value) }
func (w *writer) u64(value uint64)  { w.bytes = binary.LittleEndian.AppendUint64(w.bytes, value) }
func (w *writer) data(bytes []byte) { w.u32(uint32(len(bytes))); w.bytes = append(w.bytes, bytes...) }

func (w *writer) entry(entry Entry) {
	w.u64(entry.Index)
	w.u64(entry.Term)
	if entry.IsOwn {
		w.u8(1)
	} else {
		w.u8(0)
	}
	w.data(entry.Data)
}

func (w *writer) status(status Status) {
	w.u64(status.Term)
	w.u32(status.Vote)
	w.u8(byte(status.Role))
	w.u32(status.Leader)
	w.u64(status.Commit)
}

// requests is what the library has requested since the last answer.
type requests struct {
	writer
	lock sync.Mutex
	// Counts the events, so that a late refusal is not taken for that of another proposal.
	event int
}

// begin starts a request. No other one can begin before its end.
func (r *requests) begin(request byte) *requests {
	r.lock.Lock()
	r.u8(request)
	return r
}

func (r *requests) end() { r.lock.Unlock() }

func (r *requests) refuse(event int) {
	if r.event == event {
		r.begin(toRefuse).end()
	}
}

func (r *requests) fail(reason any) {
	defer r.begin(toFail).end()
	r.data([]byte(fmt.Sprint("panic: ", reason)))
}

type reader struct{ bytes []byte }

func (r *reader) u8() byte {
	value := r.bytes[0]
	r.bytes = r.bytes[1:]
	return value
}

func (r *reader) u32() uint32 {
	value := binary.LittleEndian.Uint32(r.bytes)
	r.bytes = r.bytes[4:]
	return value
}

func (r *reader) u64() uint64 {
	value := binary.LittleEndian.Uint64(r.bytes)
	r.bytes = r.bytes[8:]
	return value
}

func (r *reader) data() []byte {
	length := r.u32()
	value := r.bytes[:length:length]
	r.bytes = r.bytes[length:]
	return value
}

// The node may keep the data, so it is copied.
func (r *reader) entry() Entry {
	entry := Entry{Index: r.u64(), Term: r.u64(), IsOwn: r.u8() != 0}
	if data := r.data(); len(data) > 0 {
		entry.Data = append([]byte(nil), data...)
	}
	return entry
}

func (r *reader) nodes() []uint32 {
	nodes := make([]uint32, r.u32())
	for i := range nodes {
		nodes[i] = r.u32()
	}
	return nodes
}

func (r *reader) members() Members {
	return Members{Voters: r.nodes(), OldVoters: r.nodes(), Learners: r.nodes()}
}

var (
	library Library
	out     requests
)

func describeLibrary() {
	out.u32(version)
	out.data([]byte(library.Name))
	out.u32(uint32(library.Features))
	out.u8(byte(library.PreVote))
	out.u8(byte(library.CheckQuorum))
	if library.NoTicks {
		out.u8(0)
	} else {
		out.u8(1)
	}
	out.u64(library.ShortestElectionTimeoutUs)
	out.u32(library.LeaderWithinTimeouts)
}

func readStart(host *Host, in *reader) Start {
	var s Start
	s.ID = in.u32()
	host.isSteady = in.u8() != 0
	host.random = uint64(in.u32())
	s.TickUs = in.u64()
	s.ElectionTicks, s.HeartbeatTicks = int(in.u32()), int(in.u32())
	s.PreVote, s.CheckQuorum, s.LeaseReads = in.u8() != 0, in.u8() != 0, in.u8() != 0
	s.MaxInFlight, s.MaxBatchBytes = int(in.u32()), int(in.u32())
	s.Members = in.members()
	s.Term, s.Vote, s.Commit = in.u64(), in.u32(), in.u64()
	s.Snapshot = in.entry()
	for count := in.u32(); count > 0; count-- {
		s.Entries = append(s.Entries, in.entry())
	}
	s.Leads = in.u8() != 0
	s.Values = map[string]string{}
	for count := in.u32(); count > 0; count-- {
		key := string(in.data())
		s.Values[key] = string(in.data())
	}
	return s
}
