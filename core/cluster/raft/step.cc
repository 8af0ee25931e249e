#include "raft/step.h"

#include <utility>

#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "raft/election.h"
#include "raft/follower.h"
#include "raft/leader.h"
#include "raft/membership.h"
#include "raft/replication.h"

namespace orrery::raft {

namespace {

bool is_vote_request(const Message& m) {
  return m.type == MessageType::Vote || m.type == MessageType::PreVote;
}

bool is_sent_by_leaders(const Message& m) {
  return m.type == MessageType::App || m.type == MessageType::Heartbeat ||
         m.type == MessageType::Snap;
}

// A pre-vote request and its grant carry a future term that no member has entered yet. Adopting that term would depose
// the leader, which is what pre-vote exists to prevent (thesis 9.6).
bool is_of_possible_term(const Message& m) {
  return m.type == MessageType::PreVote || (m.type == MessageType::PreVoteResp && !m.reject);
}

// Adopts the message's term. Returns false if the message must be ignored instead.
bool on_higher_term(State& raft, const Io& io, const Message& m) {
  // Recorded before its consequences, because Why? looks for it to explain why a leader stepped down.
  if (ConditionTrace::records() != nullptr) {
    guards(true, text("term {} is higher than {}", m.term.value(), raft.term.value()));
  }
  if (is_vote_request(m) && is_within_lease(raft, io, m)) return false;
  if (is_of_possible_term(m)) return true;
  say(io, LogLevel::Info, "{} [term: {}] received a {} message with higher term from {} [term: {}]",
      raft.id(), raft.term, m.type, m.from, m.term);
  // A leader that only adopted the term would lead it alongside the member that won it (section 5.1).
  if (raft.is_leader() && !follows(SafetyRule::StepDownOnHigherTerm)) {
    raft.term = m.term;
    return true;
  }
  become_follower(raft, io, m.term, is_sent_by_leaders(m) ? m.from : kNobody);
  return true;
}

void reject_old_pre_vote(State& raft, const Io& io, const Message& m) {
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [logterm: {}, index: {}, vote: {}] rejected {} from {} [logterm: {}, index: {}] at term "
      "{}",
      raft.id(), last.term, last.index, raft.vote, m.type, m.from, m.log_term, m.index, raft.term);
  send(raft, MessageType::PreVoteResp, m.from).reject = true;
}

// A message of an earlier term must not be handled as a current one (section 5.1).
bool refuses_old_term(const Io& /*io*/, const Message& m) {
  // A deposed leader's entries would overwrite those that its successor has committed.
  if (is_sent_by_leaders(m)) return follows(SafetyRule::RejectStaleLeader);
  // This member has forgotten its vote of that term, and could vote in it again.
  if (is_vote_request(m)) return follows(SafetyRule::RejectStaleCandidate);
  // A vote or an acknowledgment of that term says nothing about this one.
  return follows(SafetyRule::IgnoreStaleReplies);
}

void ignore_old_term(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info, "{} [term: {}] ignored a {} message with lower term from {} [term: {}]",
      raft.id(), raft.term, m.type, m.from, m.term);
}

// Pre-vote made no member reply to an earlier term, so the sender never learned of the later one (etcd #8501).
bool bug_stays_silent(const State& raft, const Message& m) {
  return m.type == MessageType::PreVote || !raft.config.check_quorum;
}

void on_lower_term(State& raft, const Io& io, const Message& m) {
  guards(false, "the message is of this member's term or a later one",
         {{"message term", m.term}, {"term", raft.term}, {"from", m.from}});
  /// Bug: TODO. Shows `m.term`, `raft.term`.
  if (raft.has_bug(Bug::PrevoteIgnoresLowerTermSilently) && bug_stays_silent(raft, m)) {
    return ignore_old_term(raft, io, m);
  }
  const bool holds_back = raft.config.check_quorum || raft.config.pre_vote;
  if (holds_back && (m.type == MessageType::Heartbeat || m.type == MessageType::App)) {
    // With pre-vote or the leader lease (election.h), this member's vote requests depose no leader, so a stale leader
    // would never learn of the newer term. This reply tells it, and it steps down.
    send(raft, MessageType::AppResp, m.from);
  } else if (m.type == MessageType::PreVote) {
    reject_old_pre_vote(raft, io, m);
  } else {
    ignore_old_term(raft, io, m);
  }
}

// Before etcd 3.4 a learner did not vote, even one that had been promoted and did not know it yet. An election that
// needed its vote could never be won (etcd #10998).
bool bug_refuses_as_learner(const State& raft, const Io& /*io*/) {
  return !guards(!raft.cluster.is_learner(raft.id()), "this member is not a learner");
}

Result<void> step_role(State& raft, const Io& io, const Message& m) {
  switch (name_of(raft.role)) {
    case RoleName::Follower: return step_follower(raft, io, m);
    case RoleName::PreCandidate:
    case RoleName::Candidate: return step_candidate(raft, io, m);
    case RoleName::Leader: return step_leader(raft, io, m);
  }
  return {};
}

void tick_election(State& raft, const Io& io) {
  ++raft.election_elapsed;
  /// Go on only if the election timeout has run out. Shows `raft.election_elapsed`, `raft.randomized_election_timeout`.
  if (!raft.past_election_timeout()) {
    return;
  }
  if (!raft.is_promotable()) return;
  // Nothing else starts an election, so without this a failed leader is never replaced (section 5.2).
  if (!follows(SafetyRule::ElectionTimeout)) return;
  raft.election_elapsed = 0;
  stand_for_election(raft, io, raft.config.pre_vote ? Campaign::PreElection : Campaign::Election);
}

void tick_leader(State& raft, const Io& io) {
  ++raft.leader().heartbeat_elapsed;
  ++raft.election_elapsed;
  if (raft.election_elapsed >= raft.config.election_ticks) {
    raft.election_elapsed = 0;
    Message check;
    check.type = MessageType::CheckQuorum;
    check.from = raft.id();
    if (raft.config.check_quorum) static_cast<void>(step_leader(raft, io, check));
    if (!raft.is_leader()) return;
    // A transfer that took an election timeout has failed. The leader refuses proposals during a transfer, so it must
    // give up (thesis 3.10).
    raft.leader().transferee = kNobody;
  }
  Leader& leader = raft.leader();
  if (leader.heartbeat_elapsed < raft.config.heartbeat_ticks) return;
  leader.heartbeat_elapsed = 0;
  // Without heartbeats, the followers of an idle leader time out and depose it (section 5.2).
  if (!follows(SafetyRule::SendHeartbeats)) return;
  broadcast_heartbeat(raft, io, leader.reads.newest_context());
}

}  // namespace

Result<void> step(State& raft, const Io& io, const Message& m) {
  if (m.type == MessageType::StorageAppendResp) {
    on_written(raft, io, {m.term, {m.log_term, m.index}, m.snapshot.index});
    return {};
  }
  if (m.type == MessageType::StorageApplyResp) {
    if (!m.entries.empty()) on_applied(raft, io, applied_of(m.entries));
    return {};
  }
  const bool local = m.term == Term(0);
  if (!local && m.term < raft.term && refuses_old_term(io, m)) {
    on_lower_term(raft, io, m);
    return {};
  }
  if (m.term > raft.term && !on_higher_term(raft, io, m)) return {};
  if (m.type == MessageType::Hup) {
    stand_for_election(raft, io, raft.config.pre_vote ? Campaign::PreElection : Campaign::Election);
    return {};
  }
  if (is_vote_request(m)) {
    if (raft.has_bug(Bug::LearnerRefusesVote) && bug_refuses_as_learner(raft, io)) return {};
    on_vote_request(raft, io, m);
    return {};
  }
  return step_role(raft, io, m);
}

void tick(State& raft, const Io& io) {
  if (raft.is_leader()) {
    tick_leader(raft, io);
  } else {
    tick_election(raft, io);
  }
}

// -- Ready acknowledgments; their effect on the configuration is in membership.h

Applied applied_of(std::span<const raftpb::Entry> entries) {
  return {entries.back().index, encoded_bytes(entries), payload_bytes(entries)};
}

void on_written(State& raft, const Io& io, const Written& written) {
  if (written.last.index != Index(0)) {
    /// True if the log write began in the current term.
    if (written.term == raft.term) {
      raft.log.stable_to(io, written.last);
    } else {
      // A new leader may have overwritten the entries since, so marking them stable could discard entries that are not
      // on disk yet. Those of the current term get their own acknowledgment.
      say(io, LogLevel::Info,
          "{} [term: {}] ignored entry appends from a {} message with lower term [term: {}]",
          raft.id(), raft.term, MessageType::StorageAppendResp, written.term);
    }
  }
  // A snapshot holds only committed state, which no leader overwrites, so its acknowledgment is valid in any term.
  if (written.snapshot != Index(0)) on_snapshot_applied(raft, io, written.snapshot);
}

void on_applied(State& raft, const Io& io, const Applied& applied) {
  on_applied(raft, io, applied.index, applied.encoded_bytes);
  reduce_uncommitted(raft, applied.payload_bytes);
}

}  // namespace orrery::raft
