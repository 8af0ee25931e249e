//go:build wasip1

// Package sim connects the guest to the host. The builder inserts calls to it into its copy of the student's code.
//
// The guest has one thread, but the garbage collector can switch goroutines at any call or allocation. So state that
// the guest packages share needs a lock, like any other.
package sim

import (
	"os"
	"reflect"
	"runtime"
	"sync"
	"time"
	"unsafe"

	"orrery/goraft/guest/wire"
)

var Shared wire.Shared

// OnSave runs after each method that may have changed a persister.
var OnSave = func() {}

//go:wasmimport orrery request
//go:noescape
func request(op, g, goroutine uint32, a, b int64, x unsafe.Pointer, xSize uint32, y unsafe.Pointer, ySize uint32) int32

// currentG returns the runtime's descriptor of the running goroutine.
func currentG() unsafe.Pointer

func init() {
	// The layout of g depends on the Go version. Package initialization runs on goroutine 1, whose status is 2
	// (running), and the status is followed by a zero word and the ID.
	for *(*[2]uint64)(unsafe.Add(currentG(), Shared.StatusAt)) != [2]uint64{2, 1} {
		if Shared.StatusAt += 8; Shared.StatusAt > 400 {
			panic("Orrery does not know the goroutines of " + runtime.Version() + "; set ORRERY_GO to Go 1.27")
		}
	}
	sample := any(&Shared)
	Shared.SampleType = *(*uint32)(unsafe.Pointer(&sample))
	Shared.SampleName = uint32(Address(unsafe.StringData(reflect.TypeOf(sample).String())))
	Tell(wire.Hello, Address(&Shared), 0)
}

func Address[T any](pointer *T) int { return int(uintptr(unsafe.Pointer(pointer))) }

// Send makes a request of the host.
func Send(op wire.Op, a, b int, x, y []byte) int {
	g := currentG()
	return int(request(uint32(op), uint32(uintptr(g)), *(*uint32)(unsafe.Add(g, Shared.StatusAt+8)), int64(a), int64(b),
		unsafe.Pointer(unsafe.SliceData(x)), uint32(len(x)), unsafe.Pointer(unsafe.SliceData(y)), uint32(len(y))))
}

func Tell(op wire.Op, a, b int) int { return Send(op, a, b, nil, nil) }

// At records that the running goroutine begins a statement.
//
//go:noinline
func At(site uint32) {
	if Shared.Count >= uint32(len(Shared.Lines)) {
		Tell(wire.Drain, 0, 0)
	}
	g := currentG()
	line := &Shared.Lines[Shared.Count]
	line.G, line.Goroutine, line.Site = uint32(uintptr(g)), *(*uint32)(unsafe.Add(g, Shared.StatusAt+8)), site
	Shared.Count++
}

// Point lets the host pause the goroutine. WebAssembly has no time slices, so without pauses every event would be
// handled to its end, and no race between two events could occur.
func Point(place wire.Place) {
	if ms := Tell(wire.Point, int(place), 0); ms == wire.Yield {
		runtime.Gosched()
	} else if ms > 0 {
		time.Sleep(time.Duration(ms) * time.Millisecond)
		Tell(wire.Resume, 0, 0)
	}
}

// Channel precedes a statement that sends, receives or selects.
func Channel() { Point(wire.BeforeChannel) }

// Go precedes a go statement.
func Go() { Tell(wire.Spawn, runtime.NumGoroutine(), 0) }

// Salted wraps the argument of rand.Seed. In the course all servers share one generator, so they draw different
// timeouts even if each seeds it with the same number, such as time.Now().Unix().
func Salted(seed int64) int64 { return seed + int64(Shared.Salt) }

// Variable wraps the argument of os.Getenv, and fetches that variable. The guest starts without the user's environment,
// so that the host learns which variables matter, and the others cannot reach a saved run.
func Variable(name string) string {
	if _, isSet := os.LookupEnv(name); isSet {
		return name
	}
	key := unsafe.Slice(unsafe.StringData(name), len(name))
	if size := Send(wire.Variable, 0, 0, key, nil); size >= 0 {
		value := make([]byte, size)
		Send(wire.Variable, 0, 0, key, value)
		os.Setenv(name, string(value))
	}
	return name
}

// Variables wraps the argument of os.ExpandEnv.
func Variables(text string) string {
	os.Expand(text, Variable)
	return text
}

var (
	saver     unsafe.Pointer // the goroutine that is in a method of the persister
	reporting sync.Mutex     // keeps an older state from being reported after a newer one
)

// BeginSave and EndSave surround each method that may change a persister. An inner method does nothing in them,
// because it may run with the persister locked.
func BeginSave() (isInner bool) {
	if isInner = saver == currentG(); !isInner {
		Point(wire.BeforeSave)
		saver = currentG()
	}
	return isInner
}

func EndSave(isInner bool) {
	if !isInner {
		saver = nil
		reporting.Lock()
		defer reporting.Unlock()
		OnSave()
	}
}

// A Loop counts the iterations of one loop since time last passed.
type Loop struct{ epoch, turns uint32 }

// Turn begins an iteration. The virtual clock stands still while a goroutine runs, so a busy wait has to sleep.
func (l *Loop) Turn(site uint32) {
	At(site)
	if l.epoch != Shared.Epoch {
		*l = Loop{epoch: Shared.Epoch}
	}
	if l.turns++; l.turns%wire.TurnsPerCheck == 0 {
		time.Sleep(time.Duration(Tell(wire.Turns, int(site), int(l.turns))) * time.Millisecond)
	}
}
