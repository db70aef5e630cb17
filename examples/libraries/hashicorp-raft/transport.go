package main

import (
	"bytes"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"whitewater"
)

// transport sends each RPC as a message, and its answer as another one. The sender waits for a limited time. A request
// can arrive after its sender has crashed, and then nobody waits for the answer.
type transport struct {
	host     *whitewater.Host
	local    raft.ServerID
	timeout  time.Duration
	requests chan raft.RPC
	// Handles heartbeats while the main goroutine waits for the disk. Nil: they wait too.
	heartbeat func(raft.RPC)
	// The terms for which the node asked for pre-votes and for votes last.
	preVoteTerm, voteTerm uint64

	lock sync.Mutex
	// The calls that have no answer yet. Their numbers differ from those before a crash.
	waiting map[uint64]chan answer
	last    uint64
}

type rpcType byte

const (
	appendEntries rpcType = iota
	requestVote
	requestPreVote
	timeoutNow
	isAnswer rpcType = 128
)

// header precedes the request or the answer in a message.
type header struct {
	Type   rpcType
	Number uint64
	// Of an answer: why the request failed.
	Error string
}

type answer struct {
	header
	decoder *codec.Decoder
}

// It caches what it knows of types.
var msgpack = &codec.MsgpackHandle{}

var errTimeout = errors.New("i/o timeout")

func newTransport(host *whitewater.Host, local raft.ServerID, timeout time.Duration) *transport {
	return &transport{
		host: host, local: local, timeout: timeout, requests: make(chan raft.RPC),
		waiting: map[uint64]chan answer{}, last: host.Now() << 16,
	}
}

func (t *transport) Consumer() <-chan raft.RPC { return t.requests }
func (t *transport) LocalAddr() raft.ServerAddress {
	return raft.ServerAddress(t.local)
}
func (t *transport) EncodePeer(id raft.ServerID, _ raft.ServerAddress) []byte { return []byte(id) }
func (t *transport) DecodePeer(peer []byte) raft.ServerAddress                { return raft.ServerAddress(peer) }

// Whether heartbeats are handled at once, as by the library's NetworkTransport. build.sh sets it to "yes" for the
// variant `heartbeats`. Like the library's InmemTransport, this one ignores the handler otherwise.
var fastHeartbeats string

func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if fastHeartbeats != "" {
		t.heartbeat = handle
	}
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) InstallSnapshot(
	raft.ServerID, raft.ServerAddress, *raft.InstallSnapshotRequest, *raft.InstallSnapshotResponse, io.Reader,
) error {
	panic("snapshots are off")
}

func (t *transport) AppendEntries(
	id raft.ServerID, _ raft.ServerAddress, request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse,
) error {
	about := whitewater.About{Type: whitewater.AppendEntries, Term: request.Term, EntryCount: len(request.Entries)}
	if isHeartbeat(request) {
		about.Type = whitewater.Heartbeat
	} else if about.EntryCount > 0 {
		about.LastEntryTerm = request.Entries[about.EntryCount-1].Term
	}
	return t.call(id, appendEntries, about, request, response)
}

func (t *transport) RequestVote(
	id raft.ServerID, _ raft.ServerAddress, request *raft.RequestVoteRequest, response *raft.RequestVoteResponse,
) error {
	t.voteTerm = request.Term
	about := whitewater.About{Type: whitewater.RequestVote, Term: request.Term}
	return t.call(id, requestVote, about, request, response)
}

func (t *transport) RequestPreVote(
	id raft.ServerID, _ raft.ServerAddress, request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse,
) error {
	t.preVoteTerm = request.Term
	about := whitewater.About{Type: whitewater.RequestPreVote, Term: request.Term}
	return t.call(id, requestPreVote, about, request, response)
}

func (t *transport) TimeoutNow(
	id raft.ServerID, _ raft.ServerAddress, request *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse,
) error {
	return t.call(id, timeoutNow, whitewater.About{Type: whitewater.TimeoutNow}, request, response)
}

// Only heartbeats have no commit index. The library distinguishes them in the same way.
func isHeartbeat(request *raft.AppendEntriesRequest) bool {
	return request.PrevLogEntry == 0 && request.PrevLogTerm == 0 &&
		len(request.Entries) == 0 && request.LeaderCommitIndex == 0
}

func (t *transport) call(to raft.ServerID, kind rpcType, about whitewater.About, request, response any) error {
	t.lock.Lock()
	t.last++
	number, answers := t.last, make(chan answer, 1)
	t.waiting[number] = answers
	t.lock.Unlock()
	t.host.Send(numberOf(to), about, encode(header{Type: kind, Number: number}, request))
	defer func() {
		t.lock.Lock()
		delete(t.waiting, number)
		t.lock.Unlock()
	}()
	select {
	case answer := <-answers:
		if answer.Error != "" {
			return errors.New(answer.Error)
		}
		return answer.decoder.Decode(response)
	case <-time.After(t.timeout):
		return errTimeout
	}
}

func (t *transport) receive(from uint32, body []byte) {
	decoder := codec.NewDecoderBytes(body, msgpack)
	var head header
	must(decoder.Decode(&head))
	if head.Type >= isAnswer {
		t.lock.Lock()
		answers := t.waiting[head.Number]
		// The network can deliver a message twice.
		delete(t.waiting, head.Number)
		t.lock.Unlock()
		if answers != nil {
			answers <- answer{head, decoder}
		}
		return
	}
	var request any
	switch head.Type {
	case appendEntries:
		request = new(raft.AppendEntriesRequest)
	case requestVote:
		request = new(raft.RequestVoteRequest)
	case requestPreVote:
		request = new(raft.RequestPreVoteRequest)
	case timeoutNow:
		request = new(raft.TimeoutNowRequest)
	}
	must(decoder.Decode(request))
	responses := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: request, RespChan: responses}
	if entries, ok := request.(*raft.AppendEntriesRequest); ok && isHeartbeat(entries) && t.heartbeat != nil {
		t.heartbeat(rpc)
	} else {
		t.requests <- rpc
	}
	t.answer(from, head, request, <-responses)
}

func (t *transport) answer(to uint32, head header, request any, result raft.RPCResponse) {
	head.Type |= isAnswer
	var about whitewater.About
	switch response := result.Response.(type) {
	case *raft.AppendEntriesResponse:
		sent := request.(*raft.AppendEntriesRequest)
		about = whitewater.About{
			Type: whitewater.AppendEntriesReply, Term: response.Term, Matches: response.Success,
			MatchIndex: sent.PrevLogEntry + uint64(len(sent.Entries)),
		}
		if isHeartbeat(sent) {
			about = whitewater.About{Type: whitewater.HeartbeatReply, Term: response.Term}
		}
	case *raft.RequestVoteResponse:
		about = whitewater.About{Type: whitewater.RequestVoteReply, Term: response.Term, Granted: response.Granted}
	case *raft.RequestPreVoteResponse:
		about = whitewater.About{Type: whitewater.RequestPreVoteReply, Term: response.Term, Granted: response.Granted}
	default:
		about.Type = whitewater.Other
	}
	if result.Error != nil {
		head.Error = result.Error.Error()
	}
	t.host.Send(to, about, encode(head, result.Response))
}

func encode(values ...any) []byte {
	var buffer bytes.Buffer
	encoder := codec.NewEncoder(&buffer, msgpack)
	for _, value := range values {
		must(encoder.Encode(value))
	}
	return buffer.Bytes()
}
