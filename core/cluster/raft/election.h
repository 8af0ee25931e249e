// Leader election: how the members replace a leader that has fallen silent (sections 5.2 and 5.4.1).
//
// No member can tell a dead leader from a distant one, so any follower that has heard nothing for a while may try to
// take over. It starts a new term, votes for itself and asks the others. With a majority of the votes, it leads.
//
//                                          times out again
//                                             +-------+
//                                             v       |
//   +----------+ ------- times out -------> +-----------+ --- has a majority ---> +--------+
//   | Follower |                            | Candidate |                         | Leader |
//   +----------+ <-- loses, or hears of --- +-----------+                         +--------+
//        ^           a leader or a higher term                                         |
//        +----------------------------- hears of a higher term ------------------------+
//
// The voters make this safe, with two rules. A member votes once per term, so a term has at most one leader. And it
// votes only for a log that is at least as up to date as its own, so the winner has every committed entry.
//
// Example: n1, the leader of term 1, has crashed. It got five entries to n2, but only four to n3.
//
//                                                    n2                           n3
//   n3 times out first, and asks for votes           follower, term 1             candidate, term 2
//   n2 adopts the term, but refuses the shorter log  follower, term 2, no vote    has 1 vote of 3, and waits
//   n2 times out, and asks for votes                 candidate, term 3            candidate, term 2
//   n3 adopts the term, and grants its vote          has 1 vote of 3              follower, term 3, voted for n2
//   the vote arrives                                 leader, appends entry 6      follower
//
// Term 2 never had a leader, which does no harm. Had n3 won it, entry 5 would be lost, although it was on a majority
// and n1 may have told its client so. replication.h continues the example.
//
//   from: raft paper 5.2, 5.4.1, Figure 4; etcd raft raft.go (tickElection, hup, campaign, poll, Step, becomeLeader)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Why a member campaigns: of its own accord, or because the leader has chosen it as successor (leader_transfer.cc).
enum class Campaign : std::uint8_t { Election, Transfer };

// ---- The steps of an election, in order

// A tick at a member that does not lead.
void tick_election(State& raft, const Io& io);

// Campaigns, unless this member may not lead.
void stand_for_election(State& raft, const Io& io, Campaign kind);
void campaign(State& raft, const Io& io, Campaign kind);

// Asks every voter, this member included, for its vote in `term`. `type` is Vote or PreVote.
void request_votes(State& raft, const Io& io, MessageType type, Term term, Campaign kind);

// The voter decides on a Vote or a PreVote, and replies with answer_vote.
// requires: m.term >= raft.term
void on_vote_request(State& raft, const Io& io, const Message& m);
void answer_vote(State& raft, const Io& io, const Message& request, bool granted);

// The candidate adds the reply to its `votes`, and acts once they decide the election.
void on_vote_answer(State& raft, const Io& io, const Message& m);
VoteResult count_vote(const State& raft, const Io& io, Votes& votes, const Message& m);

// ---- The arrows of the diagram. Each restarts the election timer, and discards what the old role knew.

void become_follower(State& raft, const Io& io, Term term, NodeId leader);
void become_candidate(State& raft, const Io& io);
void become_leader(State& raft, const Io& io);

}  // namespace orrery::raft
