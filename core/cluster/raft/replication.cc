#include "raft/replication.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "raft/reads.h"

namespace orrery::raft {

namespace {

// Counts the leader's own copy without waiting for the disk. A single voter then reports an entry as committed before
// it is durable (etcd #14370).
void bug_count_unwritten(State& raft, const Io& io, Index index) {
  raft.leader().progress.find(raft.id())->maybe_update(index);
  if (maybe_commit(raft, io)) release_postponed_reads(raft, io);
}

bool reserve_uncommitted(State& raft, const Io& io, std::uint64_t bytes) {
  Leader& leader = raft.leader();
  // A leader without a quorum commits nothing, so its log would grow without this limit. A proposal is always accepted
  // if it is empty or nothing is uncommitted.
  const bool fits = leader.uncommitted_bytes == 0 || bytes == 0 ||
                    leader.uncommitted_bytes + bytes <= raft.config.max_uncommitted_entries_size;
  /// Go on only if the proposal fits within the size limit for uncommitted entries. Shows `leader.uncommitted_bytes`,
  /// `bytes`, `raft.config.max_uncommitted_entries_size`.
  if (!fits) {
    say(io, LogLevel::Warn,
        "{} appending new entries to log would exceed uncommitted entry size limit; dropping "
        "proposal",
        raft.id());
    return false;
  }
  leader.uncommitted_bytes += bytes;
  return true;
}

bool send_snapshot(State& raft, const Io& io, NodeId to, Progress& progress) {
  /// Go on only if the follower that needs a snapshot was recently active. Shows `to`, `progress.next`.
  if (!progress.recent_active) {
    say(io, LogLevel::Debug, "ignore sending snapshot to {} since it is not recently active", to);
    return false;
  }
  const raftpb::Snapshot* snapshot = raft.log.snapshot();
  /// Go on only if a snapshot is available. Shows `to`.
  if (snapshot == nullptr) {
    say(io, LogLevel::Debug,
        "{} failed to send snapshot to {} because snapshot is temporarily unavailable", raft.id(),
        to);
    return false;
  }
  if (snapshot->empty()) panic("need non-empty snapshot");
  say(io, LogLevel::Debug,
      "{} [firstindex: {}, commit: {}] sent snapshot[index: {}, term: {}] to {} [{}]", raft.id(),
      raft.log.first_index(), raft.log.committed(), snapshot->index, snapshot->term, to, progress);
  progress.become_snapshot(snapshot->index);
  say(io, LogLevel::Debug, "{} paused sending replication messages to {} [{}]", raft.id(), to,
      progress);
  send(raft, MessageType::Snap, to).snapshot = *snapshot;
  return true;
}

// Returns the entries to send from `next` on. With a full window it returns none, so that an empty append can detect
// whether the in-flight ones were lost.
std::optional<std::vector<raftpb::Entry>> entries_for(const State& raft, const Progress& progress) {
  if (progress.state == ProgressState::Replicate && progress.inflights.full()) {
    return std::vector<raftpb::Entry>{};
  }
  Index end = raft.log.last_index() + 1;
  if (progress.next >= end) return std::vector<raftpb::Entry>{};
  const std::uint64_t max_entries = raft.config.max_entries_per_msg;
  if (max_entries != 0 && end - progress.next > max_entries) end = progress.next + max_entries;
  return raft.log.slice(progress.next, end, raft.config.max_size_per_msg);
}

// The leader acknowledges its entries to itself. Like a follower's reply, the message waits for the disk.
void acknowledge_own_copy(State& raft, const Io& io, Index index) {
  /// Bug: TODO. Shows `index`.
  if (raft.has_bug(Bug::RaftEmitsUnstableCommitted)) return bug_count_unwritten(raft, io, index);
  // The leader's own copy counts only once it is on disk, or a crash could erase a committed entry (etcd #14370).
  if (!follows(SafetyRule::LeaderCountsAfterFsync)) return bug_count_unwritten(raft, io, index);
  send(raft, MessageType::AppResp, raft.id()).index = index;
}

}  // namespace

bool append_entries(State& raft, const Io& io, std::vector<raftpb::Entry> entries) {
  Index index = raft.log.last_index();
  for (raftpb::Entry& entry : entries) {
    entry.term = raft.term;
    entry.index = ++index;
  }
  if (!reserve_uncommitted(raft, io, payload_bytes(entries))) return false;
  raft.log.append(io, entries);
  acknowledge_own_copy(raft, io, index);
  return true;
}

bool send_append(State& raft, const Io& io, NodeId to, IfEmpty if_empty) {
  Progress& progress = *raft.leader().progress.find(to);
  /// Go on only if flow control lets the leader send to the member. Shows `to`, `progress.match`, `progress.next`,
  /// `progress.inflights.count()`, `progress.pending_snapshot`.
  if (progress.is_paused()) {
    return false;
  }
  const Index previous = progress.next - 1;
  const auto previous_term = raft.log.term(previous);
  // The follower's consistency check needs the term of the previous entry. If that is compacted, only a snapshot can
  // connect the two logs (section 7).
  /// Go on only if the entry before the follower's nextIndex is still in the leader's log. Shows `to`,
  /// `raft.log.first_index()`.
  if (!previous_term.has_value()) {
    return send_snapshot(raft, io, to, progress);
  }
  auto entries = entries_for(raft, progress);
  if (entries && entries->empty() && if_empty == IfEmpty::Skip) return false;
  if (!entries) return send_snapshot(raft, io, to, progress);
  const std::uint64_t bytes = payload_bytes(*entries);
  const std::uint64_t count = entries->size();
  Message& message = send(raft, MessageType::App, to);
  message.index = previous;
  message.log_term = *previous_term;
  message.entries = *std::move(entries);
  message.commit = raft.log.committed();
  progress.sent_entries(count, bytes);
  progress.sent_commit = raft.log.committed();
  return true;
}

void broadcast_append(State& raft, const Io& io) {
  for (const auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) send_append(raft, io, id);
  }
}

void send_heartbeat(State& raft, const Io& /*io*/, NodeId to, const Blob& context) {
  Progress& progress = *raft.leader().progress.find(to);
  // A heartbeat has no consistency check. Beyond its match index, the follower may have no entry or a deposed leader's,
  // and would commit that (Figure 2).
  Index commit = raft.log.committed();
  if (follows(SafetyRule::CommitOnlyMatching)) commit = std::min(commit, progress.match);
  Message& message = send(raft, MessageType::Heartbeat, to);
  message.commit = commit;
  message.context = context;
  progress.sent_commit = commit;
}

void broadcast_heartbeat(State& raft, const Io& io, const Blob& context) {
  for (const auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) send_heartbeat(raft, io, id, context);
  }
}

bool committed_in_term(const State& raft) {
  return raft.log.term_or_zero(raft.log.committed()) == raft.term;
}

void reduce_uncommitted(State& raft, std::uint64_t bytes) {
  if (!raft.is_leader()) return;
  std::uint64_t& uncommitted = raft.leader().uncommitted_bytes;
  uncommitted -= std::min(uncommitted, bytes);
}

}  // namespace orrery::raft
