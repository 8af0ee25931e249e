// RaftPast: what the claims about a step look back at, taken before the step.
//   used by: world_checks.h, member_invariants.h, service_invariants.h, lease_expiry.h, hunt (Trial)
//   uses:    sim, raft/invariants/previous_state.h
//   ideas:   a copy of the world would make each member copy what the step changes; this holds numbers, and maps that
//            seldom change. Only who may have changed is in it.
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

namespace orrery::checks {

// Term, commit, applied, consistent index, revisions of a member that is up.
Gauges gauges_of(const server::Member& member);

// Between two entries, with nobody inside the store.
bool is_at_rest(const server::VolatileState& run);

// Of a member.
struct MemberPast {
  // `compacts`: its compaction may go on.
  explicit MemberPast(const server::Member& member, bool compacts = true);

  // Has it run since then without a restart?
  bool is_same_life(const server::Member& now) const { return up && restarts == now.restarts(); }

  std::uint32_t no = 0;
  bool up = false;
  bool panicked = false;
  std::uint64_t restarts = 0;
  // -- of one that is up:
  raft::RaftPast raft;
  Gauges gauges;
  bool at_rest = false;
  bool store_is_free = false;
  bool commits = false;  // its store's file is being written
  server::ApplyLane::Phase applies = {};
  std::uint64_t auth_revision = 0;
  bool counts_leases = false;
  OrderedMap<LeaseId, lease::Lease> leases;

  // Who may do what, where an entry is about to be carried out.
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

class Past {
 public:
  using Calls = OrderedMap<std::uint64_t, bool>;

  // Of all that the action may change, as far as claims are about it.
  Past(const sim::World& before, const sim::Action& action);
  // Of what has changed.
  Past(const sim::World& before, const sim::World& after);

  std::uint32_t member_count() const { return member_count_; }
  const std::vector<MemberPast>& members() const { return members_; }
  // Null: it is as it was, or had not joined.
  const MemberPast* find(std::uint32_t no) const;
  bool has_joined_since(std::uint32_t no) const { return no > member_count_; }
  // Clients and their calls that waited for an answer.
  const std::vector<std::pair<std::uint32_t, Calls>>& calls() const { return calls_; }
  // Somebody had heard that data are corrupt.
  bool is_alarmed() const { return is_alarmed_; }

 private:
  std::uint32_t member_count_ = 0;
  bool is_alarmed_ = false;
  std::vector<MemberPast> members_;
  std::vector<std::pair<std::uint32_t, Calls>> calls_;
};

// Is somebody told that a member's data are wrong?
bool is_alarmed(const sim::World& world);
// Where no key is alive at the revision that a leader compares, etcd has two hashes for the same rows: that of the
// compaction there, and another until it is done. So its alarm says nothing (tests/golden/alarm-without-keys.crank).
bool has_compared_no_keys(const sim::World& world);

}  // namespace orrery::checks
