package host

import (
	"fmt"
	"math"

	"github.com/tetratelabs/wazero/sys"

	"orrery/goraft/guest/wire"
	"orrery/goraft/reads"
)

const (
	millisecond = int64(1e6) // The guest's clock counts nanoseconds, and Orrery's milliseconds.
	never       = int64(math.MaxInt64)

	// GetState is called after anything new, and this often while the members only repeat their heartbeats.
	checkStateEvery = 400
)

// A life is the member from one start to the next.
type life struct {
	*process
	me, members int
	dice        dice
	shared      *wire.Shared // nil until the guest says hello
	raft        value        // what Make returned
	failed      bool
	isLegacy    bool // see legacy.go
	files       map[uint32]*openFile

	now   int64 // Orrery's time
	clock int64 // the guest's, which lags while it catches up with folded timers
	skew  int64 // of the wall clock

	pending bool    // the latest event has not been given to the guest yet
	inputs  []input // for the guest to read
	payload [2][]byte

	effects   []byte // of this step, each followed by a comma
	output    []byte // of this step
	unchecked bool   // the guest's state may have changed since GetState was called
	lastCheck int64  // when that was

	timers
	network
	retries
	service
	scheduler
	view
	readValues
	tracer *tracer // nil unless the debugger asked
}

type input struct {
	kind    wire.InputKind
	number  int
	payload [2][]byte
}

func newLife(p *process) *life {
	start := p.event
	l := &life{process: p, me: start.me, members: start.members, now: start.now, clock: start.now * millisecond}
	l.dice = newDice(start.seed, start.me)
	// Students seed math/rand from time.Now, and would otherwise get the same timeouts on every member.
	l.skew = int64(l.dice.below("skew", int(millisecond)))
	l.timer.due = never
	l.isLegacy, l.files = start.isLegacy, map[uint32]*openFile{}
	l.readValues = readValues{values: map[string]reads.Value{}, recorded: start.recorded, fallback: start.fallback}
	l.network = newNetwork(start.seed)
	l.returned = map[int]int64{}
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

func (l *life) give(kind wire.InputKind, number int, x, y []byte) {
	l.inputs = append(l.inputs, input{kind, number, [2][]byte{x, y}})
}

func (l *life) nextInput() int {
	if len(l.inputs) > 0 {
		next := l.inputs[0]
		l.inputs, l.payload = l.inputs[:copy(l.inputs, l.inputs[1:])], next.payload
		l.shared.Input = wire.Input{Kind: next.kind, Number: uint32(next.number),
			Sizes: [2]uint32{uint32(len(next.payload[0])), uint32(len(next.payload[1]))}}
		return len(l.inputs) + 1
	}
	return 0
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
			l.wake(deadline)
			return
		}
		l.clock, l.awake = max(l.clock, l.now*millisecond), false
		switch {
		case l.pending:
			l.pending = false
			l.handleEvent()
		case l.expireCalls():
		case (l.unchecked || l.now-l.lastCheck >= checkStateEvery) && l.raft.isValid() && !l.isOpen("GetState"):
			l.unchecked, l.lastCheck = false, l.now
			l.give(wire.GetState, 0, nil, nil)
			l.begin("GetState", 0)
		default:
			l.endStep(deadline)
		}
	}
}

func (l *life) handleEvent() {
	if l.isLegacy && !l.raft.isValid() {
		return
	}
	switch l.event.on {
	case "message":
		l.receive(&l.event)
	case "timer":
		if at := l.findCall(l.event.failedCall()); at >= 0 {
			l.finish(at, wire.Timeout, nil)
			l.unchecked = true
		}
	case "ask":
		if l.raft.isValid() {
			l.ask(l.event.ask)
		}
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
	if l.event.on == "timer" && l.event.failedCall() == "" {
		// A script can fire a timer early.
		if l.timer.due != never {
			l.now = max(l.now, l.timer.due)
		}
		l.timer = timer{due: never}
	}
}

func (l *life) emit(parts ...string) {
	for _, part := range parts {
		l.effects = append(l.effects, part...)
	}
	l.effects = append(l.effects, ',')
}

func (l *life) reply() {
	l.showReads()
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
	case wire.Next:
		return l.nextInput()
	case wire.Fetch:
		copy(x, l.payload[0])
		copy(y, l.payload[1])
	case wire.Made:
		l.raft, l.unchecked = l.memory.dynamic(uint32(a), true), true
		if l.reader = g; b == 0 {
			l.withoutSnapshots()
		}
		l.checkRestart()
		l.end("Make", 0)
		l.inputs, l.early = append(l.inputs, l.early...), nil
	case wire.Variable:
		return l.variable(x, y)
	case wire.Call:
		return l.call(g, a, string(x), y)
	case wire.Reply:
		l.respond(a, x)
	case wire.Save:
		l.save(x, y)
	case wire.Applied:
		return l.applied(a, string(x))
	case wire.Compact:
		copy(x, l.nextSnapshot)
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
	l.shared.Salt = uint32(l.dice.below("salt", 1<<30))
	l.shared.OffersSnapshots = l.manifest.CallsCondInstallSnapshot
	if l.memory.findNames(l.shared.SampleType, l.shared.SampleName); !l.memory.isReadable {
		l.note(0, "Orrery cannot show the variables or the log with this version of Go; it can with Go 1.27")
	}
}

// position returns "raft.go:52", or "" for site 0.
func (p *process) position(site int) string {
	if site == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d", p.manifest.Files[p.manifest.Sites[site].File].Name, p.manifest.Sites[site].Line)
}
