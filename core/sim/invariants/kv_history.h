// Checks the invariants of the key-value history, as functions over plain numbers and recorded responses. Members at
// the same revision must have had the same events, which is checked by comparing hash chains over the events instead
// of whole stores. A member's final history must also contain everything that clients were told.
//   from: the invariants I1 to I5 of the museum; etcd tests/robustness/validate
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/containers/sequence.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "proto/mvccpb.h"

namespace orrery::invariants {

// -- numbers of one member that only rise

// One member at one moment. A member that restarts keeps its name.
struct Gauges {
  std::string member;
  std::uint64_t term = 0;
  std::uint64_t commit = 0;
  std::uint64_t applied = 0;  // volatile: starts again at the snapshot's index after a restart
  // The value that the member has in memory, which a restart reloads from the backend.
  std::uint64_t consistent_index = 0;
  std::int64_t revision = 0;  // of the KV store
  std::int64_t compact_revision = -1;
  // How often the member was started. A change between two gauges reveals a restart.
  std::uint64_t starts = 0;

  ORRERY_FIELDS(member, term, commit, applied, consistent_index, revision, compact_revision,
                starts);
  friend bool operator==(const Gauges&, const Gauges&) = default;
};

// Within one state: applied <= commit.
Violations gauge_violations(const Gauges& now);

// Checks a member's progress between two states. Term and commit never decrease, and applied, consistent index,
// revision and compact revision never decrease while it runs. A restart may lose unsynced state, but the revision
// must be back once the log is applied as far as before.
Violations gauge_step_violations(const Gauges& before, const Gauges& after);

// -- members agree

// The history of one store, folded: link(r) = hash(link(r - 1), events of r). Equal links mean equal histories.
class RevisionChain {
 public:
  RevisionChain() { links_.push_back(0); }

  // Restarts the chain from a known link, as after installing a snapshot, and drops the earlier links.
  void begin_at(std::int64_t revision, Digest link);
  // The events of the next revision. requires: their mod_revision is last_revision() + 1
  void append(std::span<const mvccpb::Event> events);

  std::int64_t last_revision() const {
    return first_ + static_cast<std::int64_t>(links_.size()) - 1;
  }

  std::int64_t first_revision() const { return first_; }

  // nullopt = not in [first_revision(), last_revision()].
  std::optional<Digest> link(std::int64_t revision) const;

  ORRERY_FIELDS(first_, links_);
  friend bool operator==(const RevisionChain&, const RevisionChain&) = default;

 private:
  std::int64_t first_ = 1;  // an empty store has revision 1
  Sequence<Digest> links_;  // links_[i] belongs to revision first_ + i; never empty
};

struct MemberHistory {
  std::uint32_t member = 0;
  RevisionChain chain;
};

// Any two members have the same link at the highest revision that both know. Names the first revision that differs,
// if both still know it.
Violations agreement_violations(std::span<const MemberHistory> members);

// -- what was acknowledged survives

// A write that a client was told has happened.
struct AcknowledgedWrite {
  std::string call;  // for messages: "`put a 1` of c2"
  std::vector<mvccpb::Event> events;
};

// All events that a member knows to have happened, from `from_revision` on (below it: compacted, unknown).
struct FinalHistory {
  std::uint32_t member = 0;
  std::int64_t from_revision = 1;
  std::vector<mvccpb::Event> events;
};

// Each event of each write is in the history of every member, with the same value.
Violations durability_violations(std::span<const AcknowledgedWrite> writes,
                                 std::span<const FinalHistory> histories);

}  // namespace orrery::invariants
