// Package raft is a small Raft as students write it for the labs 3A to 3C, with a typical mistake. README.md finds and
// corrects it.
package raft

import (
	"bytes"
	"log"
	"math/rand"
	"slices"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	"6.5840/tester1"
)

const (
	heartbeatInterval  = 100 * time.Millisecond
	minElectionTimeout = 300 * time.Millisecond
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type LogEntry struct {
	Term    int
	Command any
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int
	applyCh   chan raftapi.ApplyMsg
	applyCond *sync.Cond

	// Persistent state. Indexes start at 1, so the first entry is only a placeholder.
	currentTerm int
	votedFor    int
	log         []LogEntry

	role             role
	electionDeadline time.Time
	commitIndex      int
	lastApplied      int
	nextIndex        []int
	matchIndex       []int
}

func Make(
	peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg,
) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh}
	rf.votedFor = -1
	rf.log = make([]LogEntry, 1)
	rf.applyCond = sync.NewCond(&rf.mu)
	rf.readPersist(persister.ReadRaftState())
	rf.resetElectionTimer()
	go rf.ticker()
	go rf.applier()
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.replicate(peer, rf.currentTerm)
		}
	}
	return len(rf.log) - 1, rf.currentTerm, true
}

// Snapshot is lab 3D.
func (rf *Raft) Snapshot(index int, snapshot []byte) {}

func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }

func (rf *Raft) persist() {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	if e.Encode(rf.currentTerm) != nil || e.Encode(rf.votedFor) != nil || e.Encode(rf.log) != nil {
		log.Fatal("the state can't be encoded")
	}
	rf.persister.Save(w.Bytes(), nil)
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	if d.Decode(&rf.currentTerm) != nil || d.Decode(&rf.votedFor) != nil || d.Decode(&rf.log) != nil {
		log.Fatal("the saved state can't be decoded")
	}
}

// applier sends committed entries to the service.
func (rf *Raft) applier() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for {
		for rf.lastApplied >= rf.commitIndex {
			rf.applyCond.Wait()
		}
		rf.lastApplied++
		command := rf.log[rf.lastApplied].Command
		message := raftapi.ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied}
		rf.mu.Unlock()
		rf.applyCh <- message
		rf.mu.Lock()
	}
}

// ---- Elections ----

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
		if rf.role == leader {
			rf.resetElectionTimer()
		} else if !time.Now().Before(rf.electionDeadline) {
			rf.startElection()
		}
		pause := time.Until(rf.electionDeadline)
		rf.mu.Unlock()
		time.Sleep(pause)
	}
}

func (rf *Raft) resetElectionTimer() {
	timeout := minElectionTimeout + time.Duration(rand.Int63n(int64(minElectionTimeout)))
	rf.electionDeadline = time.Now().Add(timeout)
}

func (rf *Raft) becomeFollower(term int) {
	rf.role = follower
	if term > rf.currentTerm {
		rf.currentTerm = term
		rf.votedFor = -1
		rf.persist()
	}
}

func (rf *Raft) startElection() {
	rf.role = candidate
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.persist()
	rf.resetElectionTimer()
	last := len(rf.log) - 1
	args := RequestVoteArgs{rf.currentTerm, rf.me, last, rf.log[last].Term}
	votes := 1
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.requestVote(peer, args, &votes)
		}
	}
}

func (rf *Raft) requestVote(peer int, args RequestVoteArgs, votes *int) {
	reply := RequestVoteReply{}
	if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Term > rf.currentTerm {
		rf.becomeFollower(reply.Term)
	}
	if rf.role != candidate || rf.currentTerm != args.Term || !reply.VoteGranted {
		return
	}
	*votes++
	if *votes > len(rf.peers)/2 {
		rf.becomeLeader()
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if args.Term > rf.currentTerm {
		rf.becomeFollower(args.Term)
	}
	reply.Term = rf.currentTerm
	last := len(rf.log) - 1
	isUpToDate := args.LastLogTerm >= rf.log[last].Term
	hasOtherVote := rf.votedFor != -1 && rf.votedFor != args.CandidateId
	if args.Term < rf.currentTerm || !isUpToDate || hasOtherVote {
		return
	}
	rf.votedFor = args.CandidateId
	rf.persist()
	rf.resetElectionTimer()
	reply.VoteGranted = true
}

// ---- Replication ----

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []LogEntry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term    int
	Success bool
}

func (rf *Raft) becomeLeader() {
	rf.role = leader
	rf.nextIndex = make([]int, len(rf.peers))
	rf.matchIndex = make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = len(rf.log)
		if peer != rf.me {
			go rf.sendHeartbeats(peer, rf.currentTerm)
		}
	}
}

func (rf *Raft) sendHeartbeats(peer int, term int) {
	for {
		rf.mu.Lock()
		if rf.role != leader || rf.currentTerm != term {
			rf.mu.Unlock()
			return
		}
		args := rf.appendEntriesArgs(peer)
		rf.mu.Unlock()
		go rf.sendAppendEntries(peer, args)
		time.Sleep(heartbeatInterval)
	}
}

// replicate sends the entries that a peer lacks.
func (rf *Raft) replicate(peer int, term int) {
	rf.mu.Lock()
	if rf.role != leader || rf.currentTerm != term {
		rf.mu.Unlock()
		return
	}
	args := rf.appendEntriesArgs(peer)
	args.Entries = slices.Clone(rf.log[rf.nextIndex[peer]:])
	rf.mu.Unlock()
	rf.sendAppendEntries(peer, args)
}

// appendEntriesArgs returns the arguments of a heartbeat, which has no entries.
func (rf *Raft) appendEntriesArgs(peer int) AppendEntriesArgs {
	prev := rf.nextIndex[peer] - 1
	return AppendEntriesArgs{
		Term: rf.currentTerm, LeaderId: rf.me, LeaderCommit: rf.commitIndex,
		PrevLogIndex: prev, PrevLogTerm: rf.log[prev].Term,
	}
}

func (rf *Raft) sendAppendEntries(peer int, args AppendEntriesArgs) {
	reply := AppendEntriesReply{}
	if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Term > rf.currentTerm {
		rf.becomeFollower(reply.Term)
	}
	if rf.role != leader || rf.currentTerm != args.Term {
		return
	}
	if reply.Success {
		rf.matchIndex[peer] = max(rf.matchIndex[peer], args.PrevLogIndex+len(args.Entries))
		rf.nextIndex[peer] = rf.matchIndex[peer] + 1
		rf.advanceCommitIndex()
	} else {
		rf.nextIndex[peer] = max(1, min(rf.nextIndex[peer], args.PrevLogIndex))
	}
	if rf.nextIndex[peer] < len(rf.log) {
		go rf.replicate(peer, args.Term)
	}
}

// advanceCommitIndex commits the entries of this term that a majority has, with all entries before them.
func (rf *Raft) advanceCommitIndex() {
	rf.matchIndex[rf.me] = len(rf.log) - 1
	matched := slices.Clone(rf.matchIndex)
	slices.Sort(matched)
	index := matched[(len(matched)-1)/2]
	if index > rf.commitIndex && rf.log[index].Term == rf.currentTerm {
		rf.commitIndex = index
		rf.applyCond.Signal()
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.becomeFollower(args.Term)
	rf.resetElectionTimer()
	reply.Term = rf.currentTerm
	if args.PrevLogIndex >= len(rf.log) || rf.log[args.PrevLogIndex].Term != args.PrevLogTerm {
		return
	}
	for i, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + i
		if index >= len(rf.log) || rf.log[index].Term != entry.Term {
			rf.log = append(rf.log[:index], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	reply.Success = true
	if args.LeaderCommit > rf.commitIndex {
		rf.commitIndex = min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries))
		rf.applyCond.Signal()
	}
}
