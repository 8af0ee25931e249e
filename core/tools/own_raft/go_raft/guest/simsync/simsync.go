//go:build wasip1

// Package simsync replaces "sync" in the student's files. Its locks are pause points, and tell the host which
// goroutines hold them and wait for them.
package simsync

import (
	"io"
	"sync"
	"time"

	"orrery/goraft/guest/sim"
	"orrery/goraft/guest/wire"
)

// Cond.Wait joins the waiters before it unlocks, so a pause in Unlock loses no signal.
type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

func NewCond(l Locker) *Cond                             { return sync.NewCond(l) }
func OnceFunc(f func()) func()                           { return sync.OnceFunc(f) }
func OnceValue[T any](f func() T) func() T               { return sync.OnceValue(f) }
func OnceValues[T, U any](f func() (T, U)) func() (T, U) { return sync.OnceValues(f) }

// Opts lets this package replace the popular go-deadlock too. The host finds deadlocks, so the settings do nothing.
var Opts struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool

	DeadlockTimeout     time.Duration
	OnPotentialDeadlock func()
	MaxMapSize          int
	LogBuf              io.Writer
}

type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock()         { lock(sim.Address(m), m.inner.TryLock, m.inner.Lock) }
func (m *Mutex) TryLock() bool { return try(sim.Address(m), m.inner.TryLock) }
func (m *Mutex) Unlock()       { m.inner.Unlock(); unlocked(sim.Address(m)) }

type RWMutex struct{ inner sync.RWMutex }

func (m *RWMutex) Lock()           { lock(sim.Address(m), m.inner.TryLock, m.inner.Lock) }
func (m *RWMutex) TryLock() bool   { return try(sim.Address(m), m.inner.TryLock) }
func (m *RWMutex) Unlock()         { m.inner.Unlock(); unlocked(sim.Address(m)) }
func (m *RWMutex) RLock()          { lock(sim.Address(m), m.inner.TryRLock, m.inner.RLock) }
func (m *RWMutex) TryRLock() bool  { return try(sim.Address(m), m.inner.TryRLock) }
func (m *RWMutex) RUnlock()        { m.inner.RUnlock(); unlocked(sim.Address(m)) }
func (m *RWMutex) RLocker() Locker { return (*reader)(m) }

type reader RWMutex

func (r *reader) Lock()   { (*RWMutex)(r).RLock() }
func (r *reader) Unlock() { (*RWMutex)(r).RUnlock() }

func try(address int, tryLock func() bool) bool {
	sim.Point(wire.BeforeLock)
	if !tryLock() {
		return false
	}
	sim.Tell(wire.Locked, address, 0)
	return true
}

func lock(address int, tryLock func() bool, wait func()) {
	if !try(address, tryLock) {
		sim.Tell(wire.Blocked, address, 0)
		wait()
		sim.Tell(wire.Locked, address, 0)
	}
}

func unlocked(address int) {
	sim.Tell(wire.Unlocked, address, 0)
	sim.Point(wire.AfterUnlock)
}
