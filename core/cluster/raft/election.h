// Implements leader election: campaigning, answering vote requests and counting votes.
//
// A follower that hears from no leader starts a new term, votes for itself and requests the other votes. It wins with a
// majority. Two rules make that safe (rules/vote.cc): a member votes once per term, so a term has at most one leader,
// and it votes only for a log at least as up to date as its own, so the winner has every committed entry.
//
// etcd adds two rules that protect availability, not safety. Without them, a member that returns from a partition, or
// has been removed, deposes a healthy leader with its higher term.
// - Pre-vote: a member first asks whether it would win, and starts a new term only if a majority agrees.
// - Leader lease: for one election timeout after hearing from a leader, a member ignores vote requests. This is
//   unrelated to the leases that clients attach keys to.
//
//   also in: rules/vote.cc (on_vote_request)
//   from: raft paper 5.2, 5.4.1, thesis 4.2.3 (leases), 9.6 (pre-vote), 3.10 (transfer);
//         etcd raft raft.go (hup, campaign, poll, Step)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

enum class Campaign : std::uint8_t {
  PreElection,  // a pre-vote, which does not increment the term
  Election,
  Transfer  // leadership transfer: voters ignore the leader lease
};

// The context that marks a vote request as part of a leadership transfer.
inline constexpr std::string_view kTransferContext = "CampaignTransfer";

// Starts an election after a timeout or on request (etcd's MsgHup). A member that may not lead does nothing.
void stand_for_election(State& raft, const Io& io, Campaign kind);

// Requests votes from all voters, including this member. A member that stopped being promotable after its pre-vote
// still campaigns, but without its own vote.
void campaign(State& raft, const Io& io, Campaign kind);

// Answers MsgVote and MsgPreVote whose term is at least this member's.
void on_vote_request(State& raft, const Io& io, const Message& m);

// Vote requests are ignored within an election timeout of hearing from a leader, so that they cannot disrupt it.
bool is_within_lease(const State& raft, const Io& io, const Message& m);

// The (pre-)candidate's rules.
Result<void> step_candidate(State& raft, const Io& io, const Message& m);

}  // namespace orrery::raft
