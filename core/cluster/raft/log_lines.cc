#include "raft/log_lines.h"

#include <string>
#include <vector>

#include "raft/quorum/conf_change.h"

namespace orrery::raft {

// ---- Terms and roles

void note_higher_term(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info, "{} [term: {}] received a {} message with higher term from {} [term: {}]",
      raft.id(), raft.term, m.type, m.from, m.term);
}

void note_lower_term(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info, "{} [term: {}] ignored a {} message with lower term from {} [term: {}]",
      raft.id(), raft.term, m.type, m.from, m.term);
}

void note_new_role(const State& raft, const Io& io, std::string_view role) {
  say(io, LogLevel::Info, "{} became {} at term {}", raft.id(), role, raft.term);
}

void note_no_leader(const State& raft, const Io& io, std::string_view dropped) {
  say(io, LogLevel::Info, "{} no leader at term {}; dropping {}", raft.id(), raft.term, dropped);
}

void note_unknown_member(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Debug, "{} no progress available for {}", raft.id(), m.from);
}

// ---- Elections

void note_already_leader(const State& raft, const Io& io) {
  say(io, LogLevel::Debug, "{} ignoring MsgHup because already leader", raft.id());
}

void note_unpromotable(const State& raft, const Io& io) {
  say(io, LogLevel::Warn, "{} is unpromotable and can not campaign", raft.id());
}

void note_if_no_longer_promotable(const State& raft, const Io& io) {
  if (raft.is_promotable()) return;
  say(io, LogLevel::Warn, "{} is unpromotable; campaign() should have been called", raft.id());
}

void note_conf_change_pending(const State& raft, const Io& io) {
  say(io, LogLevel::Warn,
      "{} cannot campaign at term {} since there are still pending configuration changes to apply",
      raft.id(), raft.term);
}

void note_election_starts(const State& raft, const Io& io) {
  say(io, LogLevel::Info, "{} is starting a new election at term {}", raft.id(), raft.term);
}

void note_vote_requested(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info, "{} [logterm: {}, index: {}] sent {} request to {} at term {}", raft.id(),
      m.log_term, m.index, m.type, m.to, raft.term);
}

void note_vote_answered(const State& raft, const Io& io, const Message& m, bool granted) {
  if (io.log == nullptr) return;
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [logterm: {}, index: {}, vote: {}] {} {} {} {} [logterm: {}, index: {}] at term {}",
      raft.id(), last.term, last.index, raft.vote, std::string_view(granted ? "cast" : "rejected"),
      m.type, std::string_view(granted ? "for" : "from"), m.from, m.log_term, m.index, raft.term);
}

void note_vote_ignored(const State& raft, const Io& io, const Message& m) {
  if (io.log == nullptr) return;
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [logterm: {}, index: {}, vote: {}] ignored {} from {} [logterm: {}, index: {}] at term "
      "{}: lease is not expired (remaining ticks: {})",
      raft.id(), last.term, last.index, raft.vote, m.type, m.from, m.log_term, m.index, raft.term,
      raft.config.election_ticks - raft.election_elapsed);
}

void note_vote_counted(const State& raft, const Io& io, const Message& m, std::size_t granted,
                       std::size_t rejected) {
  say(io, LogLevel::Info, "{} received {} {} {} at term {}", raft.id(), m.type,
      std::string_view(m.reject ? "rejection from" : "from"), m.from, raft.term);
  say(io, LogLevel::Info, "{} has received {} {} votes and {} vote rejections", raft.id(), granted,
      m.type, rejected);
}

void note_leader_forgotten(const State& raft, const Io& io) {
  say(io, LogLevel::Info, "{} forgetting leader {} at term {}", raft.id(), raft.known_leader(),
      raft.term);
}

void note_leader_not_forgotten(const Io& io) {
  say(io, LogLevel::Error, "ignoring MsgForgetLeader due to ReadOnlyLeaseBased");
}

void note_quorum_lost(const State& raft, const Io& io) {
  say(io, LogLevel::Warn, "{} stepped down to follower since quorum is not active", raft.id());
}

// ---- Replication

void note_not_forwarded(const State& raft, const Io& io) {
  say(io, LogLevel::Info, "{} not forwarding to leader {} at term {}; dropping proposal", raft.id(),
      raft.known_leader(), raft.term);
}

void note_backlog_full(const State& raft, const Io& io) {
  say(io, LogLevel::Warn,
      "{} appending new entries to log would exceed uncommitted entry size limit; dropping "
      "proposal",
      raft.id());
}

void note_conflict(const Log& log, const Io& io, const raftpb::Entry& entry) {
  say(io, LogLevel::Info, "found conflict at index {} [existing term: {}, conflicting term: {}]",
      entry.index, log.term_or_zero(entry.index), entry.term);
}

void note_append_rejected(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Debug,
      "{} [logterm: {}, index: {}] rejected MsgApp [logterm: {}, index: {}] from {}", raft.id(),
      raft.log.term_or_zero(m.index), m.index, m.log_term, m.index, m.from);
}

void note_rejection_received(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Debug,
      "{} received MsgAppResp(rejected, hint: (index {}, term {})) from {} for index {}", raft.id(),
      m.reject_hint, m.log_term, m.from, m.index);
}

void note_next_decreased(const State& raft, const Io& io, NodeId member, const Progress& progress) {
  say(io, LogLevel::Debug, "{} decreased progress of {} to [{}]", raft.id(), member, progress);
}

void note_unreachable(const State& raft, const Io& io, NodeId member, const Progress& progress) {
  say(io, LogLevel::Debug, "{} failed to send message to {} because it is unreachable [{}]",
      raft.id(), member, progress);
}

void note_write_outdated(const State& raft, const Io& io, Term written) {
  say(io, LogLevel::Info,
      "{} [term: {}] ignored entry appends from a {} message with lower term [term: {}]", raft.id(),
      raft.term, MessageType::StorageAppendResp, written);
}

// ---- Snapshots

void note_snapshot_not_wanted(const Io& io, NodeId to) {
  say(io, LogLevel::Debug, "ignore sending snapshot to {} since it is not recently active", to);
}

void note_snapshot_unavailable(const State& raft, const Io& io, NodeId to) {
  say(io, LogLevel::Debug,
      "{} failed to send snapshot to {} because snapshot is temporarily unavailable", raft.id(),
      to);
}

void note_snapshot_sent(const State& raft, const Io& io, const raftpb::Snapshot& snapshot,
                        NodeId to, const Progress& progress) {
  say(io, LogLevel::Debug,
      "{} [firstindex: {}, commit: {}] sent snapshot[index: {}, term: {}] to {} [{}]", raft.id(),
      raft.log.first_index(), raft.log.committed(), snapshot.index, snapshot.term, to, progress);
}

void note_replication_paused(const State& raft, const Io& io, NodeId to, const Progress& progress) {
  say(io, LogLevel::Debug, "{} paused sending replication messages to {} [{}]", raft.id(), to,
      progress);
}

void note_snapshot_outcome(const State& raft, const Io& io, std::string_view outcome, NodeId to,
                           const Progress& progress) {
  say(io, LogLevel::Debug, "{} {}, resumed sending replication messages to {} [{}]", raft.id(),
      outcome, to, progress);
}

void note_not_in_snapshot(const State& raft, const Io& io, const raftpb::ConfState& members) {
  const auto field = [](std::string_view name, const std::vector<NodeId>& ids) {
    std::string out;
    for (const NodeId id : ids) out += text("{}:{} ", name, id.value());
    return out;
  };
  say(io, LogLevel::Warn,
      "{} attempted to restore snapshot but it is not in the ConfState {}{}{}{}auto_leave:{}; "
      "should never happen",
      raft.id(), field("voters", members.voters), field("learners", members.learners),
      field("voters_outgoing", members.voters_outgoing),
      field("learners_next", members.learners_next), members.auto_leave);
}

void note_log_meets_snapshot(const State& raft, const Io& io, std::string_view action,
                             const raftpb::Snapshot& snapshot) {
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [commit: {}, lastindex: {}, lastterm: {}] {} snapshot [index: {}, term: {}]", raft.id(),
      raft.log.committed(), last.index, last.term, action, snapshot.index, snapshot.term);
}

void note_snapshot_received(const State& raft, const Io& io, const raftpb::Snapshot& snapshot,
                            bool restored) {
  say(io, LogLevel::Info, "{} [commit: {}] {} snapshot [index: {}, term: {}]", raft.id(),
      raft.log.committed(), std::string_view(restored ? "restored" : "ignored"), snapshot.index,
      snapshot.term);
}

// ---- Leadership transfer

void note_transfer_ignored(const State& raft, const Io& io, std::string_view reason) {
  say(io, LogLevel::Debug, "{} {}", raft.id(), reason);
}

void note_if_transfer_under_way(const State& raft, const Io& io, NodeId to) {
  const NodeId earlier = raft.leader().transferee;
  if (earlier == to) {
    say(io, LogLevel::Info,
        "{} [term {}] transfer leadership to {} is in progress, ignores request to same node {}",
        raft.id(), raft.term, to, to);
  } else if (earlier != kNobody) {
    say(io, LogLevel::Info, "{} [term {}] abort previous transferring leadership to {}", raft.id(),
        raft.term, earlier);
  }
}

void note_transfer_starts(const State& raft, const Io& io, NodeId to) {
  say(io, LogLevel::Info, "{} [term {}] starts to transfer leadership to {}", raft.id(), raft.term,
      to);
}

void note_dropped_for_transfer(const State& raft, const Io& io) {
  say(io, LogLevel::Debug,
      "{} [term {}] transfer leadership to {} is in progress; dropping proposal", raft.id(),
      raft.term, raft.leader().transferee);
}

void note_timeout_now_at_once(const State& raft, const Io& io, NodeId to) {
  say(io, LogLevel::Info,
      "{} sends MsgTimeoutNow to {} immediately as {} already has up-to-date log", raft.id(), to,
      to);
}

void note_timeout_now_after_catch_up(const State& raft, const Io& io, NodeId to) {
  say(io, LogLevel::Info, "{} sent MsgTimeoutNow to {} after received MsgAppResp", raft.id(), to);
}

void note_timeout_now_received(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Info,
      "{} [term {}] received MsgTimeoutNow from {} and starts an election to get leadership.",
      raft.id(), raft.term, m.from);
}

void note_timeout_now_ignored(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Debug, "{} [term {} state {}] ignored MsgTimeoutNow from {}", raft.id(),
      raft.term, to_text(name_of(raft.role)), m.from);
}

// ---- Reads and membership

void note_malformed_read_answer(const State& raft, const Io& io, const Message& m) {
  say(io, LogLevel::Error, "{} invalid format of MsgReadIndexResp from {}, entries count: {}",
      raft.id(), m.from, m.entries.size());
}

void note_reads_released_early(const Io& io) {
  say(io, LogLevel::Error,
      "pending MsgReadIndex should be released only after first commit in current term");
}

void note_conf_change_ignored(const State& raft, const Io& io, const raftpb::Entry& entry,
                              std::string_view reason) {
  if (io.log == nullptr) return;
  say(io, LogLevel::Info, "{} ignoring conf change {} at config {}: {}", raft.id(),
      describe_change(entry), raft.cluster, reason);
}

void note_new_configuration(const State& raft, const Io& io) {
  say(io, LogLevel::Info, "{} switched to configuration {}", raft.id(), raft.cluster);
}

void note_leaving_joint(const State& raft, const Io& io, const Result<void>& proposed) {
  if (proposed) {
    say(io, LogLevel::Info, "initiating automatic transition out of joint configuration {}",
        raft.cluster);
  } else {
    say(io, LogLevel::Debug,
        "not initiating automatic transition out of joint configuration {}: {}", raft.cluster,
        proposed.error().detail);
  }
}

}  // namespace orrery::raft
