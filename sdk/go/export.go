//go:build !js

package whitewater

/*
#include <stdint.h>
*/
import "C"

import "unsafe"

// This file connects a shared library to the simulator.

var hosts = map[uint32]*Host{}

// The time of the current event.
type clock uint64

func (c clock) now() uint64 { return uint64(c) }

// Export makes the library available to the simulator. Call it once, from an init function.
func Export(exported Library) { library = exported }

// WriteAndWait writes the records too. Everything that the node requests after it happens only when they are durable.
func (h *Host) WriteAndWait() { out.begin(toWriteAndWait).end() }

//export whitewater_call
func whitewater_call(request *C.uint8_t, length C.uint32_t, answer *C.uint8_t, capacity C.uint32_t) C.uint32_t {
	if length > 0 {
		handle(reader{unsafe.Slice((*byte)(unsafe.Pointer(request)), int(length))})
	}
	if len(out.bytes) <= int(capacity) {
		copy(unsafe.Slice((*byte)(unsafe.Pointer(answer)), int(capacity)), out.bytes)
	}
	return C.uint32_t(len(out.bytes))
}

func handle(in reader) {
	event, number := in.u8(), in.u32()
	out.bytes = out.bytes[:0]
	switch event {
	case eventDescribe:
		describeLibrary()
		return
	case eventStop:
		if node, ok := hosts[number].node.(Stopper); ok {
			node.Stop()
		}
		delete(hosts, number)
		return
	}
	now := in.u64()
	// The status of the node stands first in the answer, so its place is kept free.
	out.bytes = append(out.bytes, make([]byte, statusLength)...)
	defer func() {
		if reason := recover(); reason != nil {
			out.fail(reason)
		}
	}()
	if event == eventStart {
		hosts[number] = &Host{}
	}
	host := hosts[number]
	host.clock = clock(now)
	if event == eventStart {
		host.node = library.Start(host, readStart(host, &in))
	} else {
		act(host, event, &in)
	}
	rest := out.bytes
	out.bytes = out.bytes[:0]
	out.status(host.node.Status())
	out.bytes = rest
}
