package host

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"

	"orrery/goraft/guest/wire"
)

// An event is a line from Orrery (docs/reference/node-protocol.md).
type event struct {
	on  string
	now int64
	err error

	me, members        int // start
	seed               uint64
	clusterSeed        uint64 // the same for all members and restarts
	trace              bool
	state, snapshot    []byte
	isLegacy           bool
	recorded, fallback map[string]string

	name string // timer

	sender       int // message
	body         []byte
	fields       []byte // the values in the body that the Raft has sent
	method, call string
	isRequest    bool
	until        int64  // see legacy.go
	value        []byte // of a message that is not a struct

	ask operation
}

// memberName and memberIndex convert between Orrery's n1, n2, ... and the course's 0, 1, ...
func memberName(index int) string { return "n" + strconv.Itoa(index+1) }

func memberIndex(name []byte) int {
	number, _ := strconv.Atoi(string(bytes.TrimPrefix(name, []byte("n"))))
	return number - 1
}

func (p *process) next() {
	line, err := p.events.ReadBytes('\n')
	if p.event = (event{fields: p.event.fields[:0]}); err != nil {
		p.ended = true
		return
	}
	s := &wire.Scanner{Data: line}
	for s.Open('{'); s.More(); {
		p.event.readField(s)
	}
	if s.Failed || p.event.on == "start" && (p.event.me < 0 || p.event.me >= p.event.members) {
		p.ended, p.event.err = true, fmt.Errorf("expected an event of Orrery's node protocol, but read %.80q", line)
	}
}

func (e *event) readField(s *wire.Scanner) {
	switch string(s.Text()) {
	case "on":
		e.on = string(s.Text())
	case "now":
		e.now = s.Int()
	case "me":
		e.me = memberIndex(s.Text())
	case "members":
		for s.Open('['); s.More(); e.members++ {
			s.Skip()
		}
	case "seed":
		e.seed = uint64(s.Int())
	case "trace":
		e.trace = string(s.Skip()) == "true"
	case "cluster_seed":
		e.clusterSeed = uint64(s.Int())
	case "legacy":
		e.isLegacy = string(s.Skip()) == "true"
	case "recorded_reads":
		json.Unmarshal(s.Skip(), &e.recorded)
	case "fallback_reads":
		json.Unmarshal(s.Skip(), &e.fallback)
	case "name":
		e.name = string(s.Text())
	case "disk":
		e.readDisk(s)
	case "sender":
		e.sender = memberIndex(s.Text())
	case "body":
		e.readBody(s)
	case "id":
		e.ask.id = string(s.Text())
	case "op":
		e.ask.op = string(s.Text())
	case "key":
		e.ask.key = string(s.Text())
	case "value":
		e.ask.value = readOptional(s)
	case "expect":
		e.ask.expect = readOptional(s)
	default:
		s.Skip()
	}
}

func readOptional(s *wire.Scanner) optional {
	if s.Peek() != '"' {
		s.Skip()
		return optional{}
	}
	return optional{string(s.Text()), true}
}

func (e *event) readDisk(s *wire.Scanner) {
	for s.Open('{'); s.More(); {
		switch string(s.Text()) {
		case "raft":
			e.state = s.Bytes()
		case "snapshot":
			e.snapshot = s.Bytes()
		default:
			s.Skip()
		}
	}
}

func (e *event) readBody(s *wire.Scanner) {
	s.Peek()
	from := s.At
	for s.Open('{'); s.More(); {
		switch string(s.Text()) {
		case "type":
			e.method = string(s.Text())
		case "call":
			e.call = string(s.Text())
		case "until":
			e.until, e.isRequest = s.Int(), true
		case "rpc":
			e.isRequest = string(s.Text()) == "request"
		case "value":
			e.value = s.Skip()
			e.fields = append(e.fields, e.value...)
		default:
			e.fields = append(append(e.fields, s.Skip()...), ',')
		}
	}
	if e.body = s.Data[from:s.At]; e.value != nil {
		e.body = e.value
	}
}
