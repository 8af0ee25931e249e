// Config holds the settings that a Raft node receives at startup. Durations are in ticks, and kNoLimit disables a
// size limit.
//   differs: etcd's raft.Config includes the log storage and logger. In Orrery, the Raft object owns the storage, and
//            each call to it supplies the logger and random source (io.h).
//   from: etcd raft raft.go (Config)
#pragma once

#include <array>
#include <cstdint>
#include <limits>

#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "base/switches/switch_sets.h"

namespace orrery::raft {

inline constexpr NodeId kNobody{0};
// Addresses of the two local storage workers used with async_storage_writes (async_storage.cc).
inline constexpr NodeId kAppendThread{std::numeric_limits<std::uint64_t>::max()};
inline constexpr NodeId kApplyThread{std::numeric_limits<std::uint64_t>::max() - 1};

constexpr bool is_storage_thread(NodeId id) {
  return id == kAppendThread || id == kApplyThread;
}

inline constexpr std::uint64_t kNoLimit = std::numeric_limits<std::uint64_t>::max();

enum class ReadOnlyOption : std::uint8_t {
  Safe,       // a read index is confirmed by a round of heartbeats
  LeaseBased  // relies on the leader lease; unsafe if clocks drift
};

using switches::Bug;
using switches::Correction;

// The historical bugs that this node has (bugs.cc), normally none.
struct Bugs {
  switches::BugSet set;

  // Returns the bugs that Raft's digest covers, in the order that it fixes. The member's digest covers later ones.
  std::array<switches::NamedSwitch, 5> named() const;

  template <class F>
  void fields(F&& f) const {
    for (const switches::NamedSwitch& one : named()) f(one.name, one.is_on);
  }
  bool any_in_raft() const {
    bool any = false;
    fields([&any](const char* /*name*/, bool is_on) { any = any || is_on; });
    return any;
  }
  friend bool operator==(const Bugs&, const Bugs&) = default;
};

struct Config {
  NodeId id{};              // never 0, never a storage thread
  int election_ticks = 10;  // The election timeout.
  int heartbeat_ticks = 1;  // The heartbeat interval.
  Index applied{};          // the state machine's applied index at a restart, or 0

  std::uint64_t max_size_per_msg = 1ULL << 20U;           // units: bytes of entries in a MsgApp
  std::uint64_t max_committed_size_per_ready = 0;         // units: bytes; 0 = max_size_per_msg
  std::uint64_t max_uncommitted_entries_size = kNoLimit;  // units: payload bytes of proposals
  std::uint64_t max_inflight_msgs = 512;                  // unacknowledged MsgApp to one follower
  std::uint64_t max_inflight_bytes = kNoLimit;            // units: payload bytes

  bool pre_vote = false;  // ask first whether an election could be won (thesis 9.6)
  // The leader steps down if no majority replies within an election timeout.
  bool check_quorum = false;
  bool async_storage_writes = false;  // storage as messages to two local workers
  ReadOnlyOption read_only = ReadOnlyOption::Safe;
  bool disable_proposal_forwarding = false;     // a follower refuses proposals
  bool disable_conf_change_validation = false;  // the leader accepts any configuration change
  bool step_down_on_removal = false;            // a leader that is no voter any more steps down
  Bugs bugs = {};
  switches::CorrectionSet lacked_corrections = {};  // not state: it follows from an old run's model
  std::uint64_t max_entries_per_msg = 0;  // in a MsgApp; 0 = only max_size_per_msg limits them

  template <class F>
  void fields(F&& f) const {
    f("id", id), f("election_ticks", election_ticks), f("heartbeat_ticks", heartbeat_ticks);
    f("applied", applied), f("max_size_per_msg", max_size_per_msg);
    f("max_committed_size_per_ready", max_committed_size_per_ready);
    f("max_uncommitted_entries_size", max_uncommitted_entries_size);
    f("max_inflight_msgs", max_inflight_msgs), f("max_inflight_bytes", max_inflight_bytes);
    f("pre_vote", pre_vote), f("check_quorum", check_quorum);
    f("async_storage_writes", async_storage_writes), f("read_only", read_only);
    f("disable_proposal_forwarding", disable_proposal_forwarding);
    f("disable_conf_change_validation", disable_conf_change_validation);
    f("step_down_on_removal", step_down_on_removal);
    // Visited only when a bug is on, so that the digests in older saved runs stay valid.
    if (bugs.any_in_raft()) f("quirks", bugs);
    if (max_entries_per_msg != 0) f("max_entries_per_msg", max_entries_per_msg);
  }
  friend bool operator==(const Config&, const Config&) = default;
};

// Returns an error if the configuration is invalid.
Result<void> validate(const Config& config);

}  // namespace orrery::raft
