// Saves, before a step, the state that the per-step invariants compare against. It holds only numbers and
// rarely changing maps, for the members that the step may change. A copy of the whole world would force each member
// to copy everything that it modifies (copy-on-write).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "raft/invariants/previous_state.h"
#include "sim/invariants/kv_history.h"
#include "sim/world.h"

namespace orrery::invariants {

// Returns a running member's term, commit index, applied index, consistent index and revisions.
Gauges gauges_of(const server::Member& member);

// Reports whether the member is between two entries, with no store operation in progress.
bool is_at_rest(const server::VolatileState& memory);

// The parts of a member's state before a step that the invariants compare.
struct PreviousMemberState {
  // `compacts` says whether the step may advance the member's compaction.
  explicit PreviousMemberState(const server::Member& member, bool compacts = true);

  // Reports whether the member has run without a restart since this state was captured.
  bool is_same_life(const server::Member& now) const { return up && restarts == now.restarts(); }

  std::uint32_t no = 0;
  bool up = false;
  bool panicked = false;  // it violated NobodyPanics
  std::uint64_t restarts = 0;
  // -- set only if the member was up
  raft::PreviousRaftState raft;
  Gauges gauges;
  bool at_rest = false;
  bool store_is_free = false;
  bool commits = false;  // a backend commit is in progress
  server::ApplyLane::Phase applies = {};
  std::uint64_t auth_revision = 0;
  bool counts_leases = false;
  OrderedMap<LeaseId, lease::Lease> leases;

  // The users and roles just before an entry is applied.
  struct Permissions {
    OrderedMap<std::string, rpc::UserRow> users;
    OrderedMap<std::string, rpc::RoleRow> roles;
  };
  std::optional<Permissions> permissions;

  // The store before a compaction's next batch.
  struct Compacted {
    std::int64_t revision = 0;
    backend::Backend backend;
    mvcc::Store store;
  };
  std::optional<Compacted> compacted;
};

class PreviousState {
 public:
  using Calls = OrderedMap<std::uint64_t, bool>;

  // Captures everything that the action may change and that an invariant checks.
  PreviousState(const sim::World& before, const sim::Action& action);
  // Captures what differs between two worlds.
  PreviousState(const sim::World& before, const sim::World& after);

  std::uint32_t member_count() const { return member_count_; }
  const std::vector<PreviousMemberState>& members() const { return members_; }
  // Returns null if the step cannot have changed this member, or if it had not joined yet.
  const PreviousMemberState* find(std::uint32_t no) const;
  bool has_joined_since(std::uint32_t no) const { return no > member_count_; }
  // The pending calls of each client that the step may affect.
  const std::vector<std::pair<std::uint32_t, Calls>>& calls() const { return calls_; }
  // Whether a member already knew of a corruption alarm.
  bool is_alarmed() const { return is_alarmed_; }

 private:
  std::uint32_t member_count_ = 0;
  bool is_alarmed_ = false;
  std::vector<PreviousMemberState> members_;
  std::vector<std::pair<std::uint32_t, Calls>> calls_;
};

// Reports whether any member knows of a corruption alarm.
bool is_alarmed(const sim::World& world);
// If no key is live at the revision that the leader compares, etcd computes two hashes for the same data: one before
// the compaction at that revision finishes and one after. Such an alarm is a false positive
// (tests/golden/alarm-without-keys.crank).
bool has_compared_no_keys(const sim::World& world);

}  // namespace orrery::invariants
