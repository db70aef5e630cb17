package main

import (
	"encoding/base64"
	"errors"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
	"whitewater"
)

// disk is the LogStore and the StableStore of a node. Every write returns when it is durable, as with BoltDB, so the
// node can crash between any two of them.
type disk struct {
	host *whitewater.Host
	// Held during a write.
	writer sync.Mutex
	// Protects the fields below.
	reader sync.RWMutex
	// What is durable. The first entry has the index 1.
	values map[string]string
	log    []raft.Log
	// What checkers see of the node: its last state, even if that is not durable yet.
	term uint64
	vote uint32
	// With the variant `atomic`: a term that is written together with the candidate.
	held string
}

// The keys of the library that determine the term and the vote of a node.
const (
	currentTerm = "CurrentTerm"
	voteTerm    = "LastVoteTerm"
	candidate   = "LastVoteCand"
)

// Whether the term and the candidate of a vote are written together. build.sh sets it to "yes" for the variant
// `atomic`.
var atomicVotes string

func openDisk(host *whitewater.Host, s whitewater.Start) *disk {
	d := &disk{host: host, values: s.Values, term: s.Term, vote: s.Vote}
	for _, entry := range s.Entries {
		log := raft.Log{Index: entry.Index, Term: entry.Term, Data: entry.Data}
		if entry.IsOwn {
			data, err := base64.StdEncoding.DecodeString(string(entry.Data))
			must(err)
			log.Type, log.Data = raft.LogConfiguration, data
		} else if len(entry.Data) == 0 {
			log.Type = raft.LogNoop
		}
		d.log = append(d.log, log)
	}
	return d
}

// bootstrap prepares the disk of a new node like raft.BootstrapCluster, but in a single write. Otherwise, an operator
// would have to repair nodes that crash in the middle of it.
func (d *disk) bootstrap(voters []uint32) {
	if len(d.values) > 0 {
		return
	}
	var members raft.Configuration
	for _, voter := range voters {
		server := raft.Server{ID: idOf(voter), Address: raft.ServerAddress(idOf(voter))}
		members.Servers = append(members.Servers, server)
	}
	entry := &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(members)}
	d.write(map[string]string{currentTerm: "1"}, entry)
}

func (d *disk) state() (term uint64, vote uint32) {
	d.reader.RLock()
	defer d.reader.RUnlock()
	return d.term, d.vote
}

// write makes values and entries durable together.
func (d *disk) write(values map[string]string, entries ...*raft.Log) {
	d.writer.Lock()
	defer d.writer.Unlock()
	for key, value := range values {
		d.host.PutValue(key, value)
	}
	_, isTerm := values[currentTerm]
	_, isCandidate := values[candidate]
	if isTerm || isCandidate {
		term, vote := d.stateWith(values)
		d.reader.Lock()
		d.term, d.vote = term, vote
		d.reader.Unlock()
		d.host.PutState(term, vote, 0)
	}
	for _, entry := range entries {
		isOwn, data := entry.Type == raft.LogConfiguration, entry.Data
		if isOwn {
			data = []byte(base64.StdEncoding.EncodeToString(data))
		}
		d.host.PutEntry(whitewater.Entry{Index: entry.Index, Term: entry.Term, Data: data, IsOwn: isOwn})
	}
	d.host.WriteAndWait()
	d.reader.Lock()
	defer d.reader.Unlock()
	for key, value := range values {
		d.values[key] = value
	}
	for _, entry := range entries {
		d.log = append(d.log[:entry.Index-1], *entry)
	}
}

// stateWith returns the term and the vote of the node after these values are written.
func (d *disk) stateWith(values map[string]string) (term uint64, vote uint32) {
	d.reader.RLock()
	defer d.reader.RUnlock()
	value := func(key string) string {
		if value, ok := values[key]; ok {
			return value
		}
		return d.values[key]
	}
	term = parsed(value(currentTerm))
	if value(voteTerm) == value(currentTerm) {
		vote = numberOf(raft.ServerID(value(candidate)))
	}
	return term, vote
}

// set writes values, or nothing if the disk has them already. The library writes its term at each start.
func (d *disk) set(values map[string]string) error {
	term, vote := d.stateWith(values)
	for key, value := range values {
		if d.values[key] != value || term != d.term || vote != d.vote {
			d.write(values)
			break
		}
	}
	return nil
}

// ---- raft.StableStore ----

var errNotFound = errors.New("not found")

func (d *disk) Set(key, value []byte) error {
	values := map[string]string{string(key): string(value)}
	if string(key) == candidate && d.held != "" {
		values[voteTerm] = d.held
		d.held = ""
	}
	return d.set(values)
}

func (d *disk) SetUint64(key []byte, value uint64) error {
	text := strconv.FormatUint(value, 10)
	if atomicVotes != "" && string(key) == voteTerm {
		d.held = text
		return nil
	}
	return d.set(map[string]string{string(key): text})
}

func (d *disk) Get(key []byte) ([]byte, error) {
	d.reader.RLock()
	defer d.reader.RUnlock()
	if value, ok := d.values[string(key)]; ok {
		return []byte(value), nil
	}
	return nil, errNotFound
}

func (d *disk) GetUint64(key []byte) (uint64, error) {
	value, err := d.Get(key)
	if err != nil {
		return 0, err
	}
	return parsed(string(value)), nil
}

func parsed(value string) uint64 {
	if value == "" {
		return 0
	}
	number, err := strconv.ParseUint(value, 10, 64)
	must(err)
	return number
}

// ---- raft.LogStore ----

func (d *disk) FirstIndex() (uint64, error) {
	d.reader.RLock()
	defer d.reader.RUnlock()
	return uint64(min(len(d.log), 1)), nil
}

func (d *disk) LastIndex() (uint64, error) {
	d.reader.RLock()
	defer d.reader.RUnlock()
	return uint64(len(d.log)), nil
}

func (d *disk) GetLog(index uint64, log *raft.Log) error {
	d.reader.RLock()
	defer d.reader.RUnlock()
	if index == 0 || index > uint64(len(d.log)) {
		return raft.ErrLogNotFound
	}
	*log = d.log[index-1]
	return nil
}

func (d *disk) StoreLog(log *raft.Log) error { return d.StoreLogs([]*raft.Log{log}) }

func (d *disk) StoreLogs(logs []*raft.Log) error {
	d.write(nil, logs...)
	return nil
}

// DeleteRange is only called for the end of the log, because there are no snapshots.
func (d *disk) DeleteRange(first, _ uint64) error {
	d.writer.Lock()
	defer d.writer.Unlock()
	d.host.PutTruncate(first)
	d.host.WriteAndWait()
	d.reader.Lock()
	defer d.reader.Unlock()
	d.log = d.log[:first-1]
	return nil
}
