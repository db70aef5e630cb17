// Package labrpc has the RPCs of the course, but sends them as messages to other processes. They are JSON, so that
// reports can show them. JSON does not keep the type of a command, so all commands are texts (store.go).
package labrpc

import (
	"encoding/json"
	"log"
	"reflect"
	"strings"
	"time"

	"6.5840/maelstrom"
)

// An RPC whose request or reply was lost returns false after this time.
const timeout = 500 * time.Millisecond

// ClientEnd sends RPCs to one node.
type ClientEnd struct {
	node *maelstrom.Node
	name string
}

// MakeEnds returns an end for each node of the cluster.
func MakeEnds(node *maelstrom.Node) []*ClientEnd {
	ends := make([]*ClientEnd, len(node.Names))
	for i, name := range node.Names {
		ends[i] = &ClientEnd{node, name}
	}
	return ends
}

// Call sends an RPC such as "Raft.AppendEntries", and waits for the reply. It returns false if there is none.
func (e *ClientEnd) Call(svcMeth string, args any, reply any) bool {
	method := svcMeth[strings.LastIndex(svcMeth, ".")+1:]
	answer, ok := e.node.Ask(e.name, bodyOf(method, args), timeout)
	if ok {
		decode(answer, reply)
	}
	return ok
}

// Serve calls the method of receiver that a request names, and sends the reply.
func Serve(node *maelstrom.Node, receiver any, request maelstrom.Message) {
	name := request.Body.Type
	method := reflect.ValueOf(receiver).MethodByName(name)
	if !method.IsValid() {
		log.Fatalf("there is no RPC handler %s", name)
	}
	args, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	decode(request.Body, args.Interface())
	method.Call([]reflect.Value{args.Elem(), reply})
	node.Reply(request, bodyOf(name+"_reply", reply.Interface()))
}

func bodyOf(kind string, value any) maelstrom.Body {
	data, err := json.Marshal(value)
	if err != nil {
		log.Fatalf("%s: %v", kind, err)
	}
	return maelstrom.Body{Type: kind, Data: data}
}

func decode(body maelstrom.Body, target any) {
	if err := json.Unmarshal(body.Data, target); err != nil {
		log.Fatalf("%s: %v", body.Type, err)
	}
}
