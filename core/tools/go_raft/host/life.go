package host

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strconv"

	"github.com/tetratelabs/wazero/sys"

	"orrery/goraft/guest/wire"
)

const (
	millisecond = int64(1e6) // The guest's clock counts nanoseconds, and Orrery's milliseconds.
	never       = int64(math.MaxInt64)
)

// A life is the member from one start to the next.
type life struct {
	*process
	me, members int
	random      *rand.Rand
	shared      *wire.Shared // nil until the guest says hello
	raft        value        // what Make returned
	failed      bool

	now      int64 // Orrery's time
	clock    int64 // the guest's, which lags while it catches up with folded timers
	skew     int64 // of the wall clock
	lastWake int64 // the guest's time when a timer last woke it
	timer    timer // the one that is set in Orrery

	pending bool    // the latest event has not been given to the guest yet
	inputs  []input // for the guest to read
	payload [2][]byte

	effects   []byte // of this step, each followed by a comma
	output    []byte // of this step
	acted     bool   // the guest has sent, saved or applied since the last timer
	isIdle    bool   // the last timer made it do none of that
	unchecked bool   // the guest's state may have changed since GetState was called

	network
	service
	scheduler
	view
	tracer *tracer // nil unless the debugger asked
}

type timer struct {
	name string
	due  int64
}

type input struct {
	kind    wire.InputKind
	number  int
	payload [2][]byte
}

func newLife(p *process) *life {
	start := p.event
	l := &life{process: p, me: start.me, members: start.members, now: start.now, clock: start.now * millisecond}
	l.random = rand.New(rand.NewPCG(start.seed, uint64(start.me)))
	// Students seed math/rand from time.Now, and would otherwise get the same timeouts on every member.
	l.skew = l.random.Int64N(millisecond)
	l.timer.due = never
	l.network = newNetwork(start.seed)
	l.scheduler = l.newScheduler()
	l.view = view{first: 1}
	if start.trace {
		l.tracer = newTracer()
	}
	l.startService(start.state, start.snapshot)
	l.give(wire.Boot, 0, start.state, start.snapshot)
	l.begin("Make", 0)
	return l
}

// drawn returns a setting, or one of the choices if the user has not set it.
func (l *life) drawn(setting int, choices ...int) int {
	if choice := choices[l.random.IntN(len(choices))]; setting < 0 {
		return choice
	}
	return setting
}

func (l *life) give(kind wire.InputKind, number int, x, y []byte) {
	l.inputs = append(l.inputs, input{kind, number, [2][]byte{x, y}})
}

// idle runs when every goroutine is blocked. It returns when the guest has an input or a timer is due, and until then
// replies to Orrery and reads events. The deadline is that of the earliest Go timer.
func (l *life) idle(deadline int64) {
	l.drain()
	l.shared.Epoch++
	// Real timers are not finer than a millisecond, and Sleep(10) would otherwise wake 100,000 times in each.
	deadline = max(deadline, l.lastWake+millisecond)
	for len(l.inputs) == 0 {
		if deadline/millisecond <= l.now {
			l.clock = max(l.clock, deadline)
			l.lastWake, l.isIdle, l.acted = l.clock, true, false
			return
		}
		l.clock = max(l.clock, l.now*millisecond)
		switch {
		case l.pending:
			l.pending = false
			l.handleEvent()
		case l.expireCalls():
		case l.unchecked && l.raft.isValid() && !l.isOpen("GetState"):
			l.unchecked = false
			l.give(wire.GetState, 0, nil, nil)
			l.begin("GetState", 0)
		default:
			l.endStep(deadline)
		}
	}
}

func (l *life) handleEvent() {
	if !l.raft.isValid() { // The course's network does not know a server until Make has returned.
		return
	}
	switch l.event.on {
	case "message":
		l.receive(&l.event)
	case "ask":
		l.ask(l.event.ask)
	}
}

func (l *life) endStep(deadline int64) {
	l.checkDeadlock()
	l.show()
	l.setTimer(l.nextTimer(deadline))
	l.reply()
	if l.next(); l.ended || l.event.on == "start" {
		panic(sys.NewExitError(discarded))
	}
	l.now, l.pending, l.spawns = max(l.now, l.event.now), true, 0
	if l.event.on == "timer" {
		// A script can fire a timer early.
		if l.timer.due != never {
			l.now = max(l.now, l.timer.due)
		}
		l.timer = timer{due: never}
	}
}

// nextTimer folds the timers of a Raft that polls, which would otherwise be most of all steps. After a timer that had
// no effect, the next step comes a few dozen milliseconds later and runs all timers up to then, each at its own time
// on the guest's clock. Their effects are late by that much, like messages on the course's unreliable network.
func (l *life) nextTimer(deadline int64) timer {
	next := timer{"timer", never}
	if deadline != never {
		next.due = deadline / millisecond
	}
	resume := l.nextResume()
	if l.isIdle && !l.acted {
		next.due = max(next.due, min(l.now+25+l.random.Int64N(21), resume))
	}
	if next.due >= resume {
		next.name = "pause"
	}
	if due := l.nextExpiry(); due < next.due {
		next = timer{"call", due}
	}
	if due := l.nextDeadlockCheck(); due < next.due {
		next = timer{"timer", due}
	}
	return next
}

func (l *life) setTimer(next timer) {
	if next == l.timer || next.due == never && l.timer.due == never {
		return
	}
	if l.timer.due != never && (next.due == never || next.name != l.timer.name) {
		l.emit(`{"set":"`, l.timer.name, `","ms":null}`)
	}
	if next.due != never {
		next.due = min(next.due, l.now+1e8)
		l.emit(`{"set":"`, next.name, `","ms":`, strconv.FormatInt(next.due-l.now, 10), `}`)
	}
	l.timer = next
}

func (l *life) emit(parts ...string) {
	for _, part := range parts {
		l.effects = append(l.effects, part...)
	}
	l.effects = append(l.effects, ',')
}

// act notes that the guest did something that other members or the tester can see.
func (l *life) act() { l.acted, l.unchecked = true, true }

func (l *life) reply() {
	if l.tracer != nil {
		l.emitTrace()
	}
	if len(l.output) > 0 {
		l.Log.Write(l.output)
	}
	line := append(make([]byte, 0, len(l.effects)+3), '[')
	line = append(line, l.effects[:max(len(l.effects)-1, 0)]...)
	l.Replies.Write(append(line, ']', '\n'))
	l.effects, l.output = l.effects[:0], l.output[:0]
}

// request implements sim.Send.
func (l *life) request(stack []uint64) int {
	op, a, b := wire.Op(stack[0]), int(int64(stack[3])), int(int64(stack[4]))
	x, y := l.memory.bytes(uint32(stack[5]), uint32(stack[6])), l.memory.bytes(uint32(stack[7]), uint32(stack[8]))
	if op == wire.Hello {
		l.hello(uint32(a))
	}
	l.drain()
	g := l.goroutineAt(uint32(stack[1]), uint32(stack[2]))
	switch op {
	case wire.Fetch:
		copy(x, l.payload[0])
		copy(y, l.payload[1])
	case wire.Made:
		l.raft, l.unchecked = l.memory.dynamic(uint32(a), true), true
		l.reader = g
		l.end("Make", 0)
	case wire.Call:
		return l.call(g, a, string(x), y)
	case wire.Reply:
		l.respond(a, x)
	case wire.Save:
		l.save(x, y)
	case wire.Applied:
		return l.applied(a, string(x))
	case wire.Snapped:
		l.end("Snapshot", 0)
	case wire.Install:
		l.install(a, x)
	case wire.Started:
		l.started(a, b == 1)
	case wire.Observe:
		l.observer = g
	case wire.State:
		l.term, l.isLeader, l.isStale = max(a, 0), b == 1, true
		l.end("GetState", 0)
	default:
		return l.schedule(g, op, a, b)
	}
	return 0
}

func (l *life) hello(address uint32) {
	l.shared = l.memory.shared(address)
	l.shared.Me, l.shared.Members = uint32(l.me), uint32(l.members)
	l.memory.findNames(l.shared.SampleType, l.shared.SampleName)
}

// position returns "raft.go:52", or "" for site 0.
func (p *process) position(site int) string {
	if site == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d", p.manifest.Files[p.manifest.Sites[site].File].Name, p.manifest.Sites[site].Line)
}
