package host

import (
	"fmt"
	"slices"
	"strings"
)

// A deadlock is judged by virtual time as well as by the lock graph, because Go lets any goroutine unlock a mutex.
const (
	checkEvery = 500
	cycleLimit = 1000 // for a cycle of locks, or a holder that has exited
	spinLimit  = 4000 // for a holder in a busy wait, which may be waiting for calls
	waitLimit  = 8000 // for anything else
)

type hold struct {
	lock   uint32
	holder *goroutine
	location
	since int64
}

// A testerCall is a call of Make, Start, GetState or Snapshot that has not returned.
type testerCall struct {
	method string
	number int
	since  int64
}

func (l *life) begin(method string, number int) {
	l.open = append(l.open, testerCall{method, number, l.now})
}

func (l *life) end(method string, number int) {
	l.open = slices.DeleteFunc(l.open, func(c testerCall) bool { return c.method == method && c.number == number })
}

func (l *life) isOpen(method string) bool {
	return slices.ContainsFunc(l.open, func(c testerCall) bool { return c.method == method })
}

func (l *life) locked(g *goroutine, lock uint32) {
	if g.lock != 0 {
		l.blocked, g.lock = slices.DeleteFunc(l.blocked, func(other *goroutine) bool { return other == g }), 0
	}
	if g == l.observer && !slices.Contains(l.stateLocks, lock) {
		l.stateLocks = append(l.stateLocks, lock)
	}
	l.holds = append(l.holds, hold{lock, g, g.location, l.now})
}

func (l *life) unlocked(g *goroutine, lock uint32) {
	at := slices.IndexFunc(l.holds, func(h hold) bool { return h.lock == lock && h.holder == g })
	if at < 0 {
		at = slices.IndexFunc(l.holds, func(h hold) bool { return h.lock == lock })
	}
	if at >= 0 {
		l.holds = slices.Delete(l.holds, at, at+1)
	}
}

// holdOf returns the oldest hold of a lock.
func (l *life) holdOf(lock uint32) (hold, bool) {
	for _, h := range l.holds {
		if h.lock == lock {
			return h, true
		}
	}
	return hold{}, false
}

func (l *life) lockName(site int) string {
	if name := l.manifest.Sites[site].Lock; name != "" {
		return name
	}
	return "a lock"
}

func (l *life) nextDeadlockCheck() int64 {
	since := never
	if len(l.blocked) > 0 {
		since = l.blocked[0].since
	}
	if len(l.open) > 0 {
		since = min(since, l.open[0].since)
	}
	if since == never {
		return never
	}
	return max(since, l.checked) + checkEvery
}

func (l *life) checkDeadlock() {
	if l.nextDeadlockCheck() > l.now {
		return
	}
	l.checked = l.now
	// The student's goroutines are preferred, because their lines explain more than the tester's GetState.
	for _, g := range l.blocked {
		isRival := func(other *goroutine) bool { return other != g && other.lock == g.lock }
		if g != l.observer || !slices.ContainsFunc(l.blocked, isRival) {
			l.checkChain(g)
		}
	}
	// A Raft that holds its lock during calls is slow in a partition, but not stuck.
	if len(l.open) > 0 && l.now-l.open[0].since >= waitLimit && len(l.blocked) == 0 && !l.isStalledByCall() {
		l.reportStuckCall(l.open[0])
	}
}

func (l *life) isStalledByCall() bool {
	return slices.ContainsFunc(l.calls, func(c openCall) bool {
		return l.holdsLock(c.caller) || c.caller.first != 0 && l.manifest.Sites[c.caller.first].Function == "Start"
	})
}

func (l *life) holdsLock(g *goroutine) bool {
	return slices.ContainsFunc(l.holds, func(h hold) bool { return h.holder == g })
}

// checkChain follows the holders from a blocked goroutine, until one is not itself waiting for a lock.
func (l *life) checkChain(g *goroutine) {
	var waiters []*goroutine
	var last hold
	age := never
	for ; g.lock != 0 && !slices.Contains(waiters, g); g = last.holder {
		h, isHeld := l.holdOf(g.lock)
		if !isHeld {
			return
		}
		waiters, last, age = append(waiters, g), h, min(age, l.now-max(h.since, g.since))
	}
	isSpinning := g.loop != 0 && l.now-g.spun < checkEvery
	switch {
	case age < cycleLimit:
	case g.lock != 0:
		cycle, site := waiters[slices.Index(waiters, g):], g.site
		if caller := l.callerAt(g.location); len(cycle) == 1 && caller != 0 {
			site = caller // The mistake is to call a function that locks while holding the lock.
		}
		l.stop(site, "deadlock: %s", l.chainText(cycle))
	case !l.isAlive(g) || g.site == 0:
		l.stop(last.site, "deadlock: %s and returned without unlocking", l.chainText(waiters))
	case isSpinning && age >= spinLimit:
		l.stop(g.loop, "endless loop: %s, and has been in the loop at %s for %d s", l.chainText(waiters),
			l.position(g.loop), age/1000)
	case g.calling == "" && age >= waitLimit || l.blocksApplyCh(g) && age >= cycleLimit:
		l.reportBlockedHolder(g, waiters)
	}
}

// blocksApplyCh reports whether a goroutine sends on applyCh while the reader waits for a lock that the sender holds.
func (l *life) blocksApplyCh(g *goroutine) bool {
	site := l.manifest.Sites[l.waitingAt(g).site]
	isSending := appliesByName(site) && !strings.Contains(site.Wait, " or ") && g.resume == 0
	return isSending && l.readerWaitsFor(g)
}

func (l *life) readerWaitsFor(g *goroutine) bool {
	h, isHeld := l.holdOf(l.reader.lock)
	return isHeld && h.holder == g && l.now-l.reader.since >= cycleLimit
}

func (l *life) reportBlockedHolder(holder *goroutine, waiters []*goroutine) {
	if l.readerWaitsFor(holder) {
		waiters = []*goroutine{l.reader}
	}
	at := l.waitingAt(holder)
	l.stop(at.site, "deadlock: %s; %s %s at %s", l.chainText(waiters), l.nameOf(holder), l.activity(holder),
		l.positionAndCaller(at))
}

func (l *life) chainText(waiters []*goroutine) string {
	var parts []string
	for _, g := range waiters {
		h, _ := l.holdOf(g.lock)
		holder := l.nameOf(h.holder)
		if h.holder == g {
			holder = "the same goroutine"
		}
		at := l.waitingAt(g)
		parts = append(parts, fmt.Sprintf("%s waits at %s for %s, which %s locked at %s", l.nameOf(g),
			l.positionAndCaller(at), l.lockName(at.site), holder, l.positionAndCaller(h.location)))
	}
	return strings.Join(parts, "; ")
}

func (l *life) reportStuckCall(call testerCall) {
	site, kind, parts := 0, "deadlock", []string(nil)
	for _, g := range l.liveGoroutines() {
		at := l.waitingAt(g).site
		if g.first != 0 && l.manifest.Sites[g.first].Function == call.method && site == 0 {
			if site = at; g.loop != 0 && l.now-g.spun < checkEvery {
				site, kind = g.loop, "endless loop"
			}
		}
		if part := fmt.Sprintf("%s %s at %s", l.nameOf(g), l.activity(g), l.position(at)); g.site != 0 &&
			len(parts) < 6 && !slices.Contains(parts, part) {
			parts = append(parts, part)
		}
	}
	l.stop(site, "%s: %s has not returned for %d s; %s", kind, call.method, waitLimit/1000, strings.Join(parts, "; "))
}

// liveGoroutines returns those that have run the student's code, oldest first.
func (l *life) liveGoroutines() []*goroutine {
	var live []*goroutine
	for _, g := range l.goroutines {
		if g.site != 0 && l.isAlive(g) {
			live = append(live, g)
		}
	}
	slices.SortFunc(live, func(a, b *goroutine) int { return int(a.id) - int(b.id) })
	return live
}

// activity says what a blocked goroutine waits for.
func (l *life) activity(g *goroutine) string {
	site := l.waitingAt(g).site
	switch h, isHeld := l.holdOf(g.lock); {
	case g.resume != 0:
		return "is paused " + l.placeOf(g)
	case g.calling != "":
		return fmt.Sprintf("waits for %s's reply to %s", memberName(g.peer), g.calling)
	case isHeld:
		return fmt.Sprintf("waits for %s, which %s locked at %s", l.lockName(site), l.nameOf(h.holder),
			l.positionAndCaller(h.location))
	case g.lock != 0:
		return "waits for " + l.lockName(site)
	case g.loop == g.site:
		return "is in a busy wait"
	case l.manifest.Sites[site].Wait != "":
		return l.manifest.Sites[site].Wait
	}
	return "is blocked"
}
