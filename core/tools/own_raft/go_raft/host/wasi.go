package host

import (
	"encoding/binary"

	"github.com/tetratelabs/wazero/sys"
)

// This file implements the WASI calls that Go's runtime needs. Those on files are in files.go.

const (
	wallEpoch  = int64(1_700_000_000e9)
	mostOutput = 64 << 10 // in one step
)

var littleEndian = binary.LittleEndian

func systemCall(name string) func(*life, []uint64) int {
	switch name {
	case "clock_time_get":
		return (*life).readClock
	case "poll_oneoff":
		return (*life).poll
	case "fd_write":
		return (*life).writeOutput
	}
	return func(l *life, stack []uint64) int { return l.rareSystemCall(name, stack) }
}

// readClock ticks a little with each reading, because code may rely on a later time being greater.
func (l *life) readClock(stack []uint64) int {
	if (l.clock+20)/millisecond == l.clock/millisecond {
		l.clock += 20
	}
	time := l.clock + millisecond
	if uint32(stack[0]) == 0 {
		time = wallEpoch + l.skew + l.clock
	}
	littleEndian.PutUint64(l.memory.bytes(uint32(stack[2]), 8), uint64(time))
	return 0
}

// poll is how the host learns that the guest is idle: Go's scheduler passes a timeout other than zero only if no
// goroutine can run.
func (l *life) poll(stack []uint64) int {
	const subscriptionSize, eventSize = 48, 32
	timeout, reader := int64(-1), []byte(nil)
	for i := range uint32(stack[2]) {
		if s := l.memory.bytes(uint32(stack[0])+i*subscriptionSize, subscriptionSize); s[8] == 0 {
			timeout = int64(littleEndian.Uint64(s[24:]))
		} else {
			reader = s
		}
	}
	switch {
	case reader == nil: // the runtime's own sleep, or one in an init function
		l.clock += max(timeout, 0)
	case timeout == 0 || len(l.inputs) > 0:
	case timeout < 0:
		l.idle(never)
	default:
		l.idle(l.clock + timeout)
	}
	out := l.memory.bytes(uint32(stack[1]), eventSize)
	clear(out) // a clock event
	if reader != nil && len(l.inputs) > 0 {
		copy(out, reader[:8])
		out[10] = 1 // readable
	}
	l.memory.put32(stack[3], 1)
	return 0
}

// vector returns the buffer of a read or write. Go always passes one.
func (l *life) vector(stack []uint64) []byte {
	return l.memory.bytes(l.memory.word(uint32(stack[1])), l.memory.word(uint32(stack[1])+4))
}

func (l *life) writeOutput(stack []uint64) int {
	data := l.vector(stack)
	// The end is kept, because that is where a panic is.
	if l.output = append(l.output, data...); len(l.output) > 2*mostOutput {
		l.output = append(append(l.output[:0], "..."...), l.output[len(l.output)-mostOutput:]...)
	}
	l.memory.put32(stack[3], len(data))
	return 0
}

func (l *life) rareSystemCall(name string, stack []uint64) int {
	switch name {
	case "random_get": // It seeds the runtime, and so math/rand, select and the order of maps.
		data := l.memory.bytes(uint32(stack[0]), uint32(stack[1]))
		bits := l.dice.roll(topicOf(name))
		for i := range data {
			data[i] = byte(bits.below(256))
		}
	case "args_sizes_get":
		l.putSizes(stack, []string{l.settings.Argv0})
	case "args_get":
		l.putStrings(stack, []string{l.settings.Argv0})
	case "environ_sizes_get":
		l.putSizes(stack, l.environment())
	case "environ_get":
		l.putStrings(stack, l.environment())
	case "proc_exit":
		panic(sys.NewExitError(uint32(stack[0])))
	case "sched_yield":
	default:
		return l.fileSystemCall(name, stack)
	}
	return 0
}

// environment sets the working directory, as `go test` does. The guest asks for other variables one by one.
func (l *life) environment() []string {
	if l.isLegacy {
		return nil
	}
	return []string{"PWD=" + l.settings.Source.Package}
}

func (l *life) putSizes(stack []uint64, texts []string) {
	size := 0
	for _, text := range texts {
		size += len(text) + 1
	}
	l.memory.put32(stack[0], len(texts))
	l.memory.put32(stack[1], size)
}

func (l *life) putStrings(stack []uint64, texts []string) {
	at := uint32(stack[1])
	for i, text := range texts {
		l.memory.put32(stack[0]+4*uint64(i), int(at))
		at += uint32(copy(l.memory.bytes(at, uint32(len(text)+1)), text+"\x00"))
	}
}
