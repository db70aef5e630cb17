// etcd/raft, which etcd and Kubernetes use. The adapter follows its documentation for asynchronous storage writes: the
// library attaches messages to each write, and they leave when it is durable.
package main

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"whitewater"
)

func init() {
	whitewater.Export(whitewater.Library{
		Name:  "etcd-raft",
		Start: start,
		Features: whitewater.Reads | whitewater.Leases | whitewater.Campaign | whitewater.Transfer |
			whitewater.Snapshots | whitewater.Membership | whitewater.JointChanges,
	})
	rand.Reader = timeoutSource{}
}

func main() {}

// The library draws election timeouts from crypto/rand.Reader, which is a variable. They must come from the host
// instead.
type timeoutSource struct{}

var acting *node

// Read returns numbers below the election timeout, because the library would draw again if it got a higher one.
func (timeoutSource) Read(bytes []byte) (int, error) {
	for i := range bytes {
		bytes[i] = byte(acting.host.Uint64() >> 32 * uint64(acting.electionTick) >> 32)
	}
	return len(bytes), nil
}

type node struct {
	host    *whitewater.Host
	raft    *raft.RawNode
	storage *raft.MemoryStorage
	// As of the last applied entry.
	members   *pb.ConfState
	lastWrite uint32
	// What the library wants to receive when a write is durable.
	unwritten map[uint32][]*pb.Message
	// For how many ticks a snapshot has been on its way to each node.
	snapshots    map[uint64]int
	electionTick int
}

func start(host *whitewater.Host, s whitewater.Start) whitewater.Node {
	n := &node{
		host: host, storage: raft.NewMemoryStorage(), members: stateOf(s.Members),
		unwritten: map[uint32][]*pb.Message{}, snapshots: map[uint64]int{}, electionTick: s.ElectionTicks,
	}
	acting = n
	n.recover(s)
	reads := raft.ReadOnlySafe
	if s.LeaseReads {
		reads = raft.ReadOnlyLeaseBased
	}
	var err error
	n.raft, err = raft.NewRawNode(&raft.Config{
		ID: uint64(s.ID), ElectionTick: s.ElectionTicks, HeartbeatTick: s.HeartbeatTicks, Storage: n,
		Applied:            s.Snapshot.Index,
		AsyncStorageWrites: true, MaxSizePerMsg: uint64(s.MaxBatchBytes), MaxInflightMsgs: s.MaxInFlight,
		// Otherwise, a removed leader leads until somebody shuts it down.
		StepDownOnRemoval: true,
		PreVote:           s.PreVote, CheckQuorum: s.CheckQuorum, ReadOnlyOption: reads, Logger: logger{host},
	})
	must(err)
	n.proceed()
	return n
}

func (n *node) recover(s whitewater.Start) {
	if s.Snapshot.Index > 0 {
		must(n.storage.ApplySnapshot(n.snapshotOf(s.Snapshot)))
	}
	if s.Term > 0 {
		state := &pb.HardState{Term: &s.Term, Vote: proto.Uint64(uint64(s.Vote)), Commit: &s.Commit}
		must(n.storage.SetHardState(state))
	}
	entries := make([]*pb.Entry, len(s.Entries))
	for i := range s.Entries {
		entry := &s.Entries[i]
		kind := pb.EntryNormal
		if entry.IsOwn {
			kind = pb.EntryConfChangeV2
		}
		entries[i] = &pb.Entry{Type: &kind, Index: &entry.Index, Term: &entry.Term, Data: entry.Data}
	}
	must(n.storage.Append(entries))
}

// InitialState replaces that of the storage, because all nodes know from the start who belongs to the cluster.
func (n *node) InitialState() (*pb.HardState, *pb.ConfState, error) {
	state, _, err := n.storage.InitialState()
	return state, n.members, err
}

func (n *node) Entries(low, high, size uint64) ([]*pb.Entry, error) {
	return n.storage.Entries(low, high, size)
}
func (n *node) Term(index uint64) (uint64, error) { return n.storage.Term(index) }
func (n *node) LastIndex() (uint64, error)        { return n.storage.LastIndex() }
func (n *node) FirstIndex() (uint64, error)       { return n.storage.FirstIndex() }
func (n *node) Snapshot() (*pb.Snapshot, error)   { return n.storage.Snapshot() }

var roles = map[raft.StateType]whitewater.Role{
	raft.StateFollower: whitewater.Follower, raft.StatePreCandidate: whitewater.PreCandidate,
	raft.StateCandidate: whitewater.Candidate, raft.StateLeader: whitewater.Leader,
}

func (n *node) Status() whitewater.Status {
	s := n.raft.BasicStatus()
	return whitewater.Status{
		Term: s.GetTerm(), Vote: uint32(s.GetVote()), Role: roles[s.RaftState],
		Leader: uint32(s.Lead), Commit: s.GetCommit(),
	}
}

func (n *node) do(act func()) {
	acting = n
	act()
	n.proceed()
}

func (n *node) Tick() {
	n.do(func() {
		n.raft.Tick()
		n.giveUpSnapshots()
	})
}

// The library waits for a report on each snapshot that it has sent. The adapter can't know whether one has arrived,
// so it reports a failure after an election timeout.
func (n *node) giveUpSnapshots() {
	for _, to := range slices.Sorted(maps.Keys(n.snapshots)) {
		if n.snapshots[to]++; n.snapshots[to] > n.electionTick {
			delete(n.snapshots, to)
			n.raft.ReportSnapshot(to, raft.SnapshotFailure)
		}
	}
}

func (n *node) Campaign()          { n.do(func() { _ = n.raft.Campaign() }) }
func (n *node) Transfer(to uint32) { n.do(func() { n.raft.TransferLeader(uint64(to)) }) }

func (n *node) Receive(_ uint32, body []byte) {
	message := new(pb.Message)
	must(proto.Unmarshal(body, message))
	n.do(func() { _ = n.raft.Step(message) })
}

func (n *node) Propose(data []byte) bool {
	var err error
	n.do(func() { err = n.raft.Propose(data) })
	return err == nil
}

func (n *node) Read(id uint32) {
	n.do(func() { n.raft.ReadIndex(binary.BigEndian.AppendUint32(nil, id)) })
}

func (n *node) Stored(write uint32) {
	answers := n.unwritten[write]
	delete(n.unwritten, write)
	n.do(func() { n.deliver(answers) })
}

func (n *node) Compact(snapshot whitewater.Entry) {
	if _, err := n.storage.CreateSnapshot(snapshot.Index, n.members, snapshot.Data); err != nil {
		return // The library has installed a later one.
	}
	n.host.PutSnapshot(snapshot)
	n.host.Write(0)
	must(n.storage.Compact(snapshot.Index))
}

// Carries out what the library wants, until it wants nothing more.
func (n *node) proceed() {
	for n.raft.HasReady() {
		ready := n.raft.Ready()
		for _, read := range ready.ReadStates {
			n.host.ConfirmRead(binary.BigEndian.Uint32(read.RequestCtx), read.Index)
		}
		for _, message := range ready.Messages {
			switch message.GetTo() {
			case raft.LocalAppendThread:
				n.append(message)
			case raft.LocalApplyThread:
				for _, entry := range message.GetEntries() {
					if isChange(entry) {
						n.applyChange(entry)
					}
					n.host.Apply(entry.GetIndex(), entry.GetData())
				}
				n.deliver(message.GetResponses())
			default:
				n.send(message)
			}
		}
	}
}

// Writes what a message to the append thread contains.
func (n *node) append(message *pb.Message) {
	if snapshot := message.GetSnapshot(); !raft.IsEmptySnap(snapshot) {
		must(n.storage.ApplySnapshot(snapshot))
		n.members = snapshot.GetMetadata().GetConfState()
		n.host.PutSnapshot(whitewater.Entry{
			Index: snapshot.GetMetadata().GetIndex(), Term: snapshot.GetMetadata().GetTerm(), Data: snapshot.GetData(),
		})
	}
	state := &pb.HardState{Term: message.Term, Vote: message.Vote, Commit: message.Commit}
	if !raft.IsEmptyHardState(state) {
		must(n.storage.SetHardState(state))
		n.host.PutState(state.GetTerm(), uint32(state.GetVote()), state.GetCommit())
	}
	for _, entry := range message.GetEntries() {
		n.host.PutEntry(whitewater.Entry{
			Index: entry.GetIndex(), Term: entry.GetTerm(), Data: entry.GetData(), IsOwn: isChange(entry),
		})
	}
	must(n.storage.Append(message.GetEntries()))
	n.lastWrite++
	n.unwritten[n.lastWrite] = message.GetResponses()
	n.host.Write(n.lastWrite)
}

// Delivers the answers of a write or an application: some are for this node, and some for others.
func (n *node) deliver(answers []*pb.Message) {
	for _, answer := range answers {
		if answer.GetTo() == n.raft.BasicStatus().ID {
			// A node that is not a member ignores its own answers.
			if err := n.raft.Step(answer); err != raft.ErrStepPeerNotFound {
				must(err)
			}
		} else {
			n.send(answer)
		}
	}
}

var types = map[pb.MessageType]whitewater.MessageType{
	pb.MsgApp: whitewater.AppendEntries, pb.MsgAppResp: whitewater.AppendEntriesReply,
	pb.MsgHeartbeat: whitewater.Heartbeat, pb.MsgHeartbeatResp: whitewater.HeartbeatReply,
	pb.MsgVote: whitewater.RequestVote, pb.MsgVoteResp: whitewater.RequestVoteReply,
	pb.MsgPreVote: whitewater.RequestPreVote, pb.MsgPreVoteResp: whitewater.RequestPreVoteReply,
	pb.MsgSnap: whitewater.InstallSnapshot, pb.MsgTimeoutNow: whitewater.TimeoutNow,
	pb.MsgReadIndex: whitewater.ReadIndex, pb.MsgReadIndexResp: whitewater.ReadIndexReply,
}

func (n *node) send(message *pb.Message) {
	kind, known := types[message.GetType()]
	if !known {
		kind = whitewater.Other
	}
	about := whitewater.About{
		Type: kind, Term: message.GetTerm(),
		Granted: !message.GetReject(), Matches: !message.GetReject(), MatchIndex: message.GetIndex(),
	}
	if entries := message.GetEntries(); len(entries) > 0 {
		about.EntryCount, about.LastEntryTerm = len(entries), entries[len(entries)-1].GetTerm()
	}
	if kind == whitewater.InstallSnapshot {
		metadata := message.GetSnapshot().GetMetadata()
		about.SnapshotIndex, about.SnapshotTerm, about.Matches = metadata.GetIndex(), metadata.GetTerm(), false
		n.snapshots[message.GetTo()] = 0
	}
	body, err := proto.Marshal(message)
	must(err)
	n.host.Send(uint32(message.GetTo()), about, body)
}

func (n *node) snapshotOf(s whitewater.Entry) *pb.Snapshot {
	metadata := &pb.SnapshotMetadata{Index: &s.Index, Term: &s.Term, ConfState: n.members}
	return &pb.Snapshot{Data: s.Data, Metadata: metadata}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// The library's log lines appear in reports.
type logger struct{ host *whitewater.Host }

func (l logger) note(v ...any)                 { l.host.Note(fmt.Sprint(v...)) }
func (l logger) notef(format string, v ...any) { l.host.Note(fmt.Sprintf(format, v...)) }
func (l logger) Debug(...any)                  {}
func (l logger) Debugf(string, ...any)         {}
func (l logger) Info(v ...any)                 { l.note(v...) }
func (l logger) Infof(f string, v ...any)      { l.notef(f, v...) }
func (l logger) Warning(v ...any)              { l.note(v...) }
func (l logger) Warningf(f string, v ...any)   { l.notef(f, v...) }
func (l logger) Error(v ...any)                { l.note(v...) }
func (l logger) Errorf(f string, v ...any)     { l.notef(f, v...) }
func (l logger) Fatal(v ...any)                { panic(fmt.Sprint(v...)) }
func (l logger) Fatalf(f string, v ...any)     { panic(fmt.Sprintf(f, v...)) }
func (l logger) Panic(v ...any)                { panic(fmt.Sprint(v...)) }
func (l logger) Panicf(f string, v ...any)     { panic(fmt.Sprintf(f, v...)) }
