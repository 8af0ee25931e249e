// The two ways into Raft: step for a message, and tick for the passing of time. They apply the rule about terms, which
// is the same for all roles, and then choose a handler. So step.cc is also the table of contents of the protocol.
//
// Terms are Raft's logical clock (section 5.1). A member cannot know whether it has been partitioned or a message has
// been delayed, so it compares terms before it looks at anything else. Suppose that it is in term 5:
//
//   the message's term   who is out of date   what happens
//   6 or more            this member          it adopts the term, becomes a follower, and handles the message
//   5                    neither              it handles the message
//   1 to 4               the sender           it refuses the message
//   0                    neither              it handles the message: proposals, reads and local ones have no term
//
// So no handler has to deal with a message from another term. Two options of etcd make exceptions to the first row, so
// that a healthy leader is not deposed for nothing (leader_stability.cc):
// - With pre_vote, a member first asks whether it would win the next term. Nobody adopts a term that is only asked
//   about, so this PreVote and a reply that grants it reach their handlers with the higher term.
// - With check_quorum, a member that has just heard from its leader ignores vote requests. That is the leader's lease.
//
//   from: raft paper 5.1, Figure 2 (All Servers); etcd raft raft.go (Step, stepFollower, stepCandidate, stepLeader)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Handles one message. Fails only if it is a proposal, and is not accepted.
Result<void> step(State& raft, const Io& io, const Message& m);

// Advances the member's timers by one tick.
void tick(State& raft, const Io& io);

}  // namespace orrery::raft
