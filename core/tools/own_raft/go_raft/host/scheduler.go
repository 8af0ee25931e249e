package host

import (
	"fmt"
	"slices"
	"strings"

	"orrery/goraft/guest/wire"
	"orrery/goraft/program"
)

// scheduler follows the guest's goroutines, pauses them, and stops those that run wild. It counts iterations and
// goroutines, and measures no real time, so each of its verdicts replays.
type scheduler struct {
	pauses, longestPause int
	visits               []int32 // by site and place
	spins                []bool  // by site: the loop is a busy wait

	goroutines map[uint32]*goroutine // by the address of their g, which the runtime reuses
	running    *goroutine            // the last one to begin a statement
	observer   *goroutine            // calls GetState
	reader     *goroutine            // calls Make, then reads applyCh
	sendSite   int                   // the latest send, the likely source of a message on applyCh
	paused     []*goroutine
	spawnSite  int // the latest go statement
	spawns     int // in this step

	holds   []hold
	blocked []*goroutine
	open    []testerCall
	checked int64 // when checkDeadlock last looked
}

// A location is a goroutine's statement, and its latest statements that call a function of the student's.
type location struct {
	site  int
	calls [8]int32 // the newest first
}

// callerAt returns the statement that called the function of a location, or 0.
func (p *process) callerAt(at location) int {
	for _, site := range at.calls {
		if int(site) != at.site && slices.Contains(p.manifest.Sites[site].Calls, p.manifest.Sites[at.site].Function) {
			return int(site)
		}
	}
	return 0
}

// positionAndCaller names the caller too, because a lock is often taken in a getter or a wrapper.
func (p *process) positionAndCaller(at location) string {
	if caller := p.callerAt(at); caller != 0 {
		return fmt.Sprintf("%s (called from %s)", p.position(at.site), p.position(caller))
	}
	return p.position(at.site)
}

// waitingAt returns where a blocked goroutine waits. In time.Sleep(timeout()), the last statement that it began is the
// helper's, which has returned since.
func (p *process) waitingAt(g *goroutine) location {
	canWait := func(site program.Site) bool {
		switch {
		case g.calling != "":
			return slices.Contains(site.Calls, "Call")
		case g.lock != 0:
			return slices.Contains(site.Calls, "Lock") || slices.Contains(site.Calls, "RLock") || site.Wait != ""
		}
		return site.Wait != "" || g.resume != 0 || g.loop == g.site
	}
	at := g.location
	for range at.calls {
		if canWait(p.manifest.Sites[at.site]) {
			return at
		}
		if at.site = p.callerAt(at); at.site == 0 {
			break
		}
	}
	return g.location
}

type goroutine struct {
	address, id uint32
	first       int
	location

	calling string // the method of its open Call
	peer    int
	lock    uint32 // that it is blocked on
	since   int64  // when it blocked on that
	place   wire.Place
	resume  int64 // when its pause ends, or 0
	loop    int   // the site of the busy wait that it last slept in
	spun    int64 // when it did so

	isRetrying bool // its latest Call began as soon as another to that peer had returned
}

// siteFacts are computed once for each site.
type siteFacts struct {
	topic topic // of its pauses: the function's name, which an edit seldom changes
	sends bool  // on what may be applyCh
	calls bool  // a function of the student's
}

func appliesByName(site program.Site) bool {
	return strings.Contains(strings.ToLower(site.Sends), "appl")
}

func factsOf(sites []program.Site) []siteFacts {
	facts, declared := make([]siteFacts, len(sites)), map[string]bool{}
	mayApply := func(site program.Site) bool { return site.Sends != "" }
	for _, site := range sites {
		if declared[site.Function] = true; appliesByName(site) {
			mayApply = appliesByName
		}
	}
	for i, site := range sites {
		facts[i] = siteFacts{topicOf(site.Function), mayApply(site),
			slices.ContainsFunc(site.Calls, func(name string) bool { return declared[name] })}
	}
	return facts
}

const (
	mostGoroutines  = 10_000
	mostSpawns      = 50_000
	mostTurns       = 10_000    // before a loop is taken for a busy wait
	mostClosedTurns = 2_000_000 // before a loop that cannot be waiting is taken for endless
	spinSleep       = 5
)

func (l *life) newScheduler() scheduler {
	return scheduler{
		pauses:       l.dice.drawn("pauses", l.settings.Pauses, 0, 30, 100, 300),
		longestPause: l.dice.drawn("longest pause", l.settings.LongestPause, 5, 30, 150),
		visits:       make([]int32, len(l.manifest.Sites)*int(wire.Places)),
		spins:        make([]bool, len(l.manifest.Sites)),
		goroutines:   map[uint32]*goroutine{},
		running:      &goroutine{},
		reader:       &goroutine{},
	}
}

func (l *life) goroutineAt(address, id uint32) *goroutine {
	if l.running.id == id {
		return l.running
	}
	g := l.goroutines[address]
	if g == nil || g.id != id {
		g = &goroutine{address: address, id: id}
		l.goroutines[address] = g
	}
	return g
}

func (l *life) isAlive(g *goroutine) bool {
	const dead = 6
	status := g.address + l.shared.StatusAt
	return l.memory.word(status) != dead && l.memory.word(status+8) == g.id
}

// drain reads the statements that the guest has recorded.
func (l *life) drain() {
	if l.shared == nil {
		return
	}
	for _, line := range l.shared.Lines[:min(int(l.shared.Count), len(l.shared.Lines))] {
		g, site := l.goroutineAt(line.G, line.Goroutine), int(line.Site)
		if l.running, g.site = g, site; g.first == 0 || site == 0 {
			g.first = site
		}
		if l.sites[site].calls && g.calls[0] != int32(site) {
			copy(g.calls[1:], g.calls[:])
			g.calls[0] = int32(site)
		}
		if l.sites[site].sends {
			l.sendSite = site
		}
		if l.tracer != nil && g != l.observer && site != 0 {
			l.tracer.ran(l.manifest.Sites[site])
		}
	}
	l.shared.Count = 0
}

func (l *life) nameOf(g *goroutine) string {
	name := l.manifest.Sites[g.first].Function
	switch {
	case g.first == 0:
		return "the tester"
	case g == l.reader || g == l.observer:
		return "the tester's call of " + name
	}
	return name
}

func (l *life) schedule(g *goroutine, op wire.Op, a, b int) int {
	switch op {
	case wire.Point:
		return l.point(g, wire.Place(a))
	case wire.Resume:
		l.note(g.site, "%s resumes %s", l.nameOf(g), l.placeOf(g))
		if g.place == wire.AfterCall {
			l.returned[g.peer] = l.now
		}
		l.paused, g.resume = slices.DeleteFunc(l.paused, func(other *goroutine) bool { return other == g }), 0
		if l.unchecked = true; l.sites[g.site].sends {
			l.sendSite = g.site
		}
	case wire.Blocked:
		g.lock, g.since, l.blocked = uint32(a), l.now, append(l.blocked, g)
	case wire.Locked:
		l.locked(g, uint32(a))
	case wire.Unlocked:
		l.unlocked(g, uint32(a))
	case wire.Spawn:
		l.spawn(g, a)
	case wire.Turns:
		return l.turns(g, a, b)
	}
	return 0
}

// point decides whether to pause. The chance falls with each visit, so that pauses go to rare paths such as
// InstallSnapshot and not to a loop that polls.
func (l *life) point(g *goroutine, place wire.Place) int {
	if delay := l.retryDelay(g); place == wire.AfterCall && delay > 0 {
		return l.pause(g, place, delay, ", because it retries without waiting")
	}
	isCondWait := place == wire.AfterUnlock && l.manifest.Sites[g.site].Wait != ""
	isRestoring := place == wire.BeforeSave && g.site == 0
	if l.pauses == 0 || g == l.observer || isCondWait || isRestoring || g.id == 1 { // 1 runs the init functions.
		return 0
	}
	visits := &l.visits[g.site*int(wire.Places)+int(place)]
	*visits++
	r := l.dice.roll(l.sites[g.site].topic.and(int(place)))
	if r.below(1000*(8+int(*visits))) >= 8*l.pauses {
		if r.below(8) == 0 {
			return wire.Yield
		}
		return 0
	}
	return l.pause(g, place, int64(1+r.below(l.longestPause)), "")
}

// pause returns how long the goroutine has to sleep.
func (l *life) pause(g *goroutine, place wire.Place, length int64, why string) int {
	g.place, g.resume, l.paused = place, l.now+length, append(l.paused, g)
	l.note(g.site, "%s pauses for %d ms %s%s", l.nameOf(g), length, l.placeOf(g), why)
	return int(max(g.resume-l.clock/millisecond, 1))
}

func (l *life) placeOf(g *goroutine) string {
	lock := l.lockName(g.site)
	return [...]string{
		wire.BeforeLock:     "before it locks " + lock,
		wire.AfterUnlock:    "after it unlocks " + lock,
		wire.BeforeChannel:  "before a channel operation",
		wire.BeforeCall:     "before Call sends its request",
		wire.AfterCall:      "before Call returns",
		wire.BeforeSave:     "before it saves",
		wire.BeforeSnapshot: "before it hands a snapshot to Raft",
	}[g.place]
}

func (l *life) nextResume() int64 {
	next := never
	for _, g := range l.paused {
		next = min(next, g.resume)
	}
	return next
}

func (l *life) spawn(g *goroutine, alive int) {
	l.spawnSite = g.site
	if l.spawns++; l.spawns > mostSpawns {
		l.stop(g.site, "goroutine flood: %d goroutines were started while no time passed, the last by %s", mostSpawns,
			l.nameOf(g))
	} else if alive <= mostGoroutines {
		return
	}
	counts, most := make([]int, len(l.manifest.Sites)), 0
	for _, other := range l.goroutines {
		if other.site != 0 && l.isAlive(other) {
			counts[other.site]++
		}
	}
	crowd := ""
	if most = slices.Index(counts, slices.Max(counts)); counts[most] > mostGoroutines/10 {
		crowd = fmt.Sprintf("; %d of them wait at %s", counts[most], l.position(most))
	}
	l.stop(g.site, "goroutine flood: over %d goroutines are alive, and %s starts another%s", mostGoroutines,
		l.nameOf(g), crowd)
}

// turns lets time pass in a busy wait, which works in real Go because other goroutines preempt it.
func (l *life) turns(g *goroutine, site, count int) int {
	if l.manifest.Sites[site].Closed {
		if count >= mostClosedTurns {
			l.stop(site, "endless loop: this loop in %s has run %d times, and calls nothing that could end it",
				l.manifest.Sites[site].Function, mostClosedTurns)
		}
		return 0
	}
	if !l.spins[site] && count < mostTurns {
		return 0
	} else if !l.spins[site] {
		l.spins[site] = true
		l.note(site, "a loop in %s has run %d times without blocking; it is a busy wait, or endless",
			l.manifest.Sites[site].Function, mostTurns)
	}
	g.loop, g.spun = site, l.now
	return spinSleep
}
