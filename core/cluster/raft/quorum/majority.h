// Computes the commit index and the election result for one set of voters. An index can be committed once n/2+1 voters
// have it (section 5.3), and maybe_commit then checks its term. An election is won with n/2+1 votes, and lost once that
// many can no longer be reached (section 5.2).
//   from: raft paper 5.2, 5.3; etcd raft quorum/majority.go, quorum/quorum.go
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/strong_types.h"

namespace orrery::raft {

// The commit index of an empty half of a joint configuration, which must not constrain the other half.
inline constexpr Index kEverything{~std::uint64_t{0}};

enum class VoteResult : std::uint8_t { Pending, Lost, Won };

// "VoteWon"
std::string_view to_text(VoteResult result);

constexpr std::size_t majority_of(std::size_t voters) {
  return voters / 2 + 1;
}

// Returns the largest index that a majority has, or kEverything if there are no voters. `acked` has one index for each
// voter, 0 if none is known, and is reordered.
Index committed_index(std::span<Index> acked);

// An empty voter set counts as won, so that the other half of a joint configuration decides alone.
VoteResult vote_result(std::size_t voters, std::size_t granted, std::size_t rejected);

}  // namespace orrery::raft
