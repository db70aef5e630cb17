// Transactions on registers. All registers are a single value in the service lin-kv. A node remembers the last value
// that it knows, and reads it only after another node has changed it.
package main

import (
	"context"
	"encoding/json"
	"log"
	"maps"
	"strconv"
	"time"

	"nodes/maelstrom"
)

type registers map[string]int

type state struct {
	// Increases with each transaction, so that no state occurs twice.
	Version   int       `json:"version"`
	Registers registers `json:"registers"`
}

type server struct {
	node *maelstrom.Node
	kv   *maelstrom.KV
	// Contains the last known state while no transaction uses it.
	last chan state
}

func main() {
	node := maelstrom.NewNode()
	s := &server{node: node, kv: maelstrom.NewLinKV(node), last: make(chan state, 1)}
	s.last <- state{Registers: registers{}}
	node.Handle("txn", s.transact)
	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) transact(message maelstrom.Message) error {
	var body struct {
		Steps [][3]any `json:"txn"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	before := <-s.last
	defer func() { s.last <- before }()
	for {
		after := state{Version: before.Version + 1, Registers: maps.Clone(before.Registers)}
		result := after.Registers.apply(body.Steps)
		// Transactions that only read do so too. Otherwise they could return an old state.
		err := s.kv.CompareAndSwap(ctx, "registers", before, after, true)
		if err == nil {
			before = after
			return s.node.Reply(message, map[string]any{"type": "txn_ok", "txn": result})
		}
		if maelstrom.ErrorCode(err) != maelstrom.PreconditionFailed {
			return &maelstrom.RPCError{Code: maelstrom.ErrorCode(err), Text: err.Error()}
		}
		current := state{}
		if err := s.kv.Read(ctx, "registers", &current); err != nil {
			return err
		}
		before = current
	}
}

func (r registers) apply(steps [][3]any) [][3]any {
	result := make([][3]any, len(steps))
	for i, step := range steps {
		key := strconv.Itoa(int(step[1].(float64)))
		if step[0] == "w" {
			r[key] = int(step[2].(float64))
		} else if value, exists := r[key]; exists {
			step[2] = value
		}
		result[i] = step
	}
	return result
}
