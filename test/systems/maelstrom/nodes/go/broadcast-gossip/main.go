// Collects messages, and sends them to each other node in batches. A batch contains everything that the node has not
// confirmed yet.
package main

import (
	"encoding/json"
	"log"
	"math/rand"
	"sync"
	"time"

	"nodes/maelstrom"
)

const interval = 150 * time.Millisecond

type server struct {
	node *maelstrom.Node
	lock sync.RWMutex
	seen map[int]struct{}
	// For each other node, the messages that it has.
	confirmed map[string]map[int]struct{}
}

func main() {
	s := &server{node: maelstrom.NewNode(), seen: map[int]struct{}{}, confirmed: map[string]map[int]struct{}{}}
	s.node.Handle("init", func(maelstrom.Message) error {
		go s.gossipForever()
		return nil
	})
	s.node.Handle("topology", func(message maelstrom.Message) error {
		return s.node.Reply(message, map[string]any{"type": "topology_ok"})
	})
	s.node.Handle("broadcast", s.broadcast)
	s.node.Handle("gossip", s.gossip)
	s.node.Handle("read", s.read)
	if err := s.node.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) broadcast(message maelstrom.Message) error {
	var body struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.lock.Lock()
	s.seen[body.Message] = struct{}{}
	s.lock.Unlock()
	return s.node.Reply(message, map[string]any{"type": "broadcast_ok"})
}

func (s *server) read(message maelstrom.Message) error {
	s.lock.RLock()
	messages := make([]int, 0, len(s.seen))
	for number := range s.seen {
		messages = append(messages, number)
	}
	s.lock.RUnlock()
	return s.node.Reply(message, map[string]any{"type": "read_ok", "messages": messages})
}

func (s *server) gossip(message maelstrom.Message) error {
	var body struct {
		Messages []int `json:"messages"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.lock.Lock()
	for _, number := range body.Messages {
		s.seen[number] = struct{}{}
	}
	s.lock.Unlock()
	s.confirm(message.Src, body.Messages)
	return s.node.Reply(message, map[string]any{"type": "gossip_ok"})
}

func (s *server) gossipForever() {
	for {
		// Without the random part, all nodes would send at the same time.
		time.Sleep(interval + time.Duration(rand.Int63n(int64(interval/3))))
		for _, other := range s.node.NodeIDs() {
			if other == s.node.ID() {
				continue
			}
			batch := s.missing(other)
			if len(batch) == 0 {
				continue
			}
			err := s.node.RPC(other, map[string]any{"type": "gossip", "messages": batch}, func(maelstrom.Message) error {
				s.confirm(other, batch)
				return nil
			})
			if err != nil {
				log.Fatal(err)
			}
		}
	}
}

func (s *server) missing(other string) []int {
	s.lock.RLock()
	defer s.lock.RUnlock()
	var batch []int
	for number := range s.seen {
		if _, has := s.confirmed[other][number]; !has {
			batch = append(batch, number)
		}
	}
	return batch
}

func (s *server) confirm(other string, batch []int) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.confirmed[other] == nil {
		s.confirmed[other] = map[int]struct{}{}
	}
	for _, number := range batch {
		s.confirmed[other][number] = struct{}{}
	}
}
