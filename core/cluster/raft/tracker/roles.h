// Defines the Raft roles (follower, pre-candidate, candidate and leader), each with only the data that the role
// tracks about other members. Changing role discards that data, which clears votes, progress, leadership transfers
// and pending reads.
//   from: raft paper 5.1, 5.2, Figure 4; thesis 9.6 (pre-candidate); etcd raft raft.go (StateType)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "raft/tracker/progress.h"
#include "raft/tracker/read_only.h"

namespace orrery::raft {

struct Follower {
  NodeId leader;  // 0 = none heard of in this term

  ORRERY_FIELDS(leader);
  friend bool operator==(const Follower&, const Follower&) = default;
};

// Checks that it could win an election before incrementing its term (pre-vote).
struct PreCandidate {
  Votes votes;

  ORRERY_FIELDS(votes);
  friend bool operator==(const PreCandidate&, const PreCandidate&) = default;
};

struct Candidate {
  Votes votes;

  ORRERY_FIELDS(votes);
  friend bool operator==(const Candidate&, const Candidate&) = default;
};

struct Leader {
  ProgressMap progress;                 // of every member; itself too, unless it was removed
  ReadOnly reads;                       // waiting for a round of heartbeats
  NodeId transferee;                    // the target of a leadership transfer, or 0
  Index pending_conf_index;             // no other configuration change before this one is applied
  std::uint64_t uncommitted_bytes = 0;  // payload of entries appended and not applied yet
  int heartbeat_elapsed = 0;            // ticks since the last heartbeat

  ORRERY_FIELDS(progress, reads, transferee, pending_conf_index, uncommitted_bytes,
                heartbeat_elapsed);
  friend bool operator==(const Leader&, const Leader&) = default;
};

// In the order of RoleName.
using Role = OneOf<Follower, PreCandidate, Candidate, Leader>;

enum class RoleName : std::uint8_t { Follower, PreCandidate, Candidate, Leader };

inline RoleName name_of(const Role& role) {
  return static_cast<RoleName>(role.index());
}

// etcd's words: "StateFollower"
std::string_view to_text(RoleName role);

}  // namespace orrery::raft
