package main

import (
	"strings"
	"testing"
)

// Each expectation is the beginning of a message.
func TestEachFaultIsReportedWithItsLines(t *testing.T) {
	m := newMember(t)
	for fault, expected := range map[string]string{
		"relock": "@relock2: deadlock: relock waits at @GetState (called from @relock2) for rf.mu, " +
			"which the same goroutine locked at @relock",
		"invert": "@invert3: deadlock: func in invert waits at @invert3 for rf.mu, which invert locked at @invert1; " +
			"invert waits at @invert4 for rf.other, which func in invert locked at @invert2",
		"forget-unlock": "@forget: deadlock: ticker waits at @tick for rf.mu, which forgetUnlock locked at @forget and " +
			"returned without unlocking",
		"apply-locked": "@apply: deadlock: the tester's call of Snapshot waits at @Snapshot for rf.mu, which " +
			"applyLocked locked at @applyLocked; applyLocked waits to send on rf.applyCh at @apply",
		"nap": "@napSleep: deadlock: ticker waits at @tick for rf.mu, which nap locked at @napLock; nap sleeps at @napSleep",
		"skip-after-snapshot": "@apply: applyCh: entries must be applied in order; expected index 2, but got 3 after a " +
			"snapshot up to index 1, which was sent at @early",
		"overtake": "@apply: applyCh: entries must be applied in order; expected index 1, but got 2; " +
			"func in overtake is also sending at @overtaken",
		"closed-loop": "@closed: endless loop: this loop in closedLoop has run",
		"locked-loop": "@spin: endless loop: ticker waits at @tick for rf.mu, which lockedLoop locked at @lockedLoop, " +
			"and has been in the loop at @spin",
		"leak":           "@leak: goroutine flood: over 10000 goroutines are alive, and leak starts another",
		"respawn":        "@respawn: goroutine flood: 50000 goroutines were started while no time passed",
		"rpc-flood":      "@flood: RPC flood:",
		"recurse":        "@recurse: panic: stack overflow",
		"hoard":          "@hoard: panic: out of memory",
		"out-of-range":   "@range: panic: runtime error: index out of range [3] with length 0",
		"fatal":          "@fatal: exit: the Raft ended the process with status 1, after it printed: impossible",
		"unlock-twice":   "@unlock: panic: sync: unlock of unlocked mutex",
		"skip":           "@apply: applyCh: entries must be applied in order; expected index 2, but got 3",
		"repeat":         "@apply: applyCh: entries must be applied in order; expected index 2, but got 1",
		"wrong-snapshot": "@install: applyCh: SnapshotIndex is 4, but the snapshot ends at index 1",
	} {
		m.reset(nil)
		m.put(fault)
		if m.run(10_000); !strings.HasPrefix(m.failure(), withLines(expected)) {
			t.Errorf("%s:\nexpected %s\n     got %s", fault, withLines(expected), m.failure())
		}
	}
}

func TestABusyWaitOrALockHeldDuringCallsIsNoFailure(t *testing.T) {
	m := newMember(t)
	for _, habit := range []string{"busy-wait", "slow-call"} {
		m.reset(nil)
		m.put(habit)
		for range 2 {
			m.runUntil(7000, func() bool { return m.log.Len() > 0 })
			for _, request := range m.sent("Heartbeat") {
				m.fail(request)
			}
		}
		if m.failure() != "" || m.log.String() != "done\n" {
			t.Errorf("%s printed %q and failed with %q", habit, &m.log, m.failure())
		}
	}
}

func TestALoopThatRetriesAtOnceIsSlowedDownAfterAWhile(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.put("retry")
	for range 70 {
		calls := m.sent("Ping")
		m.receive(object{"type": "PingReply", "call": calls[len(calls)-1]["call"]})
		m.runUntil(100, func() bool { return len(m.sent("Ping")) > len(calls) })
	}
	calls := m.sent("Ping")
	expectJSON(t, []any{calls[50]["now"], calls[70]["now"].(float64) >= 190, m.failure()}, `[0,true,""]`)
}

func TestBeforePart3DAnEntryMayBeRepeatedButNotChanged(t *testing.T) {
	m := newMember(t, "part=3C")
	m.reset(nil)
	m.put("repeat")
	expectJSON(t, []any{m.all("apply"), m.failure()}, `[[{"apply":1,"now":0,"value":"a"}],""]`)
	m.reset(nil)
	m.put("change")
	expectJSON(t, m.failure(), `"@apply: applyCh: entry 1 is applied as \"b\", but was applied as \"a\" before"`)
}

func TestARestartWithAChangedSnapshotFails(t *testing.T) {
	m := newMember(t)
	m.reset(object{"disk": object{"snapshot": `{"Data":"1\n[null,1]\n"}`}})
	if !strings.Contains(m.failure(), "restart: the persister's snapshot is not one that was passed to Snapshot") {
		t.Error(m.failure())
	}
}

func TestACallOfAMissingMethodNamesIt(t *testing.T) {
	m := newMember(t)
	m.reset(nil)
	m.receive(object{"type": "heartbeat", "call": "x", "rpc": "request"})
	if !strings.Contains(m.failure(), "*raft.Raft has no exported method heartbeat(args, *reply)") {
		t.Error(m.failure())
	}
}
