// Progress is the leader's replication state for one follower: matchIndex, nextIndex and one of three modes.
// In Probe, next is a guess, so the leader sends one append and waits for a reply to it or to a heartbeat.
// In Replicate, the leader streams entries, and next runs ahead of match by up to the in-flight window (inflights.h).
// In Snapshot, the entry before next has been compacted, and nothing is sent until the snapshot transfer ends.
//   invariant 1: match < next.
//   invariant 2: in Snapshot nothing is in flight; elsewhere no snapshot is pending.
//   from: raft paper Figure 2 (nextIndex, matchIndex), 5.3; etcd raft tracker/progress.go
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/field_reflection.h"
#include "raft/quorum/id_map.h"
#include "raft/tracker/inflights.h"

namespace orrery::raft {

enum class ProgressState : std::uint8_t { Probe, Replicate, Snapshot };

// "StateProbe"
std::string_view to_text(ProgressState state);

struct Progress {
  Index match;             // the follower is known to hold the log up to here; grows within a term
  Index next;              // the first entry to send
  Index sent_commit;       // the largest commit index that may have reached it
  Index pending_snapshot;  // Snapshot: the index of the one that was sent; else 0
  ProgressState state = ProgressState::Probe;
  bool recent_active = false;  // heard from since the last quorum check
  // Probe: an append is out; Replicate: the window is full and was poked once
  bool flow_paused = false;
  bool is_learner = false;
  Inflights inflights;

  // Nothing may be sent until an answer comes.
  bool is_paused() const;

  void become_probe();
  void become_replicate();
  void become_snapshot(Index snapshot);

  // An append with `count` entries of `bytes` payload has been sent.
  void sent_entries(std::uint64_t count, std::uint64_t bytes);

  // Would telling it `committed` be news, and could it act on it (sent_commit < next-1)?
  bool can_bump_commit(Index committed) const {
    return committed > sent_commit && sent_commit < next - 1;
  }

  // The follower has the log up to `acked`. False = that is no news.
  bool maybe_update(Index acked);

  // The follower refused an append after `rejected`; `hint` is the last index that may agree.
  // False = an outdated answer: nothing has changed.
  bool maybe_decrease(Index rejected, Index hint);

  ORRERY_FIELDS(match, next, sent_commit, pending_snapshot, state, recent_active, flow_paused,
                is_learner, inflights);
  friend bool operator==(const Progress&, const Progress&) = default;

 private:
  void reset(ProgressState to);
};

using ProgressMap = IdMap<Progress>;

// etcd's words: "StateProbe match=0 next=1 paused inactive"
std::string to_text(const Progress& progress);
// One line an id, ascending.
std::string to_text(const ProgressMap& progress);

}  // namespace orrery::raft
