package host

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"orrery/goraft/guest/wire"
)

// network turns the course's blocking calls into pairs of messages. As in the course, a call has no timeout: it fails
// only if a message is lost, and then Orrery fires a timer (core/sim/external_node/lost_calls.h).
type network struct {
	prefix   string // of call IDs, so that a reply to an earlier life matches no call
	numbered int
	calls    []openCall       // ordered by until
	early    []input          // requests that wait until Make has returned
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
	until  int64 // never, except in legacy.go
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

func (l *life) call(g *goroutine, peer int, method string, args []byte) int {
	l.numbered++
	call := openCall{l.numbered, never, g}
	if l.isLegacy {
		call.until = l.now + l.legacyTimeout(peer, method)
	}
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
	switch {
	case until == never:
		out = append(out, `,"rpc":"request"`...)
	case !l.isLegacy:
		out = append(out, `,"rpc":"reply"`...)
	case until != 0:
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

// failedCall returns the ID in a timer's name such as "AppendEntries to n2 fails (call ID)", or "".
func (e *event) failedCall() string {
	_, id, _ := strings.Cut(e.name, " fails (call ")
	return strings.TrimSuffix(id, ")")
}

// findCall returns the position of an open call, or -1.
func (l *life) findCall(id string) int {
	digits, isOurs := strings.CutPrefix(id, l.prefix)
	number, _ := strconv.Atoi(digits)
	return slices.IndexFunc(l.calls, func(c openCall) bool { return isOurs && c.number == number })
}

func (l *life) receive(message *event) {
	if !message.isRequest {
		if at := l.findCall(message.call); at >= 0 {
			l.noteMessage(route{message.sender, receivedReply}, message.fields)
			l.returned[message.sender] = l.now
			l.finish(at, wire.Response, message.body)
		}
		return
	}
	id := strconv.Itoa(message.sender) + message.call
	if l.isLegacy && message.until <= l.now || l.seen[id] {
		return
	}
	l.seen[id] = true
	l.numbered++
	l.requests[l.numbered] = request{message.sender, message.method, message.call, termIn(message.body)}
	if l.raft.isValid() {
		l.give(wire.Request, l.numbered, []byte(message.method), message.body)
	} else {
		l.early = append(l.early, input{wire.Request, l.numbered, [2][]byte{[]byte(message.method), message.body}})
	}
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
