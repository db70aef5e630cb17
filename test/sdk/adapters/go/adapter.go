// The adapter of the conformance test in Go. It is no Raft: it answers each event as transcript.txt shows.
package main

import (
	"fmt"
	"sort"

	ww "whitewater"
)

var library = ww.Library{
	Name:  "conformance",
	Start: start,
	Features: ww.Reads | ww.Leases | ww.Campaign | ww.Transfer | ww.Snapshots | ww.LateCallbacks | ww.Membership |
		ww.JointChanges | ww.ResumedLeaders,
	PreVote:                   ww.On,
	CheckQuorum:               ww.Off,
	ShortestElectionTimeoutUs: 5_000_000_000,
	LeaderWithinTimeouts:      3,
}

type node struct {
	host   *ww.Host
	id     uint32
	status ww.Status
}

var stopped = 0

func start(host *ww.Host, s ww.Start) ww.Node {
	host.Note(fmt.Sprintf("id %d, leads %t", s.ID, s.Leads))
	host.Note(fmt.Sprintf("settings %d %d %d %t %t %t %d %d", s.TickUs, s.ElectionTicks, s.HeartbeatTicks,
		s.PreVote, s.CheckQuorum, s.LeaseReads, s.MaxInFlight, s.MaxBatchBytes))
	host.Note(fmt.Sprintf("random %d %d", host.Uint64()>>54, host.Uint64()>>54))
	if stopped > 0 {
		host.Note(fmt.Sprintf("stopped %d", stopped))
	}
	host.UseMembers(0, s.Members)
	writeBack(host, s)
	return &node{host, s.ID, ww.Status{Term: s.Term, Vote: s.Vote, Commit: s.Commit}}
}

func writeBack(host *ww.Host, s ww.Start) {
	host.PutState(s.Term, s.Vote, s.Commit)
	if s.Snapshot.Index > 0 {
		host.PutSnapshot(s.Snapshot)
	}
	for _, entry := range s.Entries {
		host.PutEntry(entry)
	}
	var keys []string
	for key := range s.Values {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	for _, key := range keys {
		host.PutValue(key, s.Values[key])
	}
	host.Write(0)
}

func (n *node) Stop() { stopped++ }

func (n *node) Status() ww.Status { return n.status }

func (n *node) Tick() {
	n.status.Role = ww.PreCandidate
	n.host.WakeAt((n.host.Now()/1000 + 1) * 1000)
}

func (n *node) Wake() { n.host.Note("awake") }

func (n *node) Receive(from uint32, body []byte) {
	n.host.Send(from, ww.About{Type: ww.Other, Term: n.status.Term}, body)
}

func (n *node) Propose(data []byte) bool {
	switch string(data) {
	case "fail":
		panic("on request")
	case "refuse":
		return false
	}
	n.status.Role, n.status.Leader = ww.Leader, n.id
	n.host.PutState(n.status.Term, n.id, n.status.Commit)
	n.host.PutEntry(ww.Entry{Index: n.status.Commit + 1, Term: n.status.Term, Data: data})
	n.host.Write(77)
	return true
}

func (n *node) Stored(write uint32) {
	n.host.Note(fmt.Sprintf("stored %d", write))
	n.host.Apply(n.status.Commit+1, []byte("put"))
	n.host.Apply(n.status.Commit+2, nil)
	n.status.Commit += 2
}

func (n *node) Read(id uint32) { n.host.ConfirmRead(id, n.status.Commit) }

func (n *node) Campaign() {
	n.status = ww.Status{Term: n.status.Term + 1, Vote: n.id, Role: ww.Candidate, Commit: n.status.Commit}
	n.host.Send(1, ww.About{Type: ww.AppendEntries, Term: 1, EntryCount: 2, LastEntryTerm: 3}, nil)
	n.host.Send(1, ww.About{Type: ww.RequestVoteReply, Term: 4, Granted: true}, nil)
	n.host.Send(1, ww.About{Type: ww.AppendEntriesReply, Term: 5, Matches: true, MatchIndex: 6}, nil)
	n.host.Send(1, ww.About{Type: ww.InstallSnapshot, Term: 7, SnapshotIndex: 8, SnapshotTerm: 9}, nil)
	n.host.PutState(n.status.Term, n.id, n.status.Commit)
	n.host.WriteAndWait()
}

func (n *node) Transfer(to uint32) {
	n.status.Role, n.status.Leader = ww.Follower, to
	n.host.PutTruncate(n.status.Commit + 1)
	n.host.Write(0)
}

func (n *node) Compact(snapshot ww.Entry) {
	n.host.PutSnapshot(snapshot)
	n.host.Write(0)
}

func (n *node) ChangeMembers(members ww.Members) bool {
	if len(members.Voters) == 0 {
		return false
	}
	n.host.UseMembers(n.status.Commit, members)
	return true
}
