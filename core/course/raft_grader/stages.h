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

// Maps a kind of violation to the rule that it fails, in whichever run it occurs.
struct Meaning {
  SafetyEventKind what;
  std::string_view rule;
};

// A search of many short runs. A violation with no Meaning of its own fails this rule.
struct Search {
  std::string_view rule;
  FuzzPlan aim;
  std::string_view unless = {};  // skip if this rule failed, since it would find the same
};

// A cluster-wide power failure after each step of a run with this many puts.
struct PowerFailureSweep {
  std::string_view rule = {};  // empty = it doesn't
  std::uint64_t puts = 0;
  std::int64_t room = 0;  // each disk's size in bytes; 0 = no limit
};

struct Stage {
  int lab = 0;
  std::span<const StageRule> rules;
  std::span<const Meaning> meanings = {};
  std::span<const Search> searches = {};
  PowerFailureSweep dark = {};
};

// Null if the lab is not a Raft programming lab.
const Stage* find_stage(int lab);

}  // namespace orrery::lab::raft_grader
