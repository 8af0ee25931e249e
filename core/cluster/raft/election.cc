#include "raft/election.h"

#include <utility>

#include "base/safety_rules.h"
#include "raft/follower.h"
#include "raft/replication.h"
#include "raft/vote_answer.h"

namespace orrery::raft {

namespace {

// -- log lines, worded as in etcd

void say_vote_answered(const State& raft, const Io& io, const Message& request, bool granted) {
  if (io.log == nullptr) return;
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [logterm: {}, index: {}, vote: {}] {} {} {} {} [logterm: {}, index: {}] at term {}",
      raft.id(), last.term, last.index, raft.vote, std::string_view(granted ? "cast" : "rejected"),
      request.type, std::string_view(granted ? "for" : "from"), request.from, request.log_term,
      request.index, raft.term);
}

void say_vote_ignored(const State& raft, const Io& io, const Message& m) {
  if (io.log == nullptr) return;
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [logterm: {}, index: {}, vote: {}] ignored {} from {} [logterm: {}, index: {}] at term "
      "{}: lease is not expired (remaining ticks: {})",
      raft.id(), last.term, last.index, raft.vote, m.type, m.from, m.log_term, m.index, raft.term,
      raft.config.election_ticks - raft.election_elapsed);
}

void say_vote_received(const State& raft, const Io& io, const Message& m) {
  if (m.reject) {
    say(io, LogLevel::Info, "{} received {} rejection from {} at term {}", raft.id(), m.type,
        m.from, raft.term);
  } else {
    say(io, LogLevel::Info, "{} received {} from {} at term {}", raft.id(), m.type, m.from,
        raft.term);
  }
}

// -- campaigning and voting

MessageType answer_to(MessageType request) {
  return request == MessageType::Vote ? MessageType::VoteResp : MessageType::PreVoteResp;
}

// A member with a committed but unapplied configuration change would count votes among an outdated set of voters. If it
// is two changes behind, its majority need not overlap the current one, and both can elect a leader (etcd #7280).
bool has_unapplied_conf_change(const State& raft) {
  for (Index index = raft.log.applied() + 1; index <= raft.log.committed(); ++index) {
    if (index < raft.log.first_index()) continue;
    if (raft.log.at(index).type != raftpb::EntryType::Normal) return true;
  }
  return false;
}

void request_vote(State& raft, const Io& io, NodeId voter, MessageType type, Term term,
                  Campaign kind) {
  if (voter == raft.id()) {
    // The candidate's own vote counts only once it is on disk, like any other. Otherwise it could win, crash, and vote
    // for a rival in the same term (Figure 2).
    send(raft, answer_to(type), voter).term = term;
    return;
  }
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info, "{} [logterm: {}, index: {}] sent {} request to {} at term {}", raft.id(),
      last.term, last.index, type, voter, raft.term);
  Message& request = send(raft, type, voter);
  request.term = term;
  request.index = last.index;
  request.log_term = last.term;
  if (kind == Campaign::Transfer) request.context = Blob(kTransferContext);
}

}  // namespace

void stand_for_election(State& raft, const Io& io, Campaign kind) {
  /// Go on only if this member is not already the leader. Shows `raft.term`.
  if (raft.is_leader()) {
    say(io, LogLevel::Debug, "{} ignoring MsgHup because already leader", raft.id());
    return;
  }
  /// Go on only if this member is a voter and has no snapshot waiting to be installed. Shows
  /// `raft.cluster.is_voter(raft.id())`, `raft.log.unstable().has_snapshot()`.
  if (!raft.is_promotable()) {
    say(io, LogLevel::Warn, "{} is unpromotable and can not campaign", raft.id());
    return;
  }
  /// Go on only if every committed conf change is applied. Shows `raft.log.applied()`, `raft.log.committed()`.
  if (has_unapplied_conf_change(raft)) {
    say(io, LogLevel::Warn,
        "{} cannot campaign at term {} since there are still pending configuration changes to "
        "apply",
        raft.id(), raft.term);
    return;
  }
  say(io, LogLevel::Info, "{} is starting a new election at term {}", raft.id(), raft.term);
  campaign(raft, io, kind);
}

void campaign(State& raft, const Io& io, Campaign kind) {
  if (!raft.is_promotable()) {
    say(io, LogLevel::Warn, "{} is unpromotable; campaign() should have been called", raft.id());
  }
  const bool pre = kind == Campaign::PreElection;
  if (pre) {
    become_pre_candidate(raft, io);
  } else {
    become_candidate(raft, io);
  }
  // A pre-candidate requests votes for the next term without entering it.
  const Term term = pre ? raft.term + 1 : raft.term;
  const MessageType type = pre ? MessageType::PreVote : MessageType::Vote;
  for (const NodeId voter : raft.cluster.voters.ids()) {
    request_vote(raft, io, voter, type, term, kind);
  }
}

void answer_vote(State& raft, const Io& io, const Message& request, bool granted) {
  say_vote_answered(raft, io, request, granted);
  Message& answer = send(raft, answer_to(request.type), request.from);
  // A granted pre-vote carries the requested term, because it refers to that future election.
  answer.term = granted ? request.term : raft.term;
  answer.reject = !granted;
}

bool is_within_lease(const State& raft, const Io& io, const Message& m) {
  // A leadership transfer overrides the lease, because the leader itself has asked for this election (thesis 4.2.3).
  const bool forced = m.context.view() == kTransferContext;
  const bool lease = raft.config.check_quorum && raft.known_leader() != kNobody &&
                     raft.election_elapsed < raft.config.election_ticks;
  /// Go on only if this member has heard from a leader within the election timeout. Shows `raft.known_leader()`,
  /// `raft.election_elapsed`, `raft.config.election_ticks`, `raft.config.check_quorum`.
  if (forced || !lease) {
    return false;
  }
  say_vote_ignored(raft, io, m);
  return true;
}

// -- the candidate

namespace {

// An append, heartbeat or snapshot in the current term means that another candidate has won (section 5.2).
Result<void> yield_to_leader(State& raft, const Io& io, const Message& m) {
  // The others ignore a candidate while they have a leader, so one that did not yield would never catch up.
  if (!follows(SafetyRule::YieldToLeader)) return {};
  become_follower(raft, io, m.term, m.from);
  return step_follower(raft, io, m);
}

Votes& votes_of(Role& role) {
  if (auto* pre = get_if<PreCandidate>(&role)) return pre->votes;
  return get<Candidate>(role).votes;
}

VoteResult count_vote(State& raft, const Io& io, const Message& m) {
  say_vote_received(raft, io, m);
  Votes& votes = votes_of(raft.role);
  votes.add(m.from, !m.reject);
  std::size_t granted = 0;
  std::size_t rejected = 0;
  for (const auto& [id, grant] : votes) {
    if (!raft.cluster.is_voter(id)) continue;
    grant ? ++granted : ++rejected;
  }
  say(io, LogLevel::Info, "{} has received {} {} votes and {} vote rejections", raft.id(), granted,
      m.type, rejected);
  const VoteResult result = vote_result(raft.cluster.voters, votes);
  // Any two majorities share a voter, which votes once. With fewer votes, a term can have two leaders (section 5.2).
  /// True if a majority has granted its vote. Shows `granted`, `rejected`, `raft.cluster.voters.incoming.size()`,
  /// `raft.cluster.voters.outgoing.size()`.
  const bool won = by_rule(SafetyRule::ElectionQuorum, result == VoteResult::Won);
  return won ? VoteResult::Won : result;
}

void on_vote_answer(State& raft, const Io& io, const Message& m) {
  // A pre-vote is not recorded and binds no voter, so counting it as a real vote could elect two leaders. A real vote
  // that reaches a pre-candidate belongs to an election that it has given up.
  const bool pre = holds_alternative<PreCandidate>(raft.role);
  if (pre != (m.type == MessageType::PreVoteResp)) return;
  switch (count_vote(raft, io, m)) {
    case VoteResult::Pending: return;
    case VoteResult::Lost:
      // A pre-vote reply may carry a future term, so keep the current one.
      become_follower(raft, io, raft.term, kNobody);
      return;
    case VoteResult::Won:
      if (pre) {
        campaign(raft, io, Campaign::Election);
      } else {
        become_leader(raft, io);
        // The first append announces the new leader before the other members' timers fire.
        broadcast_append(raft, io);
      }
      return;
  }
}

}  // namespace

Result<void> step_candidate(State& raft, const Io& io, const Message& m) {
  switch (m.type) {
    case MessageType::Prop:
      guards(false, "this member knows a leader to forward the proposal to", {{"term", raft.term}});
      say(io, LogLevel::Info, "{} no leader at term {}; dropping proposal", raft.id(), raft.term);
      return proposal_dropped();
    case MessageType::App:
    case MessageType::Heartbeat:
    case MessageType::Snap: return yield_to_leader(raft, io, m);
    case MessageType::VoteResp:
    case MessageType::PreVoteResp: on_vote_answer(raft, io, m); return {};
    case MessageType::TimeoutNow:
      say(io, LogLevel::Debug, "{} [term {} state {}] ignored MsgTimeoutNow from {}", raft.id(),
          raft.term, to_text(name_of(raft.role)), m.from);
      return {};
    // Irrelevant to a candidate: these are for leaders and followers, or are handled in step().
    case MessageType::Hup:
    case MessageType::Beat:
    case MessageType::AppResp:
    case MessageType::Vote:
    case MessageType::HeartbeatResp:
    case MessageType::Unreachable:
    case MessageType::SnapStatus:
    case MessageType::CheckQuorum:
    case MessageType::TransferLeader:
    case MessageType::ReadIndex:
    case MessageType::ReadIndexResp:
    case MessageType::PreVote:
    case MessageType::StorageAppend:
    case MessageType::StorageAppendResp:
    case MessageType::StorageApply:
    case MessageType::StorageApplyResp:
    case MessageType::ForgetLeader: return {};
  }
  return {};
}

}  // namespace orrery::raft
