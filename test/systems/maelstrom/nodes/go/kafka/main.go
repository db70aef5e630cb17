// Logs in the service lin-kv. Each offset of a log is a key, and belongs to the first message that is written there. A
// message takes the first free offset, so a log has no gaps.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"sync"
	"time"

	"nodes/maelstrom"
)

// The number of messages of a log that a poll returns at most.
const batch = 8

type entry struct {
	// Distinguishes messages with the same content.
	ID      string          `json:"id"`
	Message json.RawMessage `json:"message"`
}

type server struct {
	node    *maelstrom.Node
	kv      *maelstrom.KV
	started int64

	lock  sync.Mutex
	count int
	// For each log, an offset below which all others are taken.
	next map[string]int
}

func main() {
	node := maelstrom.NewNode()
	s := &server{node: node, kv: maelstrom.NewLinKV(node), started: time.Now().UnixNano(), next: map[string]int{}}
	node.Handle("send", s.send)
	node.Handle("poll", s.poll)
	node.Handle("commit_offsets", s.commitOffsets)
	node.Handle("list_committed_offsets", s.listCommittedOffsets)
	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}

func entryKey(key string, offset int) string { return fmt.Sprintf("log/%s/%d", key, offset) }
func commitKey(key string) string            { return "committed/" + key }

func (s *server) send(message maelstrom.Message) error {
	var body struct {
		Key     string          `json:"key"`
		Message json.RawMessage `json:"msg"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	s.lock.Lock()
	s.count++
	own := entry{ID: fmt.Sprintf("%s-%d-%d", s.node.ID(), s.started, s.count), Message: body.Message}
	offset := s.next[body.Key]
	s.lock.Unlock()

	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	for {
		err := s.retry(ctx, func(ctx context.Context) error {
			return s.kv.CompareAndSwap(ctx, entryKey(body.Key, offset), own, own, true)
		})
		if err == nil {
			break
		}
		if maelstrom.ErrorCode(err) != maelstrom.PreconditionFailed {
			return &maelstrom.RPCError{Code: maelstrom.Timeout, Text: err.Error()}
		}
		offset++
	}
	s.lock.Lock()
	s.next[body.Key] = max(s.next[body.Key], offset+1)
	s.lock.Unlock()
	return s.node.Reply(message, map[string]any{"type": "send_ok", "offset": offset})
}

// retry repeats a request that has the same effect if it is executed twice, until there is an answer.
func (s *server) retry(ctx context.Context, request func(context.Context) error) error {
	for {
		attempt, cancel := context.WithTimeout(ctx, 300*time.Millisecond)
		err := request(attempt)
		cancel()
		if !errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
			return err
		}
	}
}

func (s *server) poll(message maelstrom.Message) error {
	var body struct {
		Offsets map[string]int `json:"offsets"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	messages := map[string][][2]any{}
	for key, offset := range body.Offsets {
		found, err := s.messagesFrom(key, offset)
		if err != nil {
			return err
		}
		messages[key] = found
	}
	return s.node.Reply(message, map[string]any{"type": "poll_ok", "msgs": messages})
}

// messagesFrom reads several offsets at once, and returns the messages before the first free one.
func (s *server) messagesFrom(key string, offset int) ([][2]any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	var entries [batch]entry
	var errs [batch]error
	var reads sync.WaitGroup
	for i := range batch {
		reads.Add(1)
		go func() {
			defer reads.Done()
			errs[i] = s.kv.Read(ctx, entryKey(key, offset+i), &entries[i])
		}()
	}
	reads.Wait()
	messages := [][2]any{}
	for i, err := range errs {
		if err != nil {
			if maelstrom.ErrorCode(err) == maelstrom.KeyDoesNotExist {
				break
			}
			return nil, err
		}
		messages = append(messages, [2]any{offset + i, entries[i].Message})
	}
	return messages, nil
}

func (s *server) commitOffsets(message maelstrom.Message) error {
	var body struct {
		Offsets map[string]int `json:"offsets"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for key, offset := range body.Offsets {
		if err := s.commit(ctx, key, offset); err != nil {
			return err
		}
	}
	return s.node.Reply(message, map[string]any{"type": "commit_offsets_ok"})
}

// commit never lowers the committed offset.
func (s *server) commit(ctx context.Context, key string, offset int) error {
	for {
		committed, err := s.committed(ctx, key)
		if err != nil || committed >= offset {
			return err
		}
		err = s.kv.CompareAndSwap(ctx, commitKey(key), committed, offset, true)
		if err == nil || maelstrom.ErrorCode(err) != maelstrom.PreconditionFailed {
			return err
		}
	}
}

// committed returns -1 if no offset was committed.
func (s *server) committed(ctx context.Context, key string) (int, error) {
	offset := -1
	err := s.kv.Read(ctx, commitKey(key), &offset)
	if err != nil && maelstrom.ErrorCode(err) == maelstrom.KeyDoesNotExist {
		return -1, nil
	}
	return offset, err
}

func (s *server) listCommittedOffsets(message maelstrom.Message) error {
	var body struct {
		Keys []string `json:"keys"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	offsets := map[string]int{}
	for _, key := range body.Keys {
		offset, err := s.committed(ctx, key)
		if err != nil {
			return err
		}
		if offset >= 0 {
			offsets[key] = offset
		}
	}
	return s.node.Reply(message, map[string]any{"type": "list_committed_offsets_ok", "offsets": offsets})
}
