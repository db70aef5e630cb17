// Package maelstrom is a small library for nodes that speak Maelstrom's protocol. It behaves like the usual libraries
// for Go: it reads messages line by line, handles each of them in a goroutine of its own, and writes under one lock.
package maelstrom

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
)

// Message is one line of input or output.
type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

// Header has the members that the bodies of all messages can have.
type Header struct {
	Type      string `json:"type"`
	MsgID     int    `json:"msg_id"`
	InReplyTo int    `json:"in_reply_to"`
	Code      int    `json:"code"`
	Text      string `json:"text"`
}

// Handler handles a request or an answer. If it returns an error, the sender of a request receives it.
type Handler func(message Message) error

// Node is this process as a node of the cluster.
type Node struct {
	handlers map[string]Handler
	running  sync.WaitGroup

	// The lock protects everything below.
	lock    sync.Mutex
	id      string
	nodeIDs []string
	lastID  int
	waiting map[int]Handler
	output  io.Writer
}

// NewNode returns a node that reads standard input when Run is called.
func NewNode() *Node {
	return &Node{handlers: map[string]Handler{}, waiting: map[int]Handler{}, output: os.Stdout}
}

// ID returns the name of this node. It is empty before the init message.
func (n *Node) ID() string {
	n.lock.Lock()
	defer n.lock.Unlock()
	return n.id
}

// NodeIDs returns the names of all nodes, including this one.
func (n *Node) NodeIDs() []string {
	n.lock.Lock()
	defer n.lock.Unlock()
	return n.nodeIDs
}

// Handle sets the handler for requests of one type. The one for "init" is called before the answer to the init message.
func (n *Node) Handle(kind string, handler Handler) {
	if _, exists := n.handlers[kind]; exists {
		panic("two handlers for " + kind)
	}
	n.handlers[kind] = handler
}

// Run handles all messages until the input ends.
func (n *Node) Run() error {
	input := bufio.NewReader(os.Stdin)
	for {
		line, err := input.ReadBytes('\n')
		if err != nil {
			n.running.Wait()
			if errors.Is(err, io.EOF) {
				return nil
			}
			return err
		}
		var message Message
		var header Header
		if err := json.Unmarshal(line, &message); err != nil {
			return fmt.Errorf("message %q: %w", line, err)
		}
		if err := json.Unmarshal(message.Body, &header); err != nil {
			return fmt.Errorf("body of %q: %w", line, err)
		}
		log.Printf("Received %s", line)
		handler, err := n.handlerFor(message, header)
		if err != nil {
			return err
		}
		if handler == nil {
			continue
		}
		n.running.Add(1)
		go func() {
			defer n.running.Done()
			if err := handler(message); err != nil {
				n.fail(message, header, err)
			}
		}()
	}
}

func (n *Node) handlerFor(message Message, header Header) (Handler, error) {
	if header.InReplyTo != 0 {
		n.lock.Lock()
		defer n.lock.Unlock()
		handler := n.waiting[header.InReplyTo]
		delete(n.waiting, header.InReplyTo)
		return handler, nil
	}
	if header.Type == "init" {
		return n.initialize(message)
	}
	if handler := n.handlers[header.Type]; handler != nil {
		return handler, nil
	}
	return func(Message) error {
		return &RPCError{Code: NotSupported, Text: "no handler for " + header.Type}
	}, nil
}

// The names must be known before the next message is handled.
func (n *Node) initialize(message Message) (Handler, error) {
	var body struct {
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}
	if err := json.Unmarshal(message.Body, &body); err != nil {
		return nil, err
	}
	n.lock.Lock()
	n.id, n.nodeIDs = body.NodeID, body.NodeIDs
	n.lock.Unlock()
	return func(message Message) error {
		if handler := n.handlers["init"]; handler != nil {
			if err := handler(message); err != nil {
				return err
			}
		}
		log.Printf("Node %s initialized", body.NodeID)
		return n.Reply(message, map[string]any{"type": "init_ok"})
	}, nil
}

func (n *Node) fail(message Message, header Header, err error) {
	log.Printf("Error while handling %s: %s", message.Body, err)
	if header.MsgID == 0 || header.InReplyTo != 0 {
		return
	}
	var rpcError *RPCError
	if !errors.As(err, &rpcError) {
		rpcError = &RPCError{Code: Crash, Text: err.Error()}
	}
	answer := map[string]any{"type": "error", "code": rpcError.Code, "text": rpcError.Text}
	if err := n.Reply(message, answer); err != nil {
		log.Printf("Error while answering: %s", err)
	}
}

// Reply answers a request. The body is a map or a struct.
func (n *Node) Reply(request Message, body any) error {
	var header Header
	if err := json.Unmarshal(request.Body, &header); err != nil {
		return err
	}
	return n.sendWith(request.Src, body, "in_reply_to", header.MsgID)
}

// Send sends a message without waiting for an answer.
func (n *Node) Send(dest string, body any) error {
	n.lock.Lock()
	defer n.lock.Unlock()
	encoded, err := json.Marshal(body)
	if err != nil {
		return err
	}
	line, err := json.Marshal(Message{Src: n.id, Dest: dest, Body: encoded})
	if err != nil {
		return err
	}
	log.Printf("Sent %s", line)
	if _, err := n.output.Write(line); err != nil {
		return err
	}
	_, err = n.output.Write([]byte{'\n'})
	return err
}

// RPC sends a request. The handler is called with the answer, if one arrives.
func (n *Node) RPC(dest string, body any, handler Handler) error {
	_, err := n.request(dest, body, handler)
	return err
}

// SyncRPC sends a request and waits for the answer. It returns an *RPCError if the answer is one.
func (n *Node) SyncRPC(ctx context.Context, dest string, body any) (Message, error) {
	answers := make(chan Message, 1)
	id, err := n.request(dest, body, func(answer Message) error {
		answers <- answer
		return nil
	})
	if err != nil {
		return Message{}, err
	}
	select {
	case <-ctx.Done():
		n.lock.Lock()
		delete(n.waiting, id)
		n.lock.Unlock()
		return Message{}, ctx.Err()
	case answer := <-answers:
		return answer, errorIn(answer)
	}
}

func (n *Node) request(dest string, body any, handler Handler) (int, error) {
	n.lock.Lock()
	n.lastID++
	id := n.lastID
	n.waiting[id] = handler
	n.lock.Unlock()
	return id, n.sendWith(dest, body, "msg_id", id)
}

func (n *Node) sendWith(dest string, body any, member string, id int) error {
	encoded, err := json.Marshal(body)
	if err != nil {
		return err
	}
	members := map[string]json.RawMessage{}
	if err := json.Unmarshal(encoded, &members); err != nil {
		return err
	}
	members[member] = json.RawMessage(fmt.Sprint(id))
	return n.Send(dest, members)
}
