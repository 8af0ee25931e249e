// Defines the graded rules and their points for the Raft labs (21 to 28), in which a student's program acts as a
// member. A rule is tested by a scenario (stories/*.crank in the lab's folder) or by a targeted search. Each
// deliberately wrong program in labs/28-short-logs/key fails one rule.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "course/raft_grader/fuzz_runs.h"
#include "course/raft_grader/safety_monitor.h"

namespace orrery::lab::raft_grader {

struct StageRule {
  std::string_view name;  // as stories mark it: "mark found"
  std::size_t points = 0;
  std::string_view says;  // as lab.md has it
};

// What is seen tells which rule is broken, wherever it is seen.
struct Meaning {
  Sight what;
  std::string_view rule;
};

// Many short runs. What they find without another meaning breaks this rule.
struct Search {
  std::string_view rule;
  FuzzPlan aim;
  std::string_view unless = {};  // where this rule is broken, the search would only find that again
};

// The power fails everywhere behind each step of a run with so many puts.
struct Darkness {
  std::string_view rule = {};  // empty = it doesn't
  std::uint64_t puts = 0;
  std::int64_t room = 0;  // of each disk, in bytes; 0 = enough
};

struct Stage {
  int lab = 0;
  std::span<const StageRule> rules;
  std::span<const Meaning> meanings = {};
  std::span<const Search> searches = {};
  Darkness dark = {};
};

// Null = this lab has no program to write.
const Stage* find_stage(int lab);

}  // namespace orrery::lab::raft_grader
