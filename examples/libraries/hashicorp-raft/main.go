// hashicorp/raft, which Consul, Nomad and Vault use. The library has goroutines and timers of its own, so each node is
// a program on a virtual machine. This file starts a node and reports its state. It has the network in transport.go
// and the disk in stores.go.
package main

import (
	"io"
	"strconv"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"whitewater"
)

func main() {
	whitewater.Serve(whitewater.Library{
		Name: "hashicorp-raft", Start: start, NoTicks: true, CheckQuorum: whitewater.On,
		Features: whitewater.Campaign | whitewater.Transfer,
		// The default. After errors, the library waits for 10 ms and more, whatever its timeouts are.
		ShortestElectionTimeoutUs: 1_000_000,
		// A node waits for up to two of them before it stands, and the election itself is short.
		LeaderWithinTimeouts: 3,
	})
}

type node struct {
	host      *whitewater.Host
	raft      *raft.Raft
	disk      *disk
	transport *transport
}

func start(host *whitewater.Host, s whitewater.Start) whitewater.Node {
	timeout := time.Duration(s.ElectionTicks) * time.Duration(s.TickUs) * time.Microsecond
	n := &node{host: host, disk: openDisk(host, s), transport: newTransport(host, idOf(s.ID), timeout/4)}
	n.disk.bootstrap(s.Voters)
	config := raft.DefaultConfig()
	config.LocalID = idOf(s.ID)
	// The defaults, in proportion to the timeout.
	config.HeartbeatTimeout = timeout
	config.ElectionTimeout = timeout
	config.LeaderLeaseTimeout = max(timeout/2, 5*time.Millisecond)
	config.CommitTimeout = time.Duration(s.HeartbeatTicks) * time.Duration(s.TickUs) * time.Microsecond
	config.MaxAppendEntries = min(max(s.MaxBatchBytes/50, 1), 64)
	config.PreVoteDisabled = !s.PreVote
	config.Logger = hclog.New(&hclog.LoggerOptions{Level: hclog.Info, DisableTime: true, Output: notes{host}})
	var err error
	n.raft, err = raft.NewRaft(config, machine{host}, n.disk, n.disk, raft.NewDiscardSnapshotStore(), n.transport)
	must(err)
	return n
}

var roles = map[raft.RaftState]whitewater.Role{
	raft.Follower: whitewater.Follower, raft.Candidate: whitewater.Candidate, raft.Leader: whitewater.Leader,
}

func (n *node) Status() whitewater.Status {
	_, leader := n.raft.LeaderWithID()
	term, vote := n.disk.state()
	role := roles[n.raft.State()]
	// The library calls itself a candidate during the pre-vote too, and before it has written its new term.
	isCandidate := vote == numberOf(n.transport.local) || n.transport.voteTerm == term
	if role == whitewater.Candidate && (!isCandidate || n.transport.preVoteTerm > term) {
		role = whitewater.PreCandidate
	}
	return whitewater.Status{Term: term, Vote: vote, Role: role, Leader: numberOf(leader), Commit: n.raft.CommitIndex()}
}

func (n *node) Receive(from uint32, body []byte) { n.transport.receive(from, body) }

// Propose returns before the library has accepted the entry, because the library may be writing.
func (n *node) Propose(data []byte) bool {
	go n.insist(func() raft.Future { return n.raft.Apply(data, 0) })
	return true
}

func (n *node) Transfer(to uint32) {
	go n.insist(func() raft.Future { return n.raft.LeadershipTransferToServer(idOf(to), raft.ServerAddress(idOf(to))) })
}

// insist repeats a request that the library refuses because of an earlier transfer of the leadership.
func (n *node) insist(request func() raft.Future) {
	for request().Error() == raft.ErrLeadershipTransferInProgress {
		time.Sleep(n.transport.timeout / 4)
	}
}

// Campaign has the effect of a request to take over the leadership that arrives late. The library offers nothing else
// that starts an election at once.
func (n *node) Campaign() {
	if n.raft.State() != raft.Leader {
		header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}
		n.transport.requests <- raft.RPC{
			Command: &raft.TimeoutNowRequest{RPCHeader: header}, RespChan: make(chan raft.RPCResponse, 1),
		}
	}
}

// machine passes committed entries on to the key-value store of the simulator.
type machine struct{ host *whitewater.Host }

func (m machine) Apply(entry *raft.Log) any {
	m.host.Apply(entry.Index, entry.Data)
	return nil
}

func (machine) Snapshot() (raft.FSMSnapshot, error) { panic("snapshots are off") }
func (machine) Restore(io.ReadCloser) error         { panic("snapshots are off") }

// notes shows the log lines of the library in reports.
type notes struct{ host *whitewater.Host }

func (n notes) Write(line []byte) (int, error) {
	n.host.Note(string(line[:len(line)-1]))
	return len(line), nil
}

// The library knows nodes by texts. Their addresses are the same.
func idOf(node uint32) raft.ServerID { return raft.ServerID("n" + strconv.Itoa(int(node))) }

func numberOf(id raft.ServerID) uint32 {
	if id == "" {
		return 0
	}
	number, err := strconv.Atoi(string(id[1:]))
	must(err)
	return uint32(number)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
