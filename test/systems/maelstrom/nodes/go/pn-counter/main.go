// A counter that can grow and shrink. Each node knows how much each node has added and subtracted. These numbers only
// grow, so the larger one is the newer one.
package main

import (
	"encoding/json"
	"log"
	"sync"
	"time"

	"nodes/maelstrom"
)

type sums map[string]int

type counter struct {
	Added      sums `json:"added"`
	Subtracted sums `json:"subtracted"`
}

func (c counter) value() int {
	total := 0
	for _, amount := range c.Added {
		total += amount
	}
	for _, amount := range c.Subtracted {
		total -= amount
	}
	return total
}

func (s sums) merge(other sums) {
	for node, amount := range other {
		s[node] = max(s[node], amount)
	}
}

type server struct {
	*maelstrom.Node
	sync.Mutex
	counter
}

func main() {
	s := &server{Node: maelstrom.NewNode(), counter: counter{Added: sums{}, Subtracted: sums{}}}
	s.Handle("add", s.add)
	s.Handle("read", s.read)
	s.Handle("merge", s.merge)

	ticker := time.NewTicker(200 * time.Millisecond)
	go func() {
		for range ticker.C {
			s.replicate()
		}
	}()
	if err := s.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) add(message maelstrom.Message) error {
	var body struct {
		Delta int `json:"delta"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.Lock()
	if body.Delta >= 0 {
		s.Added[s.ID()] += body.Delta
	} else {
		s.Subtracted[s.ID()] -= body.Delta
	}
	s.Unlock()
	return s.Reply(message, map[string]any{"type": "add_ok"})
}

func (s *server) read(message maelstrom.Message) error {
	s.Lock()
	defer s.Unlock()
	return s.Reply(message, map[string]any{"type": "read_ok", "value": s.value()})
}

func (s *server) merge(message maelstrom.Message) error {
	var body counter
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.Lock()
	defer s.Unlock()
	s.Added.merge(body.Added)
	s.Subtracted.merge(body.Subtracted)
	return nil
}

func (s *server) replicate() {
	s.Lock()
	defer s.Unlock()
	for _, other := range s.NodeIDs() {
		if other == s.ID() {
			continue
		}
		body := map[string]any{"type": "merge", "added": s.Added, "subtracted": s.Subtracted}
		if err := s.Send(other, body); err != nil {
			log.Fatal(err)
		}
	}
}
