#include "raft/leader.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "raft/follower.h"
#include "raft/quorum/conf_change.h"
#include "raft/reads.h"
#include "raft/replication.h"

namespace orrery::raft {

namespace {

// -- timers

// Steps down unless a majority has replied since the last check. A partitioned leader cannot commit, so this is not
// needed for safety, but its clients would keep waiting instead of finding the new leader (thesis 6.2).
void on_check_quorum(State& raft, const Io& io) {
  Votes active;
  for (const auto& [id, progress] : raft.leader().progress) {
    if (!progress.is_learner) active.add(id, progress.recent_active);
  }
  const VoteResult result = vote_result(raft.cluster.voters, active);
  /// Go on only if the leader has heard from a majority since the last quorum check. Shows `active.size()`,
  /// `raft.cluster.voters.incoming.size()`.
  if (result != VoteResult::Won) {
    say(io, LogLevel::Warn, "{} stepped down to follower since quorum is not active", raft.id());
    become_follower(raft, io, raft.term, kNobody);
    return;
  }
  for (auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) progress.recent_active = false;
  }
}

// -- proposals

// Returns the reason why this configuration change may not be proposed now, or an empty string.
std::string objection(const State& raft, const Io& /*io*/, const raftpb::ConfChangeV2& change) {
  const Index pending = raft.leader().pending_conf_index;
  const Index applied = raft.log.applied();
  // Majorities of two configurations are sure to overlap if they differ by one member. After two changes at once, the
  // old and the new one can each commit on their own (thesis 4.1).
  /// Go on only if every earlier conf change is applied.
  if (!by_rule(SafetyRule::OneChangeAtATime, pending <= applied)) {
    return text("possible unapplied conf change at index {} (applied to {})", pending.value(),
                applied.value());
  }
  const bool joint = raft.cluster.voters.is_joint();
  const bool leaves = change.changes.empty();
  /// Go on only if if the configuration is joint, this change leaves the joint configuration. Shows
  /// `change.changes.size()`.
  if (joint && !leaves) {
    return "must transition out of joint config first";
  }
  /// Go on only if if this change leaves a joint configuration, the current configuration is joint. Shows
  /// `change.changes.size()`.
  if (!joint && leaves) {
    return "not in joint state; refusing empty conf change";
  }
  return "";
}

// Replaces a change that is not allowed now with an empty entry. Returns false if it cannot be decoded.
bool admit_conf_change(State& raft, const Io& io, raftpb::Entry& entry, Index index) {
  const auto change = change_of(entry);
  if (!change) return false;
  const std::string why_not = objection(raft, io, *change);
  if (why_not.empty() || raft.config.disable_conf_change_validation) {
    raft.leader().pending_conf_index = index;
    return true;
  }
  if (io.log != nullptr) {
    say(io, LogLevel::Info, "{} ignoring conf change {} at config {}: {}", raft.id(),
        describe_change(entry), raft.cluster, why_not);
  }
  entry = {};
  return true;
}

bool takes_proposals(const State& raft, const Io& io) {
  const Leader& leader = raft.leader();
  /// Go on only if the leader is still in the cluster's configuration.
  if (!leader.progress.contains(raft.id())) {
    return false;
  }
  // The transferee needs the whole log to win its election, and might never catch up if the log kept growing (thesis
  // 3.10).
  /// Go on only if no leadership transfer is in progress.
  if (leader.transferee != kNobody) {
    say(io, LogLevel::Debug,
        "{} [term {}] transfer leadership to {} is in progress; dropping proposal", raft.id(),
        raft.term, leader.transferee);
    return false;
  }
  return true;
}

}  // namespace

Result<void> propose(State& raft, const Io& io, std::vector<raftpb::Entry> entries) {
  check(!entries.empty(), "a proposal has an entry");
  if (!takes_proposals(raft, io)) return proposal_dropped();
  Index index = raft.log.last_index();
  for (raftpb::Entry& entry : entries) {
    ++index;
    if (!is_conf_change(entry.type)) continue;
    if (!admit_conf_change(raft, io, entry, index)) {
      return fail(Errc::Corrupt, "raft: the proposed conf change cannot be read");
    }
  }
  if (!append_entries(raft, io, std::move(entries))) return proposal_dropped();
  broadcast_append(raft, io);
  return {};
}

namespace {

// -- answers of followers

void on_append_rejected(State& raft, const Io& io, Progress& progress, const Message& m) {
  say(io, LogLevel::Debug,
      "{} received MsgAppResp(rejected, hint: (index {}, term {})) from {} for index {}", raft.id(),
      m.reject_hint, m.log_term, m.from, m.index);
  // Repeating the same probe would fail forever, and the follower would never catch up (section 5.3).
  if (!follows(SafetyRule::RetryRejectedAppend)) return;
  // Up to the hinted index, the follower has no entry with a later term than the hint's. None of the leader's entries
  // with a later term can match, so skip them all instead of one per round trip (section 5.3).
  const Index hint = m.log_term > Term(0)
                         ? raft.log.find_conflict_by_term(m.reject_hint, m.log_term).index
                         : m.reject_hint;
  // A delayed rejection says nothing about the current nextIndex, and would make the leader resend entries.
  /// Go on only if the rejection is not an outdated reply to an earlier AppendEntries. Shows `progress.match`.
  if (!progress.maybe_decrease(m.index, hint)) {
    return;
  }
  say(io, LogLevel::Debug, "{} decreased progress of {} to [{}]", raft.id(), m.from, progress);
  if (progress.state == ProgressState::Replicate) progress.become_probe();
  send_append(raft, io, m.from);
}

// The follower has acknowledged what was sent, so move from Probe or Snapshot back to Replicate.
void resume_replication(State& raft, const Io& io, Progress& progress, const Message& m) {
  switch (progress.state) {
    case ProgressState::Probe: progress.become_replicate(); return;
    case ProgressState::Replicate: progress.inflights.free_to(m.index); return;
    case ProgressState::Snapshot:
      // Whichever snapshot the follower installed, replication can resume if its log now connects to the leader's.
      /// Go on only if the leader's log still has every entry after the follower's matchIndex.
      if (progress.match + 1 < raft.log.first_index()) {
        return;
      }
      say(io, LogLevel::Debug,
          "{} recovered from needing snapshot, resumed sending replication messages to {} [{}]",
          raft.id(), m.from, progress);
      progress.become_probe();
      progress.become_replicate();
  }
}

void send_after_ack(State& raft, const Io& io, const Progress& progress, NodeId from) {
  if (maybe_commit(raft, io)) {
    release_postponed_reads(raft, io);
    broadcast_append(raft, io);
  } else if (from != raft.id() && progress.can_bump_commit(raft.log.committed())) {
    send_append(raft, io, from);
  }
  if (from == raft.id()) return;
  // The acknowledgment may have freed room for several messages in the in-flight window.
  while (send_append(raft, io, from, IfEmpty::Skip)) {
  }
}

void on_append_accepted(State& raft, const Io& io, Progress& progress, const Message& m) {
  const bool confirms_probe = progress.match == m.index && progress.state == ProgressState::Probe;
  // A delayed acknowledgment must not lower matchIndex, and one that brings no news needs no reaction.
  if (!progress.maybe_update(m.index) && !confirms_probe) return;
  resume_replication(raft, io, progress, m);
  send_after_ack(raft, io, progress, m.from);
  if (m.from == raft.leader().transferee && progress.match == raft.log.last_index()) {
    say(io, LogLevel::Info, "{} sent MsgTimeoutNow to {} after received MsgAppResp", raft.id(),
        m.from);
    send(raft, MessageType::TimeoutNow, m.from);
  }
}

void on_append_answer(State& raft, const Io& io, Progress& progress, const Message& m) {
  progress.recent_active = true;
  if (m.reject) {
    on_append_rejected(raft, io, progress, m);
  } else {
    on_append_accepted(raft, io, progress, m);
  }
}

void on_heartbeat_answer(State& raft, const Io& io, Progress& progress, const Message& m) {
  progress.recent_active = true;
  progress.flow_paused = false;
  // In-flight appends may have been lost, and nothing else retransmits them. Another append, empty if the window is
  // full, makes the follower report where its log ends.
  const bool behind = progress.match < raft.log.last_index();
  if (behind || progress.state == ProgressState::Probe) send_append(raft, io, m.from);
  on_read_acknowledged(raft, io, m);
}

// -- reports of the transport

void on_snapshot_status(State& raft, const Io& io, Progress& progress, const Message& m) {
  if (progress.state != ProgressState::Snapshot) return;
  if (m.reject) {
    // The snapshot failed, so resume from the follower's known match index.
    progress.pending_snapshot = Index(0);
    progress.become_probe();
    say(io, LogLevel::Debug, "{} snapshot failed, resumed sending replication messages to {} [{}]",
        raft.id(), m.from, progress);
  } else {
    progress.become_probe();
    say(io, LogLevel::Debug,
        "{} snapshot succeeded, resumed sending replication messages to {} [{}]", raft.id(), m.from,
        progress);
  }
  // Pause until the follower replies to an append or a heartbeat.
  progress.flow_paused = true;
}

void on_unreachable(State& raft, const Io& io, Progress& progress, const Message& m) {
  // The in-flight appends are probably lost, so go back to probing.
  if (progress.state == ProgressState::Replicate) progress.become_probe();
  say(io, LogLevel::Debug, "{} failed to send message to {} because it is unreachable [{}]",
      raft.id(), m.from, progress);
}

// -- leadership transfer (thesis 3.10)

// Returns false if there is nothing to start: the same transfer is in progress, or the target is the leader itself.
bool replaces_transfer(State& raft, const Io& io, NodeId to) {
  NodeId& transferee = raft.leader().transferee;
  if (transferee == to) {
    say(io, LogLevel::Info,
        "{} [term {}] transfer leadership to {} is in progress, ignores request to same node {}",
        raft.id(), raft.term, to, to);
    return false;
  }
  if (transferee != kNobody) {
    const NodeId earlier = std::exchange(transferee, kNobody);
    say(io, LogLevel::Info, "{} [term {}] abort previous transferring leadership to {}", raft.id(),
        raft.term, earlier);
  }
  if (to == raft.id()) {
    say(io, LogLevel::Debug, "{} is already leader. Ignored transferring leadership to self",
        raft.id());
    return false;
  }
  return true;
}

void on_transfer(State& raft, const Io& io, Progress& progress, const Message& m) {
  const NodeId to = m.from;
  /// Go on only if the target of the leadership transfer is a voter. Shows `to`.
  if (progress.is_learner) {
    say(io, LogLevel::Debug, "{} is learner. Ignored transferring leadership", raft.id());
    return;
  }
  if (!replaces_transfer(raft, io, to)) return;
  say(io, LogLevel::Info, "{} [term {}] starts to transfer leadership to {}", raft.id(), raft.term,
      to);
  // The transfer is abandoned if it takes longer than one election timeout.
  raft.election_elapsed = 0;
  raft.leader().transferee = to;
  // A transferee with a shorter log could lose the election, so it is brought up to date first.
  /// True if the target of the leadership transfer has the leader's whole log.
  if (progress.match == raft.log.last_index()) {
    send(raft, MessageType::TimeoutNow, to);
    say(io, LogLevel::Info,
        "{} sends MsgTimeoutNow to {} immediately as {} already has up-to-date log", raft.id(), to,
        to);
  } else {
    send_append(raft, io, to);
  }
}

// Handles the messages that concern one follower's progress.
void step_about_member(State& raft, const Io& io, const Message& m) {
  Progress* progress = raft.leader().progress.find(m.from);
  if (progress == nullptr) {
    say(io, LogLevel::Debug, "{} no progress available for {}", raft.id(), m.from);
    return;
  }
  if (m.type == MessageType::AppResp) return on_append_answer(raft, io, *progress, m);
  if (m.type == MessageType::HeartbeatResp) return on_heartbeat_answer(raft, io, *progress, m);
  if (m.type == MessageType::SnapStatus) return on_snapshot_status(raft, io, *progress, m);
  if (m.type == MessageType::Unreachable) return on_unreachable(raft, io, *progress, m);
  if (m.type == MessageType::TransferLeader) return on_transfer(raft, io, *progress, m);
}

}  // namespace

Result<void> step_leader(State& raft, const Io& io, const Message& m) {
  switch (m.type) {
    case MessageType::Beat:
      broadcast_heartbeat(raft, io, raft.leader().reads.newest_context());
      return {};
    case MessageType::CheckQuorum: on_check_quorum(raft, io); return {};
    case MessageType::Prop: return propose(raft, io, m.entries);
    case MessageType::ReadIndex: on_read_index(raft, io, m); return {};
    case MessageType::ForgetLeader: return {};
    case MessageType::AppResp:
    case MessageType::HeartbeatResp:
    case MessageType::SnapStatus:
    case MessageType::Unreachable:
    case MessageType::TransferLeader:
    // The five cases above concern one follower. step_about_member() ignores the rest, which do not apply to a leader
    // of this term or are handled in step().
    case MessageType::Hup:
    case MessageType::App:
    case MessageType::Vote:
    case MessageType::VoteResp:
    case MessageType::Snap:
    case MessageType::Heartbeat:
    case MessageType::TimeoutNow:
    case MessageType::ReadIndexResp:
    case MessageType::PreVote:
    case MessageType::PreVoteResp:
    case MessageType::StorageAppend:
    case MessageType::StorageAppendResp:
    case MessageType::StorageApply:
    case MessageType::StorageApplyResp: step_about_member(raft, io, m); return {};
  }
  return {};
}

}  // namespace orrery::raft
