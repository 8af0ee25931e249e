#include "raft/follower.h"

#include <algorithm>
#include <utility>

#include "base/safety_rules.h"
#include "raft/election.h"
#include "raft/membership.h"

namespace orrery::raft {

namespace {

// Only a leader sends this message, so record the sender as the leader.
void on_leader_contact(State& raft, const Io& /*io*/, const Message& m) {
  // A timer that kept running would start elections against a healthy leader (section 5.2).
  if (follows(SafetyRule::ResetElectionTimer)) raft.election_elapsed = 0;
  get<Follower>(raft.role).leader = m.from;
}

void acknowledge(State& raft, NodeId leader, Index index) {
  send(raft, MessageType::AppResp, leader).index = index;
}

// The rejection names the last entry that may match, so that the leader can skip whole terms (end of section 5.3).
void reject_append(State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Debug,
      "{} [logterm: {}, index: {}] rejected MsgApp [logterm: {}, index: {}] from {}", raft.id(),
      raft.log.term_or_zero(m.index), m.index, m.log_term, m.index, m.from);
  const EntryId hint =
      raft.log.find_conflict_by_term(std::min(m.index, raft.log.last_index()), m.log_term);
  Message& answer = send(raft, MessageType::AppResp, m.from);
  answer.index = m.index;
  answer.reject = true;
  answer.reject_hint = hint.index;
  answer.log_term = hint.term;
}

void on_append(State& raft, const Io& io, const Message& m) {
  on_leader_contact(raft, io, m);
  // The previous entry may already be compacted here, so the check could fail although the logs match. Committed
  // entries always match the leader's (section 5.4), so the follower tells the leader to continue after them.
  /// Go on only if the AppendEntries request's prevLogIndex is at least this member's commitIndex.
  if (m.index < raft.log.committed()) {
    acknowledge(raft, m.from, raft.log.committed());
    return;
  }
  const auto last = raft.log.maybe_append(io, {m.log_term, m.index}, m.entries, m.commit);
  if (last) {
    // The reply names the last verified entry, not the end of the log, which the leader would count as replicated.
    acknowledge(raft, m.from, *last);
  } else {
    reject_append(raft, io, m);
  }
}

void on_heartbeat(State& raft, const Io& io, const Message& m) {
  on_leader_contact(raft, io, m);
  // No consistency check is needed, because the leader has capped this index at the follower's matchIndex.
  raft.log.commit_to(m.commit);
  send(raft, MessageType::HeartbeatResp, m.from).context = m.context;
}

void on_snapshot(State& raft, const Io& io, const Message& m) {
  on_leader_contact(raft, io, m);
  const Index index = m.snapshot.index;
  const Term term = m.snapshot.term;
  if (restore(raft, io, m.snapshot)) {
    say(io, LogLevel::Info, "{} [commit: {}] restored snapshot [index: {}, term: {}]", raft.id(),
        raft.log.committed(), index, term);
    acknowledge(raft, m.from, raft.log.last_index());
  } else {
    say(io, LogLevel::Info, "{} [commit: {}] ignored snapshot [index: {}, term: {}]", raft.id(),
        raft.log.committed(), index, term);
    acknowledge(raft, m.from, raft.log.committed());
  }
}

// Returns false if no leader is known.
bool forward(State& raft, const Message& m) {
  const NodeId leader = raft.known_leader();
  if (leader == kNobody) return false;
  Message& forwarded = raft.messages.emplace_back(m);
  forwarded.to = leader;
  if (forwarded.from == kNobody) forwarded.from = raft.id();
  // Only a transfer request carries a term. Proposals and reads are valid for any leader, in any term.
  if (m.type == MessageType::TransferLeader) forwarded.term = raft.term;
  return true;
}

Result<void> on_propose(State& raft, const Io& io, const Message& m) {
  const NodeId leader = raft.known_leader();
  /// Go on only if this member knows a leader to forward the proposal to. Shows `raft.term`.
  if (leader == kNobody) {
    say(io, LogLevel::Info, "{} no leader at term {}; dropping proposal", raft.id(), raft.term);
    return proposal_dropped();
  }
  /// Go on only if proposals may be forwarded. Shows `leader`.
  if (raft.config.disable_proposal_forwarding) {
    say(io, LogLevel::Info, "{} not forwarding to leader {} at term {}; dropping proposal",
        raft.id(), leader, raft.term);
    return proposal_dropped();
  }
  forward(raft, m);
  return {};
}

void on_transfer(State& raft, const Io& io, const Message& m) {
  if (forward(raft, m)) return;
  say(io, LogLevel::Info, "{} no leader at term {}; dropping leader transfer msg", raft.id(),
      raft.term);
}

void pass_on_read_index(State& raft, const Io& io, const Message& m) {
  /// True if this member knows a leader to forward the read to. Shows `raft.term`.
  if (forward(raft, m)) {
    return;
  }
  say(io, LogLevel::Info, "{} no leader at term {}; dropping index reading msg", raft.id(),
      raft.term);
}

void on_read_index_answer(State& raft, const Io& io, const Message& m) {
  if (m.entries.size() != 1) {
    say(io, LogLevel::Error, "{} invalid format of MsgReadIndexResp from {}, entries count: {}",
        raft.id(), m.from, m.entries.size());
    return;
  }
  raft.read_states.push_back({m.index, m.entries.front().data});
}

// Forgetting the leader lets this member vote for others before the leader lease expires.
void on_forget_leader(State& raft, const Io& io) {
  if (raft.config.read_only == ReadOnlyOption::LeaseBased) {
    say(io, LogLevel::Error, "ignoring MsgForgetLeader due to ReadOnlyLeaseBased");
    return;
  }
  NodeId& leader = get<Follower>(raft.role).leader;
  if (leader == kNobody) return;
  say(io, LogLevel::Info, "{} forgetting leader {} at term {}", raft.id(), leader, raft.term);
  leader = kNobody;
}

// The leader is transferring leadership here, so campaign at once, without a pre-vote (thesis 3.10).
void on_timeout_now(State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info,
      "{} [term {}] received MsgTimeoutNow from {} and starts an election to get leadership.",
      raft.id(), raft.term, m.from);
  stand_for_election(raft, io, Campaign::Transfer);
}

}  // namespace

Result<void> step_follower(State& raft, const Io& io, const Message& m) {
  switch (m.type) {
    case MessageType::App: on_append(raft, io, m); return {};
    case MessageType::Heartbeat: on_heartbeat(raft, io, m); return {};
    case MessageType::Snap: on_snapshot(raft, io, m); return {};
    case MessageType::Prop: return on_propose(raft, io, m);
    case MessageType::ReadIndex: pass_on_read_index(raft, io, m); return {};
    case MessageType::ReadIndexResp: on_read_index_answer(raft, io, m); return {};
    case MessageType::TransferLeader: on_transfer(raft, io, m); return {};
    case MessageType::TimeoutNow: on_timeout_now(raft, io, m); return {};
    case MessageType::ForgetLeader: on_forget_leader(raft, io); return {};
    // Irrelevant to a follower: replies to an earlier role, a leader's timers, or messages handled in step().
    case MessageType::Hup:
    case MessageType::Beat:
    case MessageType::AppResp:
    case MessageType::Vote:
    case MessageType::VoteResp:
    case MessageType::HeartbeatResp:
    case MessageType::Unreachable:
    case MessageType::SnapStatus:
    case MessageType::CheckQuorum:
    case MessageType::PreVote:
    case MessageType::PreVoteResp:
    case MessageType::StorageAppend:
    case MessageType::StorageAppendResp:
    case MessageType::StorageApply:
    case MessageType::StorageApplyResp: return {};
  }
  return {};
}

}  // namespace orrery::raft
