// Flow control: how much the leader sends before it hears back.
//
// Waiting for each reply would allow one append per round trip. Never waiting would bury a slow follower, and waste all
// that was sent after a wrong guess. So each follower's Progress is in one of three states (tracker/progress.h):
//
//   +-------+ ------------ an append is accepted ------------> +-----------+
//   | Probe |                                                  | Replicate |
//   +-------+ <------- one is rejected or undeliverable ------ +-----------+
//     |   ^                                                      |     ^
//     |   +-- delivered or lost -- +----------+ <- compacted ----+     |
//     +--- `next` is compacted --> | Snapshot | ---- acknowledged -----+
//                                  +----------+
//
// In Probe the leader sends one append and waits. In Replicate it runs ahead by a window of appends, 512 by default. In
// Snapshot it sends no appends at all.
//
//   from: raft thesis 10.2.2; etcd raft raft.go (maybeSendAppend, stepLeader, increaseUncommittedSize)
#include <algorithm>

#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- The window of one follower

Inflights empty_window(const State& raft) {
  return {raft.config.max_inflight_msgs, raft.config.max_inflight_bytes};
}

std::optional<std::vector<raftpb::Entry>> entries_for(const State& raft, const Progress& progress) {
  // With a full window the append goes out empty. It only finds out whether the ones before it were lost.
  const bool is_full = progress.state == ProgressState::Replicate && progress.inflights.full();
  Index end = raft.log.last_index() + 1;
  if (is_full || progress.next >= end) return std::vector<raftpb::Entry>{};
  const std::uint64_t max_entries = raft.config.max_entries_per_msg;
  if (max_entries != 0 && end - progress.next > max_entries) end = progress.next + max_entries;
  return raft.log.slice(progress.next, end, raft.config.max_size_per_msg);
}

void resume_replication(const State& raft, const Io& io, Progress& progress, const Message& m) {
  switch (progress.state) {
    case ProgressState::Probe: progress.become_replicate(); return;
    case ProgressState::Replicate: progress.inflights.free_to(m.index); return;
    case ProgressState::Snapshot:
      // It does not matter which snapshot the follower has installed, as long as its log now connects to the leader's.
      /// Go on only if the leader's log still has every entry after the follower's matchIndex.
      if (progress.match + 1 < raft.log.first_index()) return;
      note_snapshot_outcome(raft, io, "recovered from needing snapshot", m.from, progress);
      progress.become_probe();
      progress.become_replicate();
  }
}

// One acknowledgment can make room for several appends.
void fill_window(State& raft, const Io& io, NodeId to) {
  if (to == raft.id()) return;
  while (send_append(raft, io, to, IfEmpty::Skip)) {
  }
}

// The appends in the window are probably lost too, so the leader goes back to probing.
void on_unreachable(State& raft, const Io& io, Progress& progress, const Message& m) {
  if (progress.state == ProgressState::Replicate) progress.become_probe();
  note_unreachable(raft, io, m.from, progress);
}

// ---- The leader's own backlog

// A leader without a majority commits nothing, so its log would grow without end. But the empty entry of a new term
// must always fit, and so must a single proposal that is larger than the limit.
bool reserve_uncommitted(State& raft, const Io& io, std::uint64_t bytes) {
  std::uint64_t& uncommitted = raft.leader().uncommitted_bytes;
  const std::uint64_t limit = raft.config.max_uncommitted_entries_size;
  /// Go on only if the proposal fits within the size limit for uncommitted entries.
  if (uncommitted > 0 && bytes > 0 && uncommitted + bytes > limit) {
    note_backlog_full(raft, io);
    return false;
  }
  uncommitted += bytes;
  return true;
}

// Called for applied entries. Those of earlier leaders were never counted, so the sum stops at zero.
void reduce_uncommitted(State& raft, std::uint64_t bytes) {
  if (!raft.is_leader()) return;
  std::uint64_t& uncommitted = raft.leader().uncommitted_bytes;
  uncommitted -= std::min(uncommitted, bytes);
}

}  // namespace orrery::raft
