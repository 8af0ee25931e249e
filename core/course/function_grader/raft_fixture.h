// Provides a test fixture for the Raft checks: a single Raft node in a given state, and descriptions of the inputs
// applied to it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/state.h"

namespace orrery::lab::code {

// The term of each entry, from index 1.
using Terms = std::vector<std::uint64_t>;

raft::Log log_of(const Terms& terms);
// n1 of the members 1 to `members`, with this log, all of it on its disk.
raft::State member_with(const Terms& terms, std::uint64_t term, std::uint64_t vote = 0,
                        std::uint64_t members = 3);
// The entries behind `before`, as a leader sends them.
std::vector<raftpb::Entry> entries_behind(const Terms& terms, std::uint64_t before);
Terms terms_of(const raft::Log& log);

// "1 1 4 4"; "nothing" for an empty log.
std::string text_of(const Terms& terms);

// A story for three members, which goes on with these lines once n1 leads.
std::string led_by_n1(std::string_view lines);

}  // namespace orrery::lab::code
