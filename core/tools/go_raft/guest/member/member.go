//go:build wasip1

// Package member is the main program of the guest. It does what the course's tester does for one server: it creates
// the Raft, reads applyCh, and calls Start, GetState and Snapshot. The host decides when, and checks the results.
package member

import (
	"fmt"
	"os"
	"reflect"
	"runtime/debug"
	"unsafe"

	"orrery/goraft/guest/labgob"
	"orrery/goraft/guest/labrpc"
	"orrery/goraft/guest/sim"
	"orrery/goraft/guest/wire"
)

// Raft has the methods that every edition of the lab requires.
type Raft interface {
	Start(command any) (int, int, bool)
	GetState() (int, bool)
}

type Persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

var raft Raft

// Run never returns. Its arguments are the student's Make and MakePersister.
func Run[R Raft, P Persister, M any](makeRaft func([]*labrpc.ClientEnd, int, P, chan M) R, makePersister func() P) {
	debug.SetMaxStack(4 << 20) // Endless recursion must end before the memory does.
	inputs, probes := os.NewFile(wire.InputFile, "orrery"), make(chan struct{}, 1)
	go observe(probes)
	for input := new(wire.Input); ; {
		if _, err := inputs.Read(unsafe.Slice((*byte)(unsafe.Pointer(input)), unsafe.Sizeof(*input))); err != nil {
			panic(err)
		}
		number, x, y := int(input.Number), make([]byte, input.Sizes[0]), make([]byte, input.Sizes[1])
		if len(x)+len(y) > 0 {
			sim.Send(wire.Fetch, 0, 0, x, y)
		}
		switch input.Kind {
		case wire.Boot:
			go boot(makeRaft, makePersister(), x, y)
		case wire.Request:
			go labrpc.Serve(raft, number, string(x), y)
		case wire.Response:
			labrpc.Finish(number, x)
		case wire.Timeout:
			labrpc.Finish(number, nil)
		case wire.Start:
			go start(number, string(x))
		case wire.GetState:
			probes <- struct{}{}
		}
	}
}

func boot[R Raft, P Persister, M any](
	makeRaft func([]*labrpc.ClientEnd, int, P, chan M) R, persister P, state, snapshot []byte,
) {
	if len(state)+len(snapshot) > 0 {
		restore(persister, state, snapshot)
	}
	sim.OnSave = func() { sim.Send(wire.Save, 0, 0, persister.ReadRaftState(), persister.ReadSnapshot()) }
	applyCh := make(chan M)
	// The course's tester starts to read applyCh only after Make has returned.
	raft = makeRaft(labrpc.Peers(int(sim.Shared.Members)), int(sim.Shared.Me), persister, applyCh)
	sim.At(0)
	sim.Tell(wire.Made, sim.Address(&raft), 0)
	fields := fieldsOf(reflect.TypeFor[M]())
	for message := range applyCh {
		serve(applyMsg{reflect.ValueOf(message), fields})
		sim.At(0)
	}
}

func restore(persister any, state, snapshot []byte) {
	switch p := persister.(type) {
	case interface{ SaveStateAndSnapshot(_, _ []byte) }:
		p.SaveStateAndSnapshot(state, snapshot)
	case interface{ Save(_, _ []byte) }:
		p.Save(state, snapshot)
	default:
		panic("the persister has neither Save(state, snapshot) nor SaveStateAndSnapshot(state, snapshot)")
	}
}

// observe has its own goroutine because GetState may block.
func observe(probes chan struct{}) {
	sim.Tell(wire.Observe, 0, 0)
	for range probes {
		term, isLeader := raft.GetState()
		sim.At(0)
		sim.Tell(wire.State, term, integer(isLeader))
	}
}

func start(number int, command string) {
	_, _, isLeader := raft.Start(command)
	sim.Tell(wire.Started, number, integer(isLeader))
}

func integer(b bool) int {
	if b {
		return 1
	}
	return 0
}

// An applyMsg is read by reflection, because its type is the student's and its fields depend on the year.
type applyMsg struct {
	value  reflect.Value
	fields map[string]int
}

func fieldsOf(t reflect.Type) map[string]int {
	fields := map[string]int{}
	for i := range t.NumField() {
		fields[t.Field(i).Name] = i
	}
	return fields
}

// get returns the zero value if the message has no such field.
func get[T any](m applyMsg, name string) (value T) {
	if i, ok := m.fields[name]; ok {
		value, _ = m.value.Field(i).Interface().(T)
	}
	return value
}

func serve(m applyMsg) {
	if get[bool](m, "SnapshotValid") {
		term, index, snapshot := get[int](m, "SnapshotTerm"), get[int](m, "SnapshotIndex"), get[[]byte](m, "Snapshot")
		if r, ok := raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }); ok {
			sim.Point(wire.BeforeSnapshot)
			if !r.CondInstallSnapshot(term, index, snapshot) {
				return
			}
		}
		sim.Send(wire.Install, index, 0, snapshot, nil)
	} else if get[bool](m, "CommandValid") {
		apply(get[int](m, "CommandIndex"), get[any](m, "Command"))
	}
}

func apply(index int, command any) {
	text, err := labgob.Marshal(&command)
	if err != nil {
		text = wire.AppendBytes(nil, fmt.Append(nil, command))
	}
	size := sim.Send(wire.Applied, index, 0, text, nil)
	if size == 0 {
		return
	}
	snapshot := make([]byte, size)
	sim.Send(wire.Fetch, 0, 0, snapshot, nil)
	if r, ok := raft.(interface{ Snapshot(int, []byte) }); ok {
		sim.Point(wire.BeforeSnapshot)
		r.Snapshot(index, snapshot)
	}
	sim.Tell(wire.Snapped, 0, 0)
}
