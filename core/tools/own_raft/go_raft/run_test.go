package main

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"orrery/goraft/reads"
)

func TestAVoteMakesALeaderAndARestartKeepsOnlyWhatWasSaved(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	request := m.awaitRequest("RequestVote")
	expectJSON(t, []any{request["Term"], request["From"], m.latest("show", "role")}, `[1,0,"candidate"]`)
	m.grant(request)
	expectJSON(t, m.latest("show", "role"), `"leader"`)
	m.start(object{"seed": 2})
	expectJSON(t, []any{m.latest("show", "role"), m.latest("show", "term")}, `["follower",1]`)
	m.receive(object{"type": "RequestVote", "call": "x", "rpc": "request", "Term": 1, "From": 1})
	expectJSON(t, m.sent("RequestVoteReply")[0]["Granted"], "false")
}

func TestACallFailsOnlyWhenOrrerySaysSo(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.put("slow-call")
	m.run(9000)
	expectJSON(t, len(m.sent("Heartbeat")), "1")
	for range 2 {
		m.fail(m.sent("Heartbeat")[0])
		expectJSON(t, []any{len(m.sent("Heartbeat")), m.failure()}, `[2,""]`)
	}
}

func TestInAnOldRunALateDuplicateOrForeignMessageIsIgnored(t *testing.T) {
	m := newMember(t)
	m.reset(object{"legacy": true})
	earlier := m.awaitRequest("RequestVote")
	m.reset(object{"seed": 2, "legacy": true})
	request := m.awaitRequest("RequestVote")
	if m.grant(earlier); m.latest("show", "role") == "leader" {
		t.Error("a reply to an earlier life was delivered")
	}
	for _, until := range []float64{m.now, m.now + 1, m.now + 1} {
		m.receive(object{"type": "Heartbeat", "call": fmt.Sprint(until), "until": until, "Term": 0})
	}
	expectJSON(t, len(m.sent("HeartbeatReply")), "1")
	m.reset(object{"seed": 2, "trace": true, "legacy": true})
	m.run(request["until"].(float64))
	if m.grant(request); strings.Contains(fmt.Sprint(m.latest("trace", "state", "votes")), "1:true") {
		t.Error("a reply was delivered after its call had failed")
	}
}

// The fixture polls every 10 ms, and its leader sends a heartbeat at every tenth poll.
func TestIdleTimersAreFoldedAndSteadyHeartbeatsAreOnTime(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.grant(m.awaitRequest("RequestVote"))
	m.run(2000)
	if polls := int(m.now / 10); m.steps > polls/2 {
		t.Errorf("%d polls took %d steps", polls, m.steps)
	}
	beats := m.sent("Heartbeat")
	for i := 4; i < 18; i++ {
		expectJSON(t, beats[i]["now"].(float64)-beats[i-1]["now"].(float64), "100")
	}
}

func TestAFoldedTimerIsAtMost45MillisecondsLate(t *testing.T) {
	m := newMember(t)
	for seed := range 10 {
		m.reset(object{"seed": seed, "trace": true})
		var deadline float64
		fmt.Sscanf(m.latest("trace", "state", "deadline").(string), "at %f ms", &deadline)
		if late := m.awaitRequest("RequestVote")["now"].(float64) - deadline; late < 0 || late > 10+45 {
			t.Errorf("seed %d: the election began %v ms after its deadline", seed, late)
		}
	}
}

func TestMembersThatSeedAlikeDrawDifferentNumbers(t *testing.T) {
	m := newMember(t)
	draw := func(member string) string {
		m.reset(object{"me": member})
		m.put("draw")
		return m.log.String()
	}
	if first := draw("n1"); first == draw("n2") || first != draw("n1") {
		t.Errorf("n1 drew %s, n2 %s, and n1 again %s", first, draw("n2"), draw("n1"))
	}
}

func TestARunDependsOnItsSeedAndNotOnTracing(t *testing.T) {
	m := newMember(t, "pauses=300")
	run := func(fields object) []object {
		m.reset(fields)
		m.grant(m.awaitRequest("RequestVote"))
		m.run(1000)
		return slices.DeleteFunc(m.effects, func(effect object) bool { return effect["trace"] != nil })
	}
	first := run(nil)
	if !reflect.DeepEqual(first, run(nil)) || !reflect.DeepEqual(first, run(object{"trace": true})) {
		t.Error("a second run with the same seed differs")
	}
	if reflect.DeepEqual(first, run(object{"seed": 2})) {
		t.Error("another seed gives the same run")
	}
}

func TestAPauseIsAStepWithASentenceAndALine(t *testing.T) {
	m := newMember(t, "pauses=1000", "longest-pause=1")
	m.reset(nil)
	m.receive(object{"type": "RequestVote", "call": "x", "rpc": "request", "Term": 1, "From": 1})
	expectJSON(t, m.all("note"),
		`[{"at":"@RequestVote","note":"RequestVote pauses for 1 ms before it locks rf.mu","now":0}]`)
	expectJSON(t, []any{m.timers, m.sent("RequestVoteReply")}, `[{"pause":1},null]`)
	m.run(9)
	expectJSON(t, m.all("note")[1], `{"at":"@RequestVote","note":"RequestVote resumes before it locks rf.mu","now":1}`)
	expectJSON(t, m.sent("RequestVoteReply")[0]["Granted"], "true")
}

func TestOtherWorkDoesNotMoveAFunctionsPauses(t *testing.T) {
	m := newMember(t, "pauses=300", "longest-pause=150")
	pauses := func(requests int) (notes []string) {
		m.reset(nil)
		for i := range requests {
			m.receive(object{"type": "Heartbeat", "call": fmt.Sprint(i), "rpc": "request"})
		}
		m.run(2000)
		for _, effect := range m.all("note") {
			if note := effect["note"].(string); strings.HasPrefix(note, "ticker pauses") {
				notes = append(notes, note)
			}
		}
		return notes[:3]
	}
	if alone, busy := pauses(0), pauses(3); !slices.Equal(alone, busy) {
		t.Errorf("%q became %q", alone, busy)
	}
}

func TestATraceHasTheStructTheLinesAndTheGoroutines(t *testing.T) {
	m := newMember(t)
	m.reset(object{"trace": true})
	if source, _ := m.latest("trace", "sources", "raft.go").(string); !strings.Contains(source, "\trf.mu.Lock() // @G") {
		t.Errorf("the source is not the student's: %.100q", source)
	}
	m.awaitRequest("RequestVote")
	expectJSON(t, m.latest("trace", "goroutines").([]any)[0], `{"at":"@sleep","name":"ticker","state":"sleeps"}`)
	if list := fmt.Sprint(m.latest("trace", "goroutines")); !strings.Contains(list,
		withLines("at:@call name:send state:waits for n2's reply to RequestVote")) {
		t.Error(list)
	}
	votes := fmt.Sprint(m.latest("trace", "state", "votes"))
	if votes != "map[0:true]" {
		t.Error(votes)
	}
	m.receive(object{"type": "RequestVote", "call": "x", "rpc": "request", "Term": 7, "From": 1})
	if lines := fmt.Sprint(m.latest("trace", "lines")); !strings.Contains(lines, withLines("@RequestVote")[8:]) {
		t.Error(lines)
	}
	m.put("compact")
	m.put("forget-unlock")
	state := func(name string) any { return m.latest("trace", "state", name) }
	expectJSON(t, []any{state("term"), state("isLeader"), state("peers"), state("mu")},
		`[7,false,null,"locked by forgetUnlock at @forget"]`)
	expectJSON(t, state("faults").(object)["entries"], `[{"Command":"a","Term":4},{"Command":"b","Term":5}]`)
}

func TestTheLogIsPlacedAfterASnapshotThatIsNotAppliedYet(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.put("compact")
	shown := func(name string) any { return m.latest("show", name) }
	expectJSON(t, []any{shown("first"), shown("snapshot_term"), shown("from"), shown("log"), shown("commit")},
		`[2,4,2,[[5,"b"]],1]`)
}

func TestALockThatGuardsNoRaftStateDoesNotHideTheLog(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.put("own-lock")
	expectJSON(t, []any{m.latest("show", "log"), m.latest("show", "log_is_known")}, `[[[1,"a"]],true]`)
	m.put("compact")
	expectJSON(t, m.latest("show", "log_is_known"), "false")
}

func TestFilesAndVariablesAreReadAndReplayed(t *testing.T) {
	source := reads.Source{Package: writeLab(t, map[string]string{"conf/tick": "100"}), Copies: t.TempDir()}
	source.Root = source.Package
	m := newMember(t, "package="+source.Package, "root="+source.Root, "copies="+source.Copies)
	expect := func(fields object, expected string) {
		t.Helper()
		m.reset(fields)
		if m.put("read"); m.log.String() != expected+"\n" {
			t.Errorf("expected %q, got %q", expected, &m.log)
		}
	}
	t.Setenv("VERBOSE", "1")
	expect(object{"legacy": true}, `"" "" []`)
	expect(nil, `"1" "100" [conf/tick]`)
	records := m.latest("show", "external_reads").(object)
	for name := range records {
		source.Keep(name)
	}
	os.Unsetenv("VERBOSE")
	os.WriteFile(source.Package+"/conf/tick", []byte("50"), 0o644)
	expect(object{"fallback_reads": records}, `"1" "50" [conf/tick]`)
	os.RemoveAll(source.Package)
	expect(object{"recorded_reads": records}, `"1" "100" [conf/tick]`)
	expect(nil, `"" "" []`)
}
