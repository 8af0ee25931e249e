// Three additions that keep a working leader in office, and remove one that cannot work. They protect availability, and
// safety depends on none of them.
//
// Suppose that n3 is cut off for a minute, while n1 leads term 2. By the paper's rules, n3 times out some forty times,
// and returns with a term of about 42. Its first message deposes n1, although n3's log is too old to win. So:
// - Pre-vote: a member first asks whether it would win, and starts a new term only if a majority says yes. n3 gets no
//   answers, and stays in term 2.
// - The leader lease: a member that has heard from its leader within the election timeout ignores vote requests. So n3
//   cannot win even with a good log, if only its link to n1 is broken. This has nothing to do with the leases of keys.
// - CheckQuorum: a leader that hears from no majority steps down. Otherwise, a leader that can send but not receive
//   would hold the others to their lease forever. One option therefore turns on both.
//
//   from: raft thesis 9.6 (pre-vote), 4.2.3 (lease), 6.2 (CheckQuorum); etcd raft raft.go (campaign, Step)
#include "base/assert.h"
#include "raft/election.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"

namespace orrery::raft {

// ---- Pre-vote

// A pre-candidate asks about the next term without entering it. Neither it nor the voters change their term or vote.
void pre_campaign(State& raft, const Io& io) {
  check(!raft.is_leader(), "a leader does not campaign");
  raft.role = PreCandidate{};
  note_new_role(raft, io, "pre-candidate");
  request_votes(raft, io, MessageType::PreVote, raft.term + 1, Campaign::Election);
}

// The request and a grant carry that next term. Adopting it would depose the leader, which is what pre-vote is there to
// prevent. A refusal carries the voter's real term.
bool is_of_possible_term(const Message& m) {
  return m.type == MessageType::PreVote || (m.type == MessageType::PreVoteResp && !m.reject);
}

void on_pre_vote_answer(State& raft, const Io& io, const Message& m) {
  // A pre-vote binds no voter, so a real candidate that counted a late one could become a second leader.
  auto* pre_candidate = get_if<PreCandidate>(&raft.role);
  if (pre_candidate == nullptr) return;
  const VoteResult result = count_vote(raft, io, pre_candidate->votes, m);
  if (result == VoteResult::Won) {
    note_if_no_longer_promotable(raft, io);
    campaign(raft, io, Campaign::Election);
  } else if (result == VoteResult::Lost) {
    become_follower(raft, io, raft.term, kNobody);
  }
}

// ---- The leader lease

bool is_within_lease(const State& raft, const Io& io, const Message& m) {
  // The lease does not stand in the way of an election that the leader itself has asked for.
  const bool applies = raft.config.check_quorum && m.context.view() != kTransferContext;
  /// True if this member has heard from a leader within the election timeout.
  if (applies && raft.known_leader() != kNobody &&
      raft.election_elapsed < raft.config.election_ticks) {
    note_vote_ignored(raft, io, m);
    return true;
  }
  return false;
}

// A server that knows the leader to be dead can end the lease early, unless reads rely on it (reads.cc).
void on_forget_leader(State& raft, const Io& io) {
  if (raft.config.read_only == ReadOnlyOption::LeaseBased) {
    note_leader_not_forgotten(io);
    return;
  }
  if (raft.known_leader() == kNobody) return;
  note_leader_forgotten(raft, io);
  get<Follower>(raft.role).leader = kNobody;
}

// ---- CheckQuorum

// A leader has no use for its election timer, so that measures the time between two reviews.
void review_leadership(State& raft, const Io& io) {
  ++raft.election_elapsed;
  if (raft.election_elapsed < raft.config.election_ticks) return;
  raft.election_elapsed = 0;
  // A transfer that has taken this long has failed, and the leader must take proposals again (leader_transfer.cc).
  raft.leader().transferee = kNobody;
  if (raft.config.check_quorum) on_check_quorum(raft, io);
}

// The check is counted like an election, in which any reply since the last check is a yes. A leader that fails it could
// commit nothing anyway, but its clients would keep waiting instead of looking for the new leader.
void on_check_quorum(State& raft, const Io& io) {
  Votes active;
  for (const auto& [id, progress] : raft.leader().progress) {
    if (!progress.is_learner) active.add(id, progress.recent_active);
  }
  const VoteResult result = vote_result(raft.cluster.voters, active);
  /// Go on only if the leader has heard from a majority since the last quorum check. The majority is counted among all
  /// voters, whose number is `active.size()`.
  if (result != VoteResult::Won) {
    note_quorum_lost(raft, io);
    become_follower(raft, io, raft.term, kNobody);
    return;
  }
  for (auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) progress.recent_active = false;
  }
}

}  // namespace orrery::raft
