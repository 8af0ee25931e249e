//go:build wasip1

// Package member is the main program of the guest. It does what the course's tester does for one server: it creates
// the Raft, reads applyCh, and calls Start, GetState and Snapshot. The host decides when, and checks the results.
package member

import (
	"fmt"
	"os"
	"reflect"
	"runtime/debug"

	"orrery/goraft/guest/labgob"
	"orrery/goraft/guest/labrpc"
	"orrery/goraft/guest/sim"
	"orrery/goraft/guest/wire"
)

// Raft has the methods that every edition of the lab requires.
type Raft interface {
	GetState() (int, bool)
}

// A Starter also has Start. Its C is any, or the student's own name for that.
type Starter[C any] interface {
	Raft
	Start(command C) (int, int, bool)
}

type Persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

var raft Raft

// ReadsDuringMake is set for the tester of 2020. Later ones start to read applyCh only after Make has returned.
var ReadsDuringMake bool

// Run never returns. Its arguments are the student's Make and MakePersister.
func Run[R Starter[C], P Persister, M, C any](
	makeRaft func([]*labrpc.ClientEnd, int, P, chan M) R, makePersister func() P,
) {
	debug.SetMaxStack(4 << 20) // Endless recursion must end before the memory does.
	probes := make(chan struct{}, 1)
	go observe(probes)
	readInputs(func(kind wire.InputKind, number int, x, y []byte) {
		switch kind {
		case wire.Boot:
			go boot(makeRaft, makePersister(), x, y)
			sim.At(0)
		case wire.Request:
			go labrpc.Serve(raft, number, string(x), y)
		case wire.Response:
			labrpc.Finish(number, x)
		case wire.Timeout:
			labrpc.Finish(number, nil)
		case wire.Start:
			go start[C](number, string(x))
		case wire.GetState:
			probes <- struct{}{}
		}
	})
}

// WithoutOptions adapts a Make to which the student has added optional arguments.
func WithoutOptions[R, P, C, O any](
	makeRaft func([]*labrpc.ClientEnd, int, P, C, ...O) R,
) func([]*labrpc.ClientEnd, int, P, C) R {
	return func(peers []*labrpc.ClientEnd, me int, persister P, applyCh C) R {
		return makeRaft(peers, me, persister, applyCh)
	}
}

// readInputs waits in the runtime's network poller, which is the only way for the host to wake a goroutine.
func readInputs(handle func(kind wire.InputKind, number int, x, y []byte)) {
	file, err := os.NewFile(wire.InputFile, "orrery").SyscallConn()
	if err == nil {
		err = file.Read(func(uintptr) (done bool) {
			for waiting := 2; waiting > 1; {
				if waiting = sim.Tell(wire.Next, 0, 0); waiting > 0 {
					input := sim.Shared.Input
					x, y := fetch(int(input.Sizes[0]), int(input.Sizes[1]))
					handle(input.Kind, int(input.Number), x, y)
				}
			}
			return false
		})
	}
	panic(err)
}

// fetch returns nil for an empty string, as an unused persister does.
func fetch(xSize, ySize int) (x, y []byte) {
	if xSize > 0 {
		x = make([]byte, xSize)
	}
	if ySize > 0 {
		y = make([]byte, ySize)
	}
	if xSize+ySize > 0 {
		sim.Send(wire.Fetch, 0, 0, x, y)
	}
	return x, y
}

func boot[R Raft, P Persister, M any](
	makeRaft func([]*labrpc.ClientEnd, int, P, chan M) R, persister P, state, snapshot []byte,
) {
	if len(state)+len(snapshot) > 0 {
		restore(persister, state, snapshot)
	}
	sim.OnSave = func() { sim.Send(wire.Save, 0, 0, persister.ReadRaftState(), persister.ReadSnapshot()) }
	applyCh := make(chan M)
	fields := fieldsOf(reflect.TypeFor[M]())
	readApplyCh := func() {
		for message := range applyCh {
			serve(applyMsg{reflect.ValueOf(message), fields})
			sim.At(0)
		}
	}
	if ReadsDuringMake {
		go readApplyCh()
	}
	raft = makeRaft(labrpc.Peers(int(sim.Shared.Members)), int(sim.Shared.Me), persister, applyCh)
	sim.At(0)
	sim.Tell(wire.Made, sim.Address(&raft), integer(hasSnapshotFields(fields)))
	if !ReadsDuringMake {
		readApplyCh()
	}
}

func restore(persister any, state, snapshot []byte) {
	switch p := persister.(type) {
	case interface{ SaveStateAndSnapshot(_, _ []byte) }:
		p.SaveStateAndSnapshot(state, snapshot)
	case interface{ Save(_, _ []byte) }:
		p.Save(state, snapshot)
	case interface { // as in the oldest editions
		SaveRaftState([]byte)
		SaveSnapshot([]byte)
	}:
		p.SaveRaftState(state)
		p.SaveSnapshot(snapshot)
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

func start[C any](number int, command any) {
	_, _, isLeader := raft.(Starter[C]).Start(command.(C))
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

// hasSnapshotFields reports whether snapshots have the course's form. In 2020, each student designed their own.
func hasSnapshotFields(fields map[string]int) bool {
	for _, name := range []string{"SnapshotValid", "Snapshot", "SnapshotIndex"} {
		if _, ok := fields[name]; !ok {
			return false
		}
	}
	return true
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
		if r, ok := raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }); ok && sim.Shared.OffersSnapshots {
			sim.Point(wire.BeforeSnapshot)
			if !r.CondInstallSnapshot(term, index, snapshot) {
				return
			}
		}
		sim.Send(wire.Install, index, 0, snapshot, nil)
	} else if get[bool](m, "CommandValid") {
		apply(get[int](m, "CommandIndex"), get[any](m, "Command"))
	} else if _, isNew := m.fields["CommandValid"]; !isNew && !get[bool](m, "UseSnapshot") { // the oldest editions
		apply(get[int](m, "Index"), get[any](m, "Command"))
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
	sim.Send(wire.Compact, 0, 0, snapshot, nil)
	if r, ok := raft.(interface{ Snapshot(int, []byte) }); ok {
		sim.Point(wire.BeforeSnapshot)
		r.Snapshot(index, snapshot)
	}
	sim.Tell(wire.Snapped, 0, 0)
}
