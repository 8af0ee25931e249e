package host

import "strconv"

// timers maps all of the guest's timers, pauses and call timeouts to one timer in Orrery.
type timers struct {
	timer    timer // the one that is set in Orrery
	lastWake int64 // the guest's time when a timer last woke it
	awake    bool  // the guest is running because of that timer, and not of an input
	isIdle   bool  // it has not sent a request, saved or applied since then
	lastBeat int64 // when a timer last made it do one of these, in milliseconds on its clock
	beat     int64 // the time between the last two such timers
}

type timer struct {
	name string
	due  int64
}

const shortestFold, longestFold = 25, 45

func (l *life) wake(deadline int64) {
	l.clock = max(l.clock, deadline)
	l.lastWake, l.awake, l.isIdle = l.clock, true, true
}

// act notes that the guest did something that other members or the tester can see.
func (l *life) act() {
	if now := l.lastWake / millisecond; l.awake && l.isIdle && now > l.lastBeat {
		l.lastBeat, l.beat = now, now-l.lastBeat
	}
	l.isIdle = false
}

// nextTimer folds the timers of a Raft that polls, which would otherwise be most of all steps. After a timer that had
// no effect, the next step comes a few dozen milliseconds later and runs all timers up to then, each at its own time
// on the guest's clock. Their effects are late by that much, like messages on a slow network. A fold ends when the next
// heartbeat is expected, so that steady heartbeats are on time.
func (l *life) nextTimer(deadline int64) timer {
	next := timer{"wakeup", never}
	if deadline != never {
		next.due = deadline / millisecond
	}
	resume := l.nextResume()
	if l.isIdle {
		jitter := roll(l.dice.seed + uint64(l.now))
		end := l.now + int64(shortestFold+jitter.below(longestFold-shortestFold+1))
		if heartbeat := l.lastBeat + l.beat; heartbeat > l.now {
			end = min(l.now+longestFold, heartbeat)
		}
		next.due = max(next.due, min(end, resume))
	}
	if next.due >= resume {
		next.name = "pause"
	}
	if due := l.nextExpiry(); due < next.due {
		next = timer{"call", due}
	}
	if due := l.nextDeadlockCheck(); due < next.due {
		next = timer{"watchdog", due}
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
