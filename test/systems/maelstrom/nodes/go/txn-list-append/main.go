// Transactions on lists. All lists are a single value in the service lin-kv, which a transaction replaces with
// compare-and-set.
package main

import (
	"context"
	"encoding/json"
	"log"
	"sync"
	"time"

	"nodes/maelstrom"
)

const stateKey = "lists"

type lists map[string][]json.RawMessage

// step is [function, key, value].
type step [3]json.RawMessage

type server struct {
	node *maelstrom.Node
	kv   *maelstrom.KV
	// Transactions of the same node would only disturb each other.
	lock sync.Mutex
}

func main() {
	node := maelstrom.NewNode()
	s := &server{node: node, kv: maelstrom.NewLinKV(node)}
	node.Handle("txn", s.transact)
	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) transact(message maelstrom.Message) error {
	var body struct {
		Steps []step `json:"txn"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	for {
		before, after := lists{}, lists{}
		err := s.kv.Read(ctx, stateKey, &before)
		if err != nil && maelstrom.ErrorCode(err) != maelstrom.KeyDoesNotExist {
			return err
		}
		for key, list := range before {
			after[key] = list
		}
		result, hasChanged := after.apply(body.Steps)
		if hasChanged {
			err = s.kv.CompareAndSwap(ctx, stateKey, before, after, true)
			if err != nil && maelstrom.ErrorCode(err) == maelstrom.PreconditionFailed {
				continue
			}
			if err != nil {
				return &maelstrom.RPCError{Code: maelstrom.ErrorCode(err), Text: err.Error()}
			}
		}
		return s.node.Reply(message, map[string]any{"type": "txn_ok", "txn": result})
	}
}

func (l lists) apply(steps []step) (result []step, hasChanged bool) {
	for _, current := range steps {
		key := string(current[1])
		if string(current[0]) == `"append"` {
			// The old list stays as it is.
			l[key] = append(l[key][:len(l[key]):len(l[key])], current[2])
			hasChanged = true
		} else if list, exists := l[key]; exists {
			current[2], _ = json.Marshal(list)
		}
		result = append(result, current)
	}
	return result, hasChanged
}
