package raft

import (
	"fmt"
	"log"
	"math/rand"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/raftapi"
)

// The tests find a line by the name in its comment.

type entry struct {
	Term    int
	Command any
}

type faults struct {
	other       sync.Mutex
	entries     []entry // It is never replicated.
	commitIndex int
	snapshot    []byte
}

// misbehave runs the fault that the key of a request names, as in "c1.1 put relock".
func (rf *Raft) misbehave(command string) {
	if fault := faultNamed[strings.Fields(command)[2]]; fault != nil {
		go fault(rf)
	}
}

var faultNamed = map[string]func(*Raft){
	"relock": relock, "invert": invert, "forget-unlock": forgetUnlock, "apply-locked": applyLocked,
	"closed-loop": closedLoop, "locked-loop": lockedLoop, "busy-wait": busyWait, "slow-call": slowCall,
	"leak": leak, "respawn": respawn, "rpc-flood": rpcFlood, "recurse": recurse, "hoard": hoard,
	"out-of-range": outOfRange, "fatal": fatal, "unlock-twice": unlockTwice,
	"skip": skip, "repeat": repeat, "change": change, "wrong-snapshot": wrongSnapshot, "compact": compact,
	"nap": nap, "skip-after-snapshot": skipAfterSnapshot, "overtake": overtake,
	"retry": retry, "read": read, "own-lock": ownLock, "draw": func(*Raft) { fmt.Println(rand.Int()) },
}

func relock(rf *Raft) {
	rf.mu.Lock()  // @relock
	rf.GetState() // @relock2
}

func invert(rf *Raft) {
	rf.mu.Lock() // @invert1
	go func() {
		rf.other.Lock() // @invert2
		rf.mu.Lock()    // @invert3
	}()
	time.Sleep(time.Millisecond)
	rf.other.Lock() // @invert4
}

func forgetUnlock(rf *Raft) {
	rf.mu.Lock() // @forget
}

func (rf *Raft) apply(index int, command string) {
	rf.applyCh <- raftapi.ApplyMsg{CommandValid: true, CommandIndex: index, Command: command} // @apply
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock() // @Snapshot
	defer rf.mu.Unlock()
	rf.snapshot = snapshot
}

func applyLocked(rf *Raft) {
	rf.mu.Lock() // @applyLocked
	for index := 1; index < 9; index++ {
		rf.apply(index, "x")
	}
}

func long() time.Duration {
	return time.Hour
}

func nap(rf *Raft) {
	rf.mu.Lock()       // @napLock
	time.Sleep(long()) // @napSleep
}

func skipAfterSnapshot(rf *Raft) {
	snapshot := []byte("1\n[null,\"a\"]\n")
	rf.applyCh <- raftapi.ApplyMsg{SnapshotValid: true, SnapshotIndex: 1, Snapshot: snapshot} // @early
	time.Sleep(time.Millisecond)
	rf.apply(3, "c")
}

func overtake(rf *Raft) {
	applyQueue := make(chan entry)
	go func() {
		applyQueue <- entry{1, "a"} // @overtaken
	}()
	time.Sleep(time.Millisecond)
	rf.apply(2, "b")
}

func closedLoop(rf *Raft) {
	for i := 0; rf.term >= 0; i++ { // @closed
	}
}

func lockedLoop(rf *Raft) {
	rf.mu.Lock()                    // @lockedLoop
	for rand.Intn(2) <= rf.term+1 { // @spin
	}
}

func busyWait(*Raft) {
	var done atomic.Bool
	time.AfterFunc(50*time.Millisecond, func() { done.Store(true) })
	for !done.Load() {
	}
	fmt.Println("done")
}

// slowCall holds the lock for longer than a deadlock takes to be reported.
func slowCall(rf *Raft) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for start := time.Now(); time.Since(start) < 10*time.Second; {
		rf.peers[1].Call("Raft.Heartbeat", &Args{}, &Reply{})
	}
	fmt.Println("done")
}

func retry(rf *Raft) {
	for rf.peers[1].Call("Raft.Ping", &Args{}, &Reply{}) {
	}
}

func read(*Raft) {
	text, _ := os.ReadFile("conf/tick")
	names, _ := filepath.Glob("conf/*")
	fmt.Printf("%q %q %v\n", os.Getenv("VERBOSE"), text, names)
}

func ownLock(rf *Raft) {
	rf.other.Lock()
	rf.entries = []entry{{1, "a"}}
	select {}
}

func leak(*Raft) {
	for never := make(chan int); ; {
		go func() { // @leak
			<-never // @leaked
		}()
	}
}

func respawn(rf *Raft) {
	go respawn(rf) // @respawn
}

func rpcFlood(rf *Raft) {
	for range 2000 {
		go rf.peers[1].Call("Raft.Heartbeat", strings.Repeat("x", 1000), &Reply{}) // @flood
	}
}

func recurse(rf *Raft) { recurse(rf) } // @recurse

func hoard(*Raft) {
	for all := [][]byte{}; ; {
		all = append(all, make([]byte, 100<<20)) // @hoard
	}
}

func outOfRange(rf *Raft) {
	fmt.Print("no newline")
	rf.entries[3].Term++ // @range
}

func fatal(*Raft) {
	log.SetFlags(0)
	log.Fatal("impossible") // @fatal
}

func unlockTwice(rf *Raft) {
	rf.mu.Unlock() // @unlock
}

func skip(rf *Raft)   { rf.apply(1, "a"); rf.apply(3, "c") }
func repeat(rf *Raft) { rf.apply(1, "a"); rf.apply(1, "a") }
func change(rf *Raft) { rf.apply(1, "a"); rf.apply(1, "b") }

func wrongSnapshot(rf *Raft) {
	rf.apply(1, "a")
	time.Sleep(time.Millisecond)
	rf.applyCh <- raftapi.ApplyMsg{SnapshotValid: true, SnapshotIndex: 4, Snapshot: rf.snapshot} // @install
}

// compact saves a snapshot of entry 1, and keeps that entry as the log's placeholder.
func compact(rf *Raft) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.entries, rf.commitIndex = []entry{{4, "a"}, {5, "b"}}, 1
	rf.persister.Save(nil, []byte("1\n[null,\"a\"]\n"))
}
