package host

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"orrery/goraft/guest/wire"
)

// network turns the course's blocking calls into pairs of messages.
type network struct {
	prefix   string // of call IDs, so that a reply to an earlier life matches no call
	numbered int
	calls    []openCall       // in the order of their expiry
	requests map[int]request  // whose handlers are running
	seen     map[string]bool  // The course's network makes no duplicates, but a script can.
	latest   map[route][]byte // the fields of the last message
}

type route struct{ peer, direction int }

const (
	sentRequest = iota
	sentReply
	receivedRequest
	receivedReply
)

type openCall struct {
	number int
	until  int64
	caller *goroutine
}

type request struct {
	sender       int
	method, call string
	term         int
}

// mostEffects keeps a reply below Orrery's limit of 1 MB.
const mostEffects = 900 << 10

func newNetwork(seed uint64) network {
	return network{prefix: strconv.FormatUint(seed, 36) + ".", requests: map[int]request{}, seen: map[string]bool{},
		latest: map[route][]byte{}}
}

// noteMessage asks for a call of GetState, unless the message repeats the last one on its route, as a heartbeat does.
func (l *life) noteMessage(on route, fields []byte) {
	if !bytes.Equal(l.latest[on], fields) {
		l.latest[on], l.unchecked = append(l.latest[on][:0], fields...), true
	}
}

// timeout draws how long a call waits for its reply. In the course, a lost message fails a call either soon or after
// seconds, and a reply can take 2.2 s. Only a call that outlasts an election timeout can bring a stale vote.
func (l *life) timeout(peer int, method string) int64 {
	r := l.dice.roll(topicOf(method).and(-1 - peer))
	if r.below(4) == 0 {
		return int64(100 + r.below(100))
	}
	return int64(2300 + r.below(700))
}

func (l *life) call(g *goroutine, peer int, method string, args []byte) int {
	l.numbered++
	call := openCall{l.numbered, l.now + l.timeout(peer, method), g}
	at, _ := slices.BinarySearchFunc(l.calls, call.until, func(c openCall, until int64) int {
		return int(c.until - until)
	})
	l.calls = slices.Insert(l.calls, at, call)
	g.calling, g.peer = method, peer
	l.countRetry(g)
	l.act()
	l.noteMessage(route{peer, sentRequest}, args)
	l.guessFromCall(method, args)
	l.send(peer, method, l.prefix+strconv.Itoa(call.number), call.until, args)
	if len(l.effects) > mostEffects {
		l.effects = l.effects[:0]
		l.stop(cmp.Or(g.site, l.spawnSite), "RPC flood: %d KB of RPCs were sent while no time passed. Look for a loop "+
			"that lacks a Sleep", mostEffects>>10)
	}
	return call.number
}

func (l *life) send(to int, kind, call string, until int64, fields []byte) {
	out := wire.AppendString(append(l.effects, `{"send":{"type":`...), kind)
	out = wire.AppendString(append(out, `,"call":`...), call)
	if until != 0 {
		out = strconv.AppendInt(append(out, `,"until":`...), until, 10)
	}
	if fields[0] != '{' {
		out = append(append(out, `,"value":`...), fields...)
	} else if len(fields) > 2 {
		out = append(append(out, ','), fields[1:len(fields)-1]...)
	}
	l.effects = out
	l.emit(`},"to":"`, memberName(to), `"}`)
}

func (l *life) receive(message *event) {
	if message.until == 0 {
		digits, isOurs := strings.CutPrefix(message.call, l.prefix)
		number, _ := strconv.Atoi(digits)
		if at := slices.IndexFunc(l.calls, func(c openCall) bool { return c.number == number }); isOurs && at >= 0 {
			l.noteMessage(route{message.sender, receivedReply}, message.fields)
			l.returned[message.sender] = l.now
			l.finish(at, wire.Response, message.body)
		}
		return
	}
	// In the course, a handler never starts after its call has returned.
	id := strconv.Itoa(message.sender) + message.call
	if message.until <= l.now || l.seen[id] {
		return
	}
	l.seen[id] = true
	l.numbered++
	l.requests[l.numbered] = request{message.sender, message.method, message.call, termIn(message.body)}
	l.give(wire.Request, l.numbered, []byte(message.method), message.body)
	l.noteMessage(route{message.sender, receivedRequest}, message.fields)
}

func (l *life) respond(number int, reply []byte) {
	r := l.requests[number]
	delete(l.requests, number)
	l.guessFromReply(r, reply)
	l.noteMessage(route{r.sender, sentReply}, reply)
	l.send(r.sender, r.method+"Reply", r.call, 0, reply)
}

func (l *life) finish(at int, kind wire.InputKind, reply []byte) {
	l.calls[at].caller.calling = ""
	l.give(kind, l.calls[at].number, reply, nil)
	l.calls = slices.Delete(l.calls, at, at+1)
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
