#include "raft/election.h"

#include "base/assert.h"
#include "base/safety_rules.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/membership.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- 1. A follower times out

// The timer is reset by each append, heartbeat or snapshot from the leader, so it runs out only if those stop.
void tick_election(State& raft, const Io& io) {
  ++raft.election_elapsed;
  /// Go on only if the election timeout has run out.
  if (raft.election_elapsed < raft.randomized_election_timeout) return;
  if (!raft.is_promotable()) return;
  // Nothing else starts an election, so without this a failed leader is never replaced (section 5.2).
  if (follows(SafetyRule::ElectionTimeout)) {
    raft.election_elapsed = 0;
    stand_for_election(raft, io, Campaign::Election);
  }
}

void stand_for_election(State& raft, const Io& io, Campaign kind) {
  /// Go on only if this member is not already the leader.
  if (raft.is_leader()) {
    note_already_leader(raft, io);
    return;
  }
  /// Go on only if this member is a voter and has no snapshot waiting to be installed.
  if (!raft.is_promotable()) {
    note_unpromotable(raft, io);
    return;
  }
  // A conf change is an entry that adds or removes members (membership.h). A candidate that had not applied one would
  // count votes among an outdated set of voters.
  /// Go on only if every committed conf change is applied. The search covers the entries after `raft.log.applied()`, up
  /// to `raft.log.committed()`.
  if (has_unapplied_conf_change(raft)) {
    note_conf_change_pending(raft, io);
    return;
  }
  note_election_starts(raft, io);
  // With pre-vote there is a rehearsal first, which comes back to campaign() if it goes well (leader_stability.cc).
  if (raft.config.pre_vote && kind == Campaign::Election) return pre_campaign(raft, io);
  campaign(raft, io, kind);
}

// ---- 2. It asks for votes

void campaign(State& raft, const Io& io, Campaign kind) {
  become_candidate(raft, io);
  request_votes(raft, io, MessageType::Vote, raft.term, kind);
}

static MessageType answer_to(MessageType request) {
  return request == MessageType::Vote ? MessageType::VoteResp : MessageType::PreVoteResp;
}

void request_votes(State& raft, const Io& io, MessageType type, Term term, Campaign kind) {
  const EntryId last = raft.log.last_entry();
  for (const NodeId voter : raft.cluster.voters.ids()) {
    // The candidate sends its own vote to itself, so that it counts only once it is on disk, like any other. Otherwise
    // the candidate could win, crash, and vote for a rival in the same term (Figure 2).
    if (voter == raft.id()) {
      send(raft, answer_to(type), voter).term = term;
      continue;
    }
    Message& request = send(raft, type, voter);
    request.term = term;
    request.index = last.index;
    request.log_term = last.term;
    if (kind == Campaign::Transfer) request.context = Blob(kTransferContext);
    note_vote_requested(raft, io, request);
  }
}

// ---- 3. Each voter decides

// If the request had a higher term, step() has just adopted it, and so cleared the vote. Learners answer too, because
// the candidate may know of their promotion before they do.
void on_vote_request(State& raft, const Io& io, const Message& m) {
  // A second vote in one term could complete a second majority, and elect a second leader (section 5.2). But the same
  // candidate may ask again, and a pre-vote for a later term does not use up this term's vote. Once this term
  // has a leader, a vote for anybody else would be of no use.
  const bool repeated = raft.vote == m.from;
  const bool free = raft.vote == kNobody && raft.known_leader() == kNobody;
  const bool future = m.type == MessageType::PreVote && m.term > raft.term;
  /// True if this member is still free to vote for this candidate in this term. It is not if `raft.vote` or
  /// `raft.known_leader()` names another member.
  const bool can_vote = by_rule(SafetyRule::OneVotePerTerm, repeated || free || future);

  // Each committed entry is on some member of every majority. If that member voted for a candidate with an older log,
  // the winner would overwrite the entry (section 5.4.1).
  /// True if the candidate's log is at least as up to date. Its last term is compared with
  /// `raft.log.last_entry().term`, and on a tie its last index with `raft.log.last_index()`.
  const bool up_to_date =
      by_rule(SafetyRule::ElectionRestriction, raft.log.is_up_to_date({m.log_term, m.index}));

  // The answer is only queued here, and leaves once the vote is on disk. Resetting the timer gives the candidate time
  // to win before this member competes with it.
  const bool granted = can_vote && up_to_date;
  answer_vote(raft, io, m, granted);
  if (granted && m.type == MessageType::Vote) {
    raft.vote = m.from;
    raft.election_elapsed = 0;
  }
}

void answer_vote(State& raft, const Io& io, const Message& request, bool granted) {
  note_vote_answered(raft, io, request, granted);
  Message& answer = send(raft, answer_to(request.type), request.from);
  answer.reject = !granted;
  // A grant is for the term that was asked about, which for a pre-vote is not this member's.
  if (granted) answer.term = request.term;
}

// ---- 4. The candidate counts

void on_vote_answer(State& raft, const Io& io, const Message& m) {
  // A member that is asking for pre-votes gets here too. For it, a real vote belongs to an election it has given up.
  auto* candidate = get_if<Candidate>(&raft.role);
  if (candidate == nullptr) return;
  const VoteResult result = count_vote(raft, io, candidate->votes, m);
  if (result == VoteResult::Won) {
    become_leader(raft, io);
    // The first append announces the new leader, before the other members' timers fire.
    broadcast_append(raft, io);
  } else if (result == VoteResult::Lost) {
    become_follower(raft, io, raft.term, kNobody);
  }
}

// An election is lost once so many have refused that no majority is left. Until it is won or lost, it is pending.
VoteResult count_vote(const State& raft, const Io& io, Votes& votes, const Message& m) {
  votes.add(m.from, !m.reject);
  const auto [granted, rejected] = tally(raft.cluster.voters.ids(), votes);
  note_vote_counted(raft, io, m, granted, rejected);
  const VoteResult result = vote_result(raft.cluster.voters, votes);
  // Any two majorities share a voter, which votes once. With fewer votes, a term can have two leaders (section 5.2).
  /// True if a majority has granted its vote. Only `granted` counts toward that, and `rejected` can only end the
  /// election early.
  if (by_rule(SafetyRule::ElectionQuorum, result == VoteResult::Won)) return VoteResult::Won;
  return result;
}

// ---- Changing roles

// Only a new term clears the vote. Clearing it on a mere change of role would allow a second vote in the same term.
static void enter_term(State& raft, Term term) {
  raft.term = term;
  raft.vote = kNobody;
}

// The timeout is random because members that always timed out together would split the vote again and again.
static void restart_election_timer(State& raft, const Io& io) {
  const auto ticks = static_cast<std::uint64_t>(raft.config.election_ticks);
  raft.randomized_election_timeout = static_cast<int>(ticks + io.entropy % ticks);
  raft.election_elapsed = 0;
}

void become_follower(State& raft, const Io& io, Term term, NodeId leader) {
  if (term != raft.term) enter_term(raft, term);
  raft.role = Follower{leader};
  restart_election_timer(raft, io);
  note_new_role(raft, io, "follower");
}

void become_candidate(State& raft, const Io& io) {
  check(!raft.is_leader(), "a leader does not campaign");
  // The current term may have a leader already, elected with this member's vote (section 5.2).
  if (follows(SafetyRule::NewTermPerElection)) enter_term(raft, raft.term + 1);
  // The candidate counts its own vote, so it must not give that vote to a rival as well.
  if (follows(SafetyRule::VoteForSelf)) raft.vote = raft.id();
  raft.role = Candidate{};
  restart_election_timer(raft, io);
  note_new_role(raft, io, "candidate");
}

void become_leader(State& raft, const Io& io) {
  check(holds_alternative<Candidate>(raft.role), "only a candidate is elected");
  raft.role = Leader{};
  raft.leader().progress = fresh_progress(raft);
  // Any inherited entry may be a membership change, and two must not be under way at once (membership.h).
  raft.leader().pending_conf_index = raft.log.last_index();
  restart_election_timer(raft, io);
  // The inherited entries can be committed only along with one of this term (section 5.4.2). Without this empty entry,
  // they and all linearizable reads would wait for the next write.
  if (follows(SafetyRule::AppendOnElection)) {
    const bool appended = append_entries(raft, io, {raftpb::Entry{}});
    check(appended, "an empty entry is never too large");
    note_new_role(raft, io, "leader");
  }
}

}  // namespace orrery::raft
