// Provides a test fixture for the Raft checks: a single Raft node in a given state, and descriptions of the inputs
// applied to it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/state.h"

namespace orrery::course::function_grader {

// The term of each entry, from index 1.
using Terms = std::vector<std::uint64_t>;

raft::Log log_of(const Terms& terms);
// The state of n1 in a cluster of `members` nodes, with this log fully persisted.
raft::State member_with(const Terms& terms, std::uint64_t term, std::uint64_t vote = 0,
                        std::uint64_t members = 3);
// The entries after index `before`, as a leader would send them.
std::vector<raftpb::Entry> entries_behind(const Terms& terms, std::uint64_t before);
Terms terms_of(const raft::Log& log);

// "1 1 4 4"; "nothing" for an empty log.
std::string text_of(const Terms& terms);

// A three-member scenario that elects n1 and then runs these lines.
std::string led_by_n1(std::string_view lines);

}  // namespace orrery::course::function_grader
