package whitewater

import (
	"encoding/binary"
	"io"
	"os"
	"slices"
	"time"
)

// This file connects a program to the simulator, which runs a process for each node. The process reads requests from
// its standard input, each after its length. When all goroutines wait, the simulator sends a request without content.
// Then the process writes its answer to the standard output: the status of the node, and what it has requested since
// the last answer.

// The process has a clock of its own.
type clock struct {
	started time.Time
	// The time of the simulator at which the process started.
	startedUs uint64
}

func (c clock) now() uint64 { return c.startedUs + uint64(time.Since(c.started).Microseconds()) }

var (
	// The node of this process. Nil before its start.
	host *Host
	// The writes that WriteAndWait waits for. Their numbers are above those of the adapter.
	waiting   = map[uint32]chan struct{}{}
	lastAwait = uint32(1 << 31)
	// Requests for goroutines that have nothing to do.
	requested = make(chan reader)
)

// Serve makes the library available to the simulator. Call it from the function main. It does not return.
func Serve(served Library) {
	library = served
	if os.Getenv("WHITEWATER") == "" {
		panic("this program runs only in the simulator: whitewater campaign --system FILE")
	}
	for {
		var length [4]byte
		readAll(length[:])
		request := make([]byte, binary.LittleEndian.Uint32(length[:]))
		if len(request) == 0 {
			os.Stdout.Write(takeAnswer())
			continue
		}
		readAll(request)
		out.event++
		// The next request is for the answer, but a node may wait.
		select {
		case requested <- reader{request}:
		default:
			go work(reader{request})
		}
	}
}

// work handles a request, and then others. New goroutines would have to enlarge their stacks first.
func work(request reader) {
	for {
		handle(request)
		request = <-requested
	}
}

func readAll(bytes []byte) {
	if _, err := io.ReadFull(os.Stdin, bytes); err != nil {
		panic(err)
	}
}

// WriteAndWait writes the records too, and returns when they are durable. Other goroutines continue meanwhile.
func (h *Host) WriteAndWait() {
	done := make(chan struct{})
	h.beginWait(done)
	<-done
}

func (h *Host) beginWait(done chan struct{}) {
	defer out.begin(toWrite).end()
	lastAwait++
	waiting[lastAwait] = done
	out.u32(lastAwait)
}

func takeAnswer() []byte {
	var answer writer
	if host != nil {
		status := host.status
		if host.node != nil {
			status = host.node.Status()
		}
		answer.status(status)
	}
	out.lock.Lock()
	defer out.lock.Unlock()
	answer.bytes = append(answer.bytes, out.bytes...)
	out.bytes = out.bytes[:0]
	return answer.bytes
}

func handle(in reader) {
	defer func() {
		if reason := recover(); reason != nil {
			out.fail(reason)
		}
	}()
	event, _ := in.u8(), in.u32()
	if event == eventDescribe {
		describeLibrary()
		return
	}
	if event == eventStop {
		if node, ok := host.node.(Stopper); ok {
			node.Stop()
		}
		return
	}
	now := in.u64()
	switch {
	case event == eventStart:
		host = &Host{clock: clock{time.Now(), now}}
		s := readStart(host, &in)
		host.status = Status{Term: s.Term, Vote: s.Vote, Commit: s.Commit}
		host.node = library.Start(host, s)
	case event == eventStored && isAwaited(&in):
	case event == eventWake:
		// The timers of the program have woken it up already.
	case host.node != nil:
		act(host, event, &in)
	case slices.Contains(refusable, event):
		out.refuse(out.event)
	}
}

// isAwaited says whether a goroutine waits for this write, and lets it continue. Otherwise, the number remains to be
// read.
func isAwaited(in *reader) bool {
	number := (&reader{in.bytes}).u32()
	out.lock.Lock()
	done, ok := waiting[number]
	delete(waiting, number)
	out.lock.Unlock()
	if ok {
		close(done)
	}
	return ok
}
