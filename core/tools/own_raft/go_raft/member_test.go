package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"orrery/goraft/builder"
	"orrery/goraft/host"
)

const fixture = "testdata/lab/src/raft1"

// cacheFolder outlives the test if ctest names one, because a build takes seconds.
var cacheFolder = os.Getenv("ORRERY_TEST_CACHE")

func TestMain(m *testing.M) {
	if cacheFolder == "" {
		cacheFolder, _ = os.MkdirTemp("", "go-raft-")
		defer os.RemoveAll(cacheFolder)
	}
	m.Run()
}

var builtFixture = sync.OnceValues(func() (builder.Result, error) { return builder.Build(fixture, cacheFolder, guest) })

type object = map[string]any

// A member plays Orrery for one host. Only one can exist at a time, because the guest's memory is static.
type member struct {
	t       *testing.T
	events  *io.PipeWriter
	replies *bufio.Reader
	ended   chan error
	log     bytes.Buffer

	now     float64
	timers  map[string]float64
	disk    object
	effects []object // since the last start, each with the time in "now"
	steps   int
}

// newMember runs the fixture without pauses, unless the settings ask for them.
func newMember(t *testing.T, settings ...string) *member {
	built, err := builtFixture()
	if err != nil {
		t.Fatal(err)
	}
	return runProgram(t, built.Program, settings...)
}

func runProgram(t *testing.T, program string, words ...string) *member {
	settings, err := host.ParseSettings(append([]string{"pauses=0", "snapshot-every=2"}, words...))
	if err != nil {
		t.Fatal(err)
	}
	events, toHost := io.Pipe()
	fromHost, replies := io.Pipe()
	m := &member{t: t, events: toHost, replies: bufio.NewReader(fromHost), ended: make(chan error, 1), disk: object{}}
	go func() {
		err := host.Run(program, settings, host.Streams{Events: events, Replies: replies, Log: &m.log})
		events.CloseWithError(err)
		replies.CloseWithError(err)
		m.ended <- err
	}()
	t.Cleanup(func() {
		toHost.Close()
		<-m.ended
	})
	return m
}

// start begins a life as n1 of three, unless the fields say otherwise.
func (m *member) start(fields object) {
	event := object{"on": "start", "me": "n1", "members": []string{"n1", "n2", "n3"}, "seed": 1, "disk": m.disk}
	for name, value := range fields {
		event[name] = value
	}
	m.timers, m.effects, m.steps = map[string]float64{}, nil, 0
	m.log.Reset()
	m.tell(event)
}

// reset starts with an empty disk at time 0.
func (m *member) reset(fields object) {
	m.now, m.disk = 0, object{}
	m.start(fields)
}

func (m *member) tell(event object) {
	event["now"] = m.now
	json.NewEncoder(m.events).Encode(event)
	line, err := m.replies.ReadBytes('\n')
	var effects []object
	if err != nil || json.Unmarshal(line, &effects) != nil {
		m.t.Fatalf("the reply to %v is %q, %v", event, line, err)
	}
	for _, effect := range effects {
		if name, ok := effect["set"].(string); ok && effect["ms"] == nil {
			delete(m.timers, name)
		} else if ok {
			m.timers[name] = m.now + effect["ms"].(float64)
		}
		saved, _ := effect["save"].(object)
		for key, value := range saved {
			m.disk[key] = value
		}
		effect["now"] = m.now
	}
	m.effects = append(m.effects, effects...)
	m.steps++
}

// runUntil fires timers for some milliseconds, or until the condition holds or the member fails.
func (m *member) runUntil(ms float64, condition func() bool) {
	for end := m.now + ms; !condition() && m.failure() == ""; {
		if len(m.timers) > 1 {
			m.t.Fatalf("several timers are set: %v", m.timers)
		}
		name, due := "", end+1
		for name, due = range m.timers {
		}
		if m.now = min(due, end); due > end {
			return
		}
		delete(m.timers, name)
		m.tell(object{"on": "timer", "name": name})
	}
}

func (m *member) run(ms float64) { m.runUntil(ms, func() bool { return false }) }

func (m *member) put(key string) { m.tell(object{"on": "ask", "id": "c1.1", "op": "put", "key": key}) }

func (m *member) receive(body object) { m.tell(object{"on": "message", "sender": "n2", "body": body}) }

func (m *member) fail(request object) {
	m.tell(object{"on": "timer", "name": fmt.Sprintf("%s to n2 fails (call %s)", request["type"], request["call"])})
}

// all returns the effects of a kind.
func (m *member) all(kind string) (found []object) {
	for _, effect := range m.effects {
		if _, ok := effect[kind]; ok {
			found = append(found, effect)
		}
	}
	return found
}

// sent returns the messages of a type to n2, each with its time in "now".
func (m *member) sent(kind string) (bodies []object) {
	for _, effect := range m.all("send") {
		if body := effect["send"].(object); body["type"] == kind && effect["to"] == "n2" {
			body["now"], bodies = effect["now"], append(bodies, body)
		}
	}
	return bodies
}

func (m *member) awaitRequest(kind string) object {
	before := len(m.sent(kind))
	if m.runUntil(2000, func() bool { return len(m.sent(kind)) > before }); len(m.sent(kind)) == before {
		m.t.Fatalf("no %s was sent: %v", kind, m.effects)
	}
	return m.sent(kind)[before]
}

func (m *member) grant(request object) {
	m.receive(object{"type": "RequestVoteReply", "call": request["call"], "Term": request["Term"], "Granted": true})
}

// latest returns the last value that a show or a trace effect gave to a field.
func (m *member) latest(kind string, path ...string) (latest any) {
	for _, effect := range m.all(kind) {
		value, ok := effect[kind], true
		for _, name := range path {
			fields, _ := value.(object)
			value, ok = fields[name]
		}
		if ok {
			latest = value
		}
	}
	return latest
}

// failure returns "FILE:LINE: TEXT", or "".
func (m *member) failure() string {
	for i := len(m.effects) - 1; i >= 0 && m.effects[i]["now"] == m.effects[len(m.effects)-1]["now"]; i-- {
		if text, ok := m.effects[i]["fail"]; ok {
			return fmt.Sprint(m.effects[i]["at"], ": ", text)
		}
	}
	return ""
}

// withLines replaces each @NAME by the position of the fixture's line whose comment is that.
func withLines(text string) string {
	return regexp.MustCompile(`@\w+`).ReplaceAllStringFunc(text, func(name string) string {
		for _, file := range []string{"raft.go", "faults.go"} {
			source, _ := os.ReadFile(filepath.Join(fixture, file))
			if before, _, found := strings.Cut(string(source), "// "+name+"\n"); found {
				return fmt.Sprint(file, ":", strings.Count(before, "\n")+1)
			}
		}
		panic("the fixture has no line " + name)
	})
}

func expectJSON(t *testing.T, value any, expected string) {
	t.Helper()
	if text, _ := json.Marshal(value); string(text) != withLines(expected) {
		t.Errorf("expected %s, got %s", withLines(expected), text)
	}
}
