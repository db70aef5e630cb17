// A counter in the service seq-kv. Each node has a key with the sum of its own additions, so no two nodes write the
// same key.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"nodes/maelstrom"
)

// share is the part of the sum that one node has added.
type share struct {
	Total int `json:"total"`
	// The addition that led to this total. It shows whether a request without an answer took effect.
	Addition string `json:"addition"`
}

type server struct {
	node    *maelstrom.Node
	kv      *maelstrom.KV
	started int64
	count   atomic.Int64

	lock sync.Mutex
	own  share
}

func main() {
	node := maelstrom.NewNode()
	s := &server{node: node, kv: maelstrom.NewSeqKV(node), started: time.Now().UnixNano()}
	node.Handle("add", s.add)
	node.Handle("read", s.read)
	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}

func timeout() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), 500*time.Millisecond)
}

func (s *server) add(message maelstrom.Message) error {
	var body struct {
		Delta int `json:"delta"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	addition := s.unique()
	for s.own.Addition != addition {
		next := share{Total: s.own.Total + body.Delta, Addition: addition}
		ctx, cancel := timeout()
		err := s.kv.CompareAndSwap(ctx, s.node.ID(), s.own, next, true)
		cancel()
		if err == nil {
			s.own = next
		} else if own, err := s.shareOf(s.node.ID()); err == nil {
			s.own = own
		}
	}
	return s.node.Reply(message, map[string]any{"type": "add_ok"})
}

func (s *server) read(message maelstrom.Message) error {
	// A read may return an old value, but not one from before the last change by the same client.
	ctx, cancel := timeout()
	defer cancel()
	if err := s.kv.Write(ctx, "last-read", s.unique()); err != nil {
		return err
	}
	sum := 0
	for _, id := range s.node.NodeIDs() {
		part, err := s.shareOf(id)
		if err != nil {
			return err
		}
		sum += part.Total
	}
	return s.node.Reply(message, map[string]any{"type": "read_ok", "value": sum})
}

// shareOf returns an empty share for a node that has not added anything.
func (s *server) shareOf(id string) (share, error) {
	ctx, cancel := timeout()
	defer cancel()
	var part share
	err := s.kv.Read(ctx, id, &part)
	if err != nil && maelstrom.ErrorCode(err) == maelstrom.KeyDoesNotExist {
		return share{}, nil
	}
	return part, err
}

// unique returns a text that no other call returns, even after a restart.
func (s *server) unique() string {
	return fmt.Sprintf("%s-%d-%d", s.node.ID(), s.started, s.count.Add(1))
}
