// etcd/raft 3.6, whose messages are values and not pointers. This adapter uses the simpler of the library's two
// interfaces: it waits for each write.
package main

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"io"
	"log"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"whitewater"
)

func init() {
	whitewater.Export(whitewater.Library{
		Name: "etcd-raft-v3-6", Start: start, Features: whitewater.Reads | whitewater.Campaign | whitewater.Transfer,
	})
	rand.Reader = timeoutSource{}
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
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
	host *whitewater.Host
	raft *raft.RawNode
	*raft.MemoryStorage
	voters       pb.ConfState
	electionTick int
}

func start(host *whitewater.Host, s whitewater.Start) whitewater.Node {
	n := &node{host: host, MemoryStorage: raft.NewMemoryStorage(), electionTick: s.ElectionTicks}
	acting = n
	for _, voter := range s.Voters {
		n.voters.Voters = append(n.voters.Voters, uint64(voter))
	}
	if s.Term > 0 {
		must(n.SetHardState(pb.HardState{Term: s.Term, Vote: uint64(s.Vote), Commit: s.Commit}))
	}
	entries := make([]pb.Entry, len(s.Entries))
	for i, entry := range s.Entries {
		entries[i] = pb.Entry{Index: entry.Index, Term: entry.Term, Data: entry.Data}
	}
	must(n.Append(entries))
	var err error
	n.raft, err = raft.NewRawNode(&raft.Config{
		ID: uint64(s.ID), ElectionTick: s.ElectionTicks, HeartbeatTick: s.HeartbeatTicks, Storage: n,
		MaxSizePerMsg: uint64(s.MaxBatchBytes), MaxInflightMsgs: s.MaxInFlight,
		PreVote: s.PreVote, CheckQuorum: s.CheckQuorum,
	})
	must(err)
	n.proceed()
	return n
}

// InitialState replaces that of the storage, because all nodes know from the start who belongs to the cluster.
func (n *node) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := n.MemoryStorage.InitialState()
	return state, n.voters, err
}

var roles = map[raft.StateType]whitewater.Role{
	raft.StateFollower: whitewater.Follower, raft.StatePreCandidate: whitewater.PreCandidate,
	raft.StateCandidate: whitewater.Candidate, raft.StateLeader: whitewater.Leader,
}

func (n *node) Status() whitewater.Status {
	s := n.raft.BasicStatus()
	return whitewater.Status{
		Term: s.Term, Vote: uint32(s.Vote), Role: roles[s.RaftState], Leader: uint32(s.Lead), Commit: s.Commit,
	}
}

func (n *node) do(act func() error) error {
	acting = n
	err := act()
	n.proceed()
	return err
}

func (n *node) Tick()     { _ = n.do(func() error { n.raft.Tick(); return nil }) }
func (n *node) Campaign() { _ = n.do(n.raft.Campaign) }
func (n *node) Transfer(to uint32) {
	_ = n.do(func() error { n.raft.TransferLeader(uint64(to)); return nil })
}

func (n *node) Receive(_ uint32, body []byte) {
	var message pb.Message
	must(message.Unmarshal(body))
	_ = n.do(func() error { return n.raft.Step(message) })
}

func (n *node) Propose(data []byte) bool {
	return n.do(func() error { return n.raft.Propose(data) }) == nil
}

// A repeated read has the same context, as in etcd's server until 2025.
func (n *node) Read(id uint32) {
	_ = n.do(func() error { n.raft.ReadIndex(binary.BigEndian.AppendUint32(nil, id)); return nil })
}

// Carries out what the library wants, in the order that its documentation demands.
func (n *node) proceed() {
	for n.raft.HasReady() {
		ready := n.raft.Ready()
		if state := ready.HardState; !raft.IsEmptyHardState(state) {
			must(n.SetHardState(state))
			n.host.PutState(state.Term, uint32(state.Vote), state.Commit)
		}
		for _, entry := range ready.Entries {
			n.host.PutEntry(whitewater.Entry{Index: entry.Index, Term: entry.Term, Data: entry.Data})
		}
		must(n.Append(ready.Entries))
		// The commit index alone need not be durable.
		if ready.MustSync {
			n.host.WriteAndWait()
		} else {
			n.host.Write(0)
		}
		for _, message := range ready.Messages {
			n.send(message)
		}
		for _, entry := range ready.CommittedEntries {
			n.host.Apply(entry.Index, entry.Data)
		}
		for _, read := range ready.ReadStates {
			n.host.ConfirmRead(binary.BigEndian.Uint32(read.RequestCtx), read.Index)
		}
		n.raft.Advance(ready)
	}
}

var types = map[pb.MessageType]whitewater.MessageType{
	pb.MsgApp: whitewater.AppendEntries, pb.MsgAppResp: whitewater.AppendEntriesReply,
	pb.MsgHeartbeat: whitewater.Heartbeat, pb.MsgHeartbeatResp: whitewater.HeartbeatReply,
	pb.MsgVote: whitewater.RequestVote, pb.MsgVoteResp: whitewater.RequestVoteReply,
	pb.MsgPreVote: whitewater.RequestPreVote, pb.MsgPreVoteResp: whitewater.RequestPreVoteReply,
	pb.MsgTimeoutNow: whitewater.TimeoutNow,
	pb.MsgReadIndex:  whitewater.ReadIndex, pb.MsgReadIndexResp: whitewater.ReadIndexReply,
}

func (n *node) send(message pb.Message) {
	kind, known := types[message.Type]
	if !known {
		panic(fmt.Sprint("unexpected message: ", message.Type))
	}
	about := whitewater.About{
		Type: kind, Term: message.Term, Granted: !message.Reject, Matches: !message.Reject, MatchIndex: message.Index,
	}
	if count := len(message.Entries); count > 0 {
		about.EntryCount, about.LastEntryTerm = count, message.Entries[count-1].Term
	}
	body, err := message.Marshal()
	must(err)
	n.host.Send(uint32(message.To), about, body)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
