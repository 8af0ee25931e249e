#include "raft/step.h"

#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "raft/bugs.h"
#include "raft/election.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/reads.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- Terms

static bool is_vote_request(const Message& m) {
  return m.type == MessageType::Vote || m.type == MessageType::PreVote;
}

static bool is_sent_by_leaders(const Message& m) {
  return m.type == MessageType::App || m.type == MessageType::Heartbeat ||
         m.type == MessageType::Snap;
}

// Returns whether the message is still to be handled.
static bool on_higher_term(State& raft, const Io& io, const Message& m) {
  // The two exceptions of step.h: the leader's lease, and a term that a pre-vote only asks about.
  if (is_vote_request(m) && is_within_lease(raft, io, m)) return false;
  if (is_of_possible_term(m)) return true;

  // A leader that only adopted the term would lead it alongside the member that won it (section 5.1).
  note_higher_term(raft, io, m);
  if (raft.is_leader() && !follows(SafetyRule::StepDownOnHigherTerm)) return keep_leading(raft, m);
  become_follower(raft, io, m.term, is_sent_by_leaders(m) ? m.from : kNobody);
  return true;
}

// Always true, unless a user has switched a rule off. Each kind of message is refused for its own reason.
static bool refuses_old_term(const Message& m) {
  // A deposed leader's entries would overwrite those that its successor has committed.
  if (is_sent_by_leaders(m)) return follows(SafetyRule::RejectStaleLeader);
  // This member has forgotten its vote of that term, and could vote in it again.
  if (is_vote_request(m)) return follows(SafetyRule::RejectStaleCandidate);
  // A vote or an acknowledgment of that term says nothing about this one.
  return follows(SafetyRule::IgnoreStaleReplies);
}

// The paper answers each outdated request, to tell its sender the current term. etcd answers only where the sender
// might otherwise never learn it.
static void on_lower_term(State& raft, const Io& io, const Message& m) {
  /// Bug #8501: a sender whose term is behind never hears of the newer one. So `m.term` stays below `raft.term`.
  if (raft.has_bug(Bug::PrevoteIgnoresLowerTermSilently) && bug_stays_silent(raft, io, m)) return;
  // An old leader normally learns the term from this member's next vote request. But with check_quorum it ignores that
  // request, and with pre_vote there may be none. So it gets an empty reply, which only carries the term.
  const bool holds_back = raft.config.check_quorum || raft.config.pre_vote;
  if (holds_back && (m.type == MessageType::Heartbeat || m.type == MessageType::App)) {
    send(raft, MessageType::AppResp, m.from);
  } else if (m.type == MessageType::PreVote) {
    note_vote_answered(raft, io, m, false);
    send(raft, MessageType::PreVoteResp, m.from).reject = true;
  } else {
    note_lower_term(raft, io, m);
  }
}

// Returns whether the message is still to be handled.
static bool compare_terms(State& raft, const Io& io, const Message& m) {
  if (m.term == raft.term || m.term == Term(0)) return true;
  /// True if the message's term is higher than this member's.
  if (m.term > raft.term) return on_higher_term(raft, io, m);
  if (!refuses_old_term(m)) return true;
  on_lower_term(raft, io, m);
  return false;
}

// ---- Who handles what
//
// A role ignores the messages that it does not list, such as a late reply to a role that the member has left. In each
// list, Figure 2 comes first.

static Result<void> step_follower(State& raft, const Io& io, const Message& m) {
  if (m.type == MessageType::Prop) return on_propose(raft, io, m);
  if (m.type == MessageType::App) on_append(raft, io, m);
  if (m.type == MessageType::Heartbeat) on_heartbeat(raft, io, m);

  if (m.type == MessageType::Snap) on_snapshot(raft, io, m);
  if (m.type == MessageType::ReadIndex) pass_on_read_index(raft, io, m);
  if (m.type == MessageType::ReadIndexResp) on_read_index_answer(raft, io, m);
  if (m.type == MessageType::TransferLeader) pass_on_transfer(raft, io, m);
  if (m.type == MessageType::TimeoutNow) on_timeout_now(raft, io, m);
  if (m.type == MessageType::ForgetLeader) on_forget_leader(raft, io);
  return {};
}

static Result<void> step_candidate(State& raft, const Io& io, const Message& m) {
  // Another candidate has won this term. Its followers ignore this one, which would never catch up if it did not yield
  // (section 5.2).
  if (is_sent_by_leaders(m) && follows(SafetyRule::YieldToLeader)) {
    become_follower(raft, io, m.term, m.from);
    return step_follower(raft, io, m);
  }
  if (m.type == MessageType::Prop) return on_propose(raft, io, m);
  if (m.type == MessageType::VoteResp) on_vote_answer(raft, io, m);

  if (m.type == MessageType::PreVoteResp) on_pre_vote_answer(raft, io, m);
  if (m.type == MessageType::TimeoutNow) note_timeout_now_ignored(raft, io, m);
  return {};
}

// The leader's messages that are about one member, for which it keeps a Progress unless that member has been removed.
static void step_about_member(State& raft, const Io& io, const Message& m) {
  Progress* progress = raft.leader().progress.find(m.from);
  if (progress == nullptr) {
    note_unknown_member(raft, io, m);
    return;
  }
  if (m.type == MessageType::AppResp) return on_append_answer(raft, io, *progress, m);
  if (m.type == MessageType::HeartbeatResp) return on_heartbeat_answer(raft, io, *progress, m);

  if (m.type == MessageType::SnapStatus) return on_snapshot_status(raft, io, *progress, m);
  if (m.type == MessageType::Unreachable) return on_unreachable(raft, io, *progress, m);
  if (m.type == MessageType::TransferLeader) return on_transfer(raft, io, *progress, m);
}

// Beat and CheckQuorum are how etcd's leader tells itself that a timer has fired. Here, tick_leader does not need them.
static Result<void> step_leader(State& raft, const Io& io, const Message& m) {
  if (m.type == MessageType::Prop) return propose(raft, io, m.entries);
  if (m.type == MessageType::Beat) {
    broadcast_heartbeat(raft, raft.leader().reads.newest_context());
  } else if (m.type == MessageType::ReadIndex) {
    on_read_index(raft, io, m);
  } else if (m.type == MessageType::CheckQuorum) {
    on_check_quorum(raft, io);
  } else if (m.type != MessageType::ForgetLeader) {
    step_about_member(raft, io, m);
  }
  return {};
}

// ---- The two ways in

Result<void> step(State& raft, const Io& io, const Message& m) {
  if (!compare_terms(raft, io, m)) return {};
  // A member of any role answers a vote request, and may be told by its own server to campaign, which is a Hup.
  if (is_vote_request(m)) {
    /// Bug #10998: a learner does not answer.
    if (raft.has_bug(Bug::LearnerRefusesVote) && bug_refuses_as_learner(raft)) return {};
    on_vote_request(raft, io, m);
    return {};
  }
  if (m.type == MessageType::Hup) {
    stand_for_election(raft, io, Campaign::Election);
    return {};
  }
  if (raft.is_leader()) return step_leader(raft, io, m);
  if (holds_alternative<Follower>(raft.role)) return step_follower(raft, io, m);
  return step_candidate(raft, io, m);
}

void tick(State& raft, const Io& io) {
  if (raft.is_leader()) {
    tick_leader(raft, io);
  } else {
    tick_election(raft, io);
  }
}

}  // namespace orrery::raft
