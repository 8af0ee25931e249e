// Defines the graded rules and their points for the Raft labs (21 to 28), in which a student's program acts as a
// member. A rule is tested by scenarios (scenarios.h) and by targeted searches (fuzz_runs.h). It earns its points if
// none of them fails it and they reached the situation that it tests (scoresheet.h).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "course/raft_grader/fuzz_runs.h"
#include "course/raft_grader/safety_monitor.h"

namespace orrery::course::raft_grader {

struct StageRule {
  std::string_view name;  // its identifier in JSON output
  std::size_t points = 0;
  std::string_view says;  // as lab.md has it
};

// Seeds on which a scenario is tried until it no longer misses.
inline constexpr int kAttempts = 3;

// Maps a kind of violation to the rule that it fails, in whichever run it occurs.
struct Meaning {
  SafetyEventKind what;
  std::string_view rule;
  // More specific rules, whose scenarios show their failure by this kind of violation.
  std::array<std::string_view, 2> unless_in = {};
};

// A check is skipped if one of these rules has failed, because it would only find the same bug again.
using Prerequisites = std::array<std::string_view, 2>;

// A failure with no Meaning of its own fails `rule`. A rule's first check is its main scenario.
struct ScenarioCheck {
  std::string_view rule;
  void (*play)(Scenario&) = nullptr;
  std::uint32_t members = 3;
  Prerequisites unless = {};
  bool judges_quota = false;  // otherwise a full disk counts as a miss
};

// The same for a search of many short runs.
struct Search {
  std::string_view rule;
  FuzzPlan plan;
  Prerequisites unless = {};
};

struct Stage {
  int lab = 0;
  std::span<const StageRule> rules;
  std::span<const Meaning> meanings = {};
  std::span<const ScenarioCheck> scenarios = {};
  std::span<const Search> searches = {};
  std::int64_t disk_quota = 0;  // each disk's size in the scenarios, in bytes; 0 = no limit
};

// Null if the lab is not a Raft programming lab.
const Stage* find_stage(int lab);

}  // namespace orrery::course::raft_grader
