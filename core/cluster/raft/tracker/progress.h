// Progress is the leader's replication state for one follower: matchIndex, nextIndex and one of three states.
//
// matchIndex is knowledge: it rises only when the follower acknowledges entries, and commitment is counted from it.
// nextIndex is a guess: a wrong one costs a rejected message, but never safety. The state says how good the guess is:
// - In Probe, it is unconfirmed, so the leader sends one append and waits for a reply to it or to a heartbeat.
// - In Replicate, the leader streams entries, and next runs ahead of match by up to the in-flight window (inflights.h).
// - In Snapshot, the entry before next has been compacted, and nothing is sent until the snapshot transfer ends.
//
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
  Index match;             // matchIndex: highest entry known to be replicated; grows within a term
  Index next;              // the first entry to send
  Index sent_commit;       // the commit index last sent; lowered if it may not have arrived
  Index pending_snapshot;  // in Snapshot, the index of the snapshot sent; otherwise 0
  ProgressState state = ProgressState::Probe;
  bool recent_active = false;  // heard from since the last quorum check
  // Probe: an append is outstanding; Replicate: the window is full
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

  // Reports whether sending `committed` could advance the follower's commit index (sent_commit < next-1).
  bool can_bump_commit(Index committed) const {
    return committed > sent_commit && sent_commit < next - 1;
  }

  // Records that the follower has the log up to `acked`. Returns false if that was already known.
  bool maybe_update(Index acked);

  // Handles the rejection of an append after index `rejected`; `hint` is the last index that may match. Returns
  // false, changing nothing, if the rejection is stale.
  bool maybe_decrease(Index rejected, Index hint);

  ORRERY_FIELDS(match, next, sent_commit, pending_snapshot, state, recent_active, flow_paused,
                is_learner, inflights);
  friend bool operator==(const Progress&, const Progress&) = default;

 private:
  void reset(ProgressState to);
};

using ProgressMap = IdMap<Progress>;

// Formats the progress as etcd does: "StateProbe match=0 next=1 paused inactive"
std::string to_text(const Progress& progress);
// Formats one line per member, in ID order.
std::string to_text(const ProgressMap& progress);

}  // namespace orrery::raft
