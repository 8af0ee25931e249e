package host

import "orrery/goraft/guest/wire"

// Runs that Orrery 0.3 saved must give the same replies when they are traced or continued. In them, the Raft sees no
// files or variables, fewer guesses are checked, each start draws its own snapshot interval,
// and each call has a timeout, which its request carries as "until".

func (l *life) legacyTimeout(peer int, method string) int64 {
	r := l.dice.roll(topicOf(method).and(-1 - peer))
	if r.below(4) == 0 {
		return int64(100 + r.below(100))
	}
	return int64(2300 + r.below(700))
}

func (l *life) nextExpiry() int64 {
	if len(l.calls) == 0 {
		return never
	}
	return l.calls[0].until
}

func (l *life) expireCalls() bool {
	expires := l.nextExpiry() <= l.now
	for l.nextExpiry() <= l.now {
		l.finish(0, wire.Timeout, nil)
		l.unchecked = true
	}
	return expires
}
