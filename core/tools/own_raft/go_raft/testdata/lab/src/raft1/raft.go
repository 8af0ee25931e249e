// Package raft is the tests' stand-in for a student's lab. It only elects leaders, because the course asks that no
// solution is published. The lab lacks the course's own packages, which the bridge supplies.
package raft

import (
	"bytes"
	"math/rand"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	applyCh   chan raftapi.ApplyMsg

	me, term, votedFor int
	isLeader           bool
	votes              map[int]bool
	deadline           time.Time // of the election timeout, or of a leader's next heartbeat
	faults
}

type Args struct{ Term, From int }

type Reply struct {
	Term    int
	Granted bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: -1}
	saved := labgob.NewDecoder(bytes.NewBuffer(persister.ReadRaftState()))
	if saved.Decode(&rf.term) == nil {
		saved.Decode(&rf.votedFor)
	}
	rand.Seed(time.Now().Unix())
	rf.postpone()
	go rf.ticker()
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock() // @GetState
	defer rf.mu.Unlock()
	return rf.term, rf.isLeader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.misbehave(command.(string))
	return -1, -1, false
}

func (rf *Raft) persist() {
	var state bytes.Buffer
	encoder := labgob.NewEncoder(&state)
	encoder.Encode(rf.term)
	encoder.Encode(rf.votedFor)
	rf.persister.Save(state.Bytes(), nil)
}

func (rf *Raft) postpone() {
	rf.deadline = time.Now().Add(time.Duration(400+rand.Intn(400)) * time.Millisecond)
}

func (rf *Raft) observe(term int) {
	if term > rf.term {
		rf.term, rf.votedFor, rf.isLeader = term, -1, false
		rf.persist()
		rf.postpone()
	}
}

func (rf *Raft) ticker() {
	for {
		time.Sleep(10 * time.Millisecond) // @sleep
		rf.mu.Lock()                      // @tick
		if !time.Now().Before(rf.deadline) {
			rf.timeOut()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) timeOut() {
	method := "Raft.Heartbeat"
	if rf.deadline = time.Now().Add(95 * time.Millisecond); !rf.isLeader {
		method, rf.term, rf.votedFor, rf.votes = "Raft.RequestVote", rf.term+1, rf.me, map[int]bool{rf.me: true}
		rf.persist()
		rf.postpone()
	}
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.send(peer, method, Args{rf.term, rf.me})
		}
	}
}

func (rf *Raft) send(peer int, method string, args Args) {
	var reply Reply
	if !rf.peers[peer].Call(method, &args, &reply) { // @call
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.observe(reply.Term); reply.Granted && args.Term == rf.term && !rf.isLeader {
		if rf.votes[peer] = true; len(rf.votes) > len(rf.peers)/2 {
			rf.isLeader, rf.deadline = true, time.Now()
		}
	}
}

func (rf *Raft) RequestVote(args *Args, reply *Reply) {
	rf.mu.Lock() // @RequestVote
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	if reply.Term = rf.term; args.Term == rf.term && (rf.votedFor == -1 || rf.votedFor == args.From) {
		rf.votedFor, reply.Granted = args.From, true
		rf.persist()
		rf.postpone()
	}
}

func (rf *Raft) Heartbeat(args *Args, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	if reply.Term = rf.term; args.Term == rf.term {
		rf.postpone()
	}
}
