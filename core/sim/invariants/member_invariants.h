// Checks a member's store at every step, so that a bug is reported at the step where it triggers.
// StateEq: members that have applied the same entries are at the same revision.
// RevMonotone: a member's revision never decreases, even across a restart.
// CiCoupled: the backend file never contains an entry's effects without its consistent index.
// WatchResumable: a compaction keeps every event from which a watch may still start.
// Members are compared by applied index and revision, which costs one number per step. A store that is ahead of the
// log replayed since a restart is skipped.
//   from: the invariants I1, I3, I4, I10 of the museum
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "sim/invariants/previous_state.h"
#include "sim/world.h"

namespace orrery::invariants {

// Reports whether the member learned of its removal and exited, after which no invariant applies to it.
bool was_removed(const server::Member& member);
// Reports whether the member violates NobodyPanics. Stopping after a removal or an injected fault is correct.
inline bool has_panicked(const server::Member& member) {
  return member.status() == server::Status::Panicked && !was_removed(member) &&
         !member.faults().stopped_by_fault;
}

class MemberRecord {
 public:
  // The member went from `then` to `now` by one action; `then` is null if it has just joined.
  Violations observe(const PreviousMemberState* then, const server::Member& now);

  // Returns the violations found so far that still hold, ignoring removed members.
  Violations standing(const sim::World& world) const;

  ORRERY_FIELDS(revisions_, last_, changes_, lasting_);
  friend bool operator==(const MemberRecord&, const MemberRecord&) = default;

 private:
  // A member's applied index and revision when it was last between two entries.
  struct Rest {
    std::uint64_t restarts = 0;
    std::uint64_t installs = 0;  // how often its disk was replaced
    Index applied;
    std::int64_t revision = 0;

    ORRERY_FIELDS(restarts, installs, applied, revision);
    friend bool operator==(const Rest&, const Rest&) = default;
  };

  // The first revision that any member reported at a given applied index.
  struct Reached {
    std::uint32_t member = 0;
    std::int64_t revision = 0;

    ORRERY_FIELDS(member, revision);
    friend bool operator==(const Reached&, const Reached&) = default;
  };

  // The last entry that changed the store or the auth records, and the restart count at that time.
  struct LastChange {
    std::uint64_t restarts = 0;
    Index entry;
    bool of_users = false;  // otherwise of keys

    ORRERY_FIELDS(restarts, entry, of_users);
    friend bool operator==(const LastChange&, const LastChange&) = default;
  };

  // A violation that persists, and the condition that ends it.
  struct Lasting {
    std::uint64_t installs = 0;         // it ends when the member's disk is replaced
    std::optional<Index> counted = {};  // or when the durable consistent index reaches this
    std::optional<std::int64_t> compacted = {};  // or when the compact revision passes this
    Violation what;

    ORRERY_FIELDS(installs, counted, compacted, what);
    friend bool operator==(const Lasting&, const Lasting&) = default;
  };

  void found(const server::Member& now, Lasting what, Violations& out);
  void forget_what_is_over(const server::Member& now);
  void check_batch(const PreviousMemberState& then, const server::Member& now, Violations& out);
  void compare_revisions(const server::Member& now, Violations& out);
  void compare_with_last(const server::Member& now, Violations& out);
  void follow_changes(const PreviousMemberState& then, const server::Member& now, Violations& out);

  OrderedMap<Index, Reached> revisions_;
  OrderedMap<std::uint32_t, Rest> last_;           // by member
  OrderedMap<std::uint32_t, LastChange> changes_;  // by member; for uncommitted backend writes
  OrderedMap<std::pair<std::uint32_t, std::string>, Lasting> lasting_;  // by member and invariant
};

}  // namespace orrery::invariants
