package whitewater

import "fmt"

// This file has the methods that a node can have, and calls the one that belongs to an event.

// Node is a node of the library.
type Node interface {
	Status() Status
	// Another node has sent this to Host.Send. The bytes are valid only during the call.
	Receive(from uint32, body []byte)
	// Adds an entry to the log of a leader. Returns false if it certainly has no effect.
	Propose(data []byte) bool
}

// Status is the state of a node after an event.
type Status struct {
	Term   uint64
	Vote   uint32
	Role   Role
	Leader uint32
	Commit uint64
}

// Role is the role of a node in its term.
type Role byte

// Ticker has another tick.
type Ticker interface{ Tick() }

// Waker has reached the time that it gave to Host.WakeAt.
type Waker interface{ Wake() }

// Storer learns that the write with this number is durable.
type Storer interface{ Stored(write uint32) }

// Reader confirms reads with Host.ConfirmRead.
type Reader interface{ Read(id uint32) }

// Campaigner starts an election now.
type Campaigner interface{ Campaign() }

// Transferrer hands its leadership over.
type Transferrer interface{ Transfer(to uint32) }

// Compacter can drop the log up to this snapshot. It must write the snapshot first, and sends it to followers that need
// it.
type Compacter interface{ Compact(snapshot Entry) }

// MemberChanger starts a change to these members. Returns false if the library refused it. The change is complete when
// the node has given them to Host.UseMembers.
type MemberChanger interface{ ChangeMembers(members Members) bool }

// Stopper releases what the garbage collector does not know. The node has crashed, or the run is over.
type Stopper interface{ Stop() }

// act calls the method of the node that belongs to the event.
func act(host *Host, event byte, in *reader) {
	number := out.event
	switch event {
	case eventTick:
		host.node.(Ticker).Tick()
	case eventWake:
		host.node.(Waker).Wake()
	case eventReceive:
		host.node.Receive(in.u32(), in.data())
	case eventPropose:
		if !host.node.Propose(append([]byte(nil), in.data()...)) {
			out.refuse(number)
		}
	case eventRead:
		host.node.(Reader).Read(in.u32())
	case eventCampaign:
		host.node.(Campaigner).Campaign()
	case eventTransfer:
		host.node.(Transferrer).Transfer(in.u32())
	case eventCompact:
		host.node.(Compacter).Compact(in.entry())
	case eventChangeMembers:
		if !host.node.(MemberChanger).ChangeMembers(in.members()) {
			out.refuse(number)
		}
	case eventStored:
		host.node.(Storer).Stored(in.u32())
	default:
		panic(fmt.Sprintf("this version of the package whitewater does not know event %d", event))
	}
}
