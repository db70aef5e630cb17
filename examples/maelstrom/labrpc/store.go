package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/maelstrom"
	"6.5840/raftapi"
	"6.5840/tester1"
)

// The store makes a snapshot when the saved state of Raft has more bytes, as the servers of the course do.
const maxRaftState = 1000

type raftNode interface {
	Start(command any) (int, int, bool)
	Snapshot(index int, snapshot []byte)
}

type store struct {
	node      *maelstrom.Node
	raft      raftNode
	persister *tester.Persister
	values    map[string]string

	// Never held while Raft is called, because Raft may hold its own lock while it sends an entry to the store.
	lock        sync.Mutex
	lastApplied int
	waiting     map[string]*waitingRequest
}

// waitingRequest is a request whose entry has not been applied.
type waitingRequest struct {
	message maelstrom.Message
	index   int // 0: not known yet
}

// applyMsg is the type ApplyMsg of raftapi. Until 2024, it was a part of the package raft.
type applyMsg interface {
	~struct {
		CommandValid  bool
		Command       any
		CommandIndex  int
		SnapshotValid bool
		Snapshot      []byte
		SnapshotTerm  int
		SnapshotIndex int
	}
}

// startStore starts a Raft with its function Make.
func startStore[R raftNode, M applyMsg](
	node *maelstrom.Node, startRaft func([]*labrpc.ClientEnd, int, *tester.Persister, chan M) R,
) *store {
	s := &store{node: node, persister: tester.MakePersister()}
	s.values, s.waiting = map[string]string{}, map[string]*waitingRequest{}
	if snapshot := s.persister.ReadSnapshot(); len(snapshot) > 0 {
		s.restore(snapshot)
	}
	applyCh := make(chan M)
	s.raft = startRaft(labrpc.MakeEnds(node), slices.Index(node.Names, node.Name), s.persister, applyCh)
	go func() {
		for message := range applyCh {
			s.apply(raftapi.ApplyMsg(message))
			if s.persister.RaftStateSize() > maxRaftState {
				s.raft.Snapshot(s.lastApplied, s.snapshot())
			}
		}
	}()
	return s
}

// request answers a client as soon as its entry is applied. If another entry has taken its place, the request had no
// effect.
func (s *store) request(message maelstrom.Message) {
	body := message.Body
	id := fmt.Sprintf("%s/%d", message.Src, body.MsgID)
	request := &waitingRequest{message: message}
	s.lock.Lock()
	s.waiting[id] = request
	s.lock.Unlock()
	// Such as "c1/25 write 0 101" or "c2/26 cas 0 101 102". Keys and values are numbers in this workload.
	command := fmt.Sprintf("%s %s %s %s%s %s", id, body.Type, body.Key, body.Value, body.From, body.To)
	index, _, isLeader := s.raft.Start(strings.TrimSpace(command))
	s.lock.Lock()
	defer s.lock.Unlock()
	request.index = index
	if s.waiting[id] != nil && (!isLeader || index <= s.lastApplied) {
		s.answer(id, notLeader)
	}
}

func (s *store) apply(message raftapi.ApplyMsg) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if message.SnapshotValid {
		s.restore(message.Snapshot)
	}
	if !message.CommandValid {
		return
	}
	if message.CommandIndex != s.lastApplied+1 {
		log.Fatalf("Raft applies entry %d after entry %d", message.CommandIndex, s.lastApplied)
	}
	s.lastApplied = message.CommandIndex
	// Some Rafts have entries without a command.
	command, _ := message.Command.(string)
	id, operation, _ := strings.Cut(command, " ")
	result := s.execute(strings.Fields(operation))
	for waiting, request := range s.waiting {
		if waiting == id {
			s.answer(id, result)
		} else if request.index == message.CommandIndex {
			s.answer(waiting, notLeader)
		}
	}
}

// The error codes of Maelstrom.
var (
	notLeader  = maelstrom.Body{Type: "error", Code: 11, Text: "not the leader"}
	noSuchKey  = maelstrom.Body{Type: "error", Code: 20, Text: "no such key"}
	otherValue = maelstrom.Body{Type: "error", Code: 22, Text: "the key has another value"}
)

func (s *store) execute(operation []string) maelstrom.Body {
	if len(operation) < 2 {
		return maelstrom.Body{}
	}
	kind, key, values := operation[0], operation[1], operation[2:]
	value, exists := s.values[key]
	switch {
	case kind == "write":
		s.values[key] = values[0]
	case !exists:
		return noSuchKey
	case kind == "read":
		return maelstrom.Body{Type: "read_ok", Value: json.RawMessage(value)}
	case value != values[0]:
		return otherValue
	default:
		s.values[key] = values[1]
	}
	return maelstrom.Body{Type: kind + "_ok"}
}

func (s *store) answer(id string, body maelstrom.Body) {
	s.node.Reply(s.waiting[id].message, body)
	delete(s.waiting, id)
}

func (s *store) snapshot() []byte {
	var buffer bytes.Buffer
	encoder := labgob.NewEncoder(&buffer)
	if encoder.Encode(s.lastApplied) != nil || encoder.Encode(s.values) != nil {
		log.Fatal("the snapshot can't be encoded")
	}
	return buffer.Bytes()
}

func (s *store) restore(snapshot []byte) {
	decoder := labgob.NewDecoder(bytes.NewReader(snapshot))
	s.lastApplied, s.values = 0, map[string]string{}
	if decoder.Decode(&s.lastApplied) != nil || decoder.Decode(&s.values) != nil {
		log.Fatal("the snapshot can't be decoded")
	}
	// Their entries may be among those that the snapshot replaces, so nobody knows whether they had an effect.
	clear(s.waiting)
}
