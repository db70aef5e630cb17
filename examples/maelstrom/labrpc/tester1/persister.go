// Package tester has the Persister of the course, but keeps the state in files, so that it survives a crash.
package tester

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"sync"
)

// Persister holds the latest saved state.
type Persister struct {
	mu    sync.Mutex
	saved version
}

type version struct {
	Number    int
	RaftState []byte
	Snapshot  []byte
}

// MakePersister reads what was saved before the last crash.
func MakePersister() *Persister {
	ps := &Persister{}
	for number := range 2 {
		if found := read(fileOf(number)); found.Number > ps.saved.Number {
			ps.saved = found
		}
	}
	return ps
}

// Save replaces the state and the snapshot. Both are durable when it returns.
func (ps *Persister) Save(raftstate []byte, snapshot []byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.saved = version{ps.saved.Number + 1, bytes.Clone(raftstate), bytes.Clone(snapshot)}
	if err := write(fileOf(ps.saved.Number), ps.saved); err != nil {
		log.Fatal(err)
	}
}

// ReadRaftState returns a copy of the saved state.
func (ps *Persister) ReadRaftState() []byte { return bytes.Clone(ps.get().RaftState) }

// RaftStateSize returns the size of the saved state in bytes.
func (ps *Persister) RaftStateSize() int { return len(ps.get().RaftState) }

// ReadSnapshot returns a copy of the saved snapshot.
func (ps *Persister) ReadSnapshot() []byte { return bytes.Clone(ps.get().Snapshot) }

// SnapshotSize returns the size of the saved snapshot in bytes.
func (ps *Persister) SnapshotSize() int { return len(ps.get().Snapshot) }

func (ps *Persister) get() version {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return ps.saved
}

// There are two files, which are written in turn. If a crash interrupts a write, the other file has the previous
// version.
func fileOf(number int) string { return fmt.Sprintf("raft-state-%d", number%2) }

func write(name string, saved version) error {
	var content bytes.Buffer
	if err := gob.NewEncoder(&content).Encode(saved); err != nil {
		return err
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer file.Close()
	checksum := binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE(content.Bytes()))
	if _, err := file.Write(append(checksum, content.Bytes()...)); err != nil {
		return err
	}
	return file.Sync()
}

// read returns version 0 if the file does not exist or is incomplete.
func read(name string) version {
	var saved version
	content, err := os.ReadFile(name)
	if err != nil || len(content) < 4 || binary.BigEndian.Uint32(content) != crc32.ChecksumIEEE(content[4:]) {
		return version{}
	}
	if err := gob.NewDecoder(bytes.NewReader(content[4:])).Decode(&saved); err != nil {
		return version{}
	}
	return saved
}
