// Fuzzes a student's program with short random runs aimed at a stage's topic. Long unbiased runs find little, so
// these drop most heartbeats, fire timers together, and cut a node's power right after it has granted a vote or
// acknowledged something.
//   invariant: the same program, aim and seed give the same run.
#pragma once

#include <cstdint>
#include <optional>

#include "course/raft_grader/test_cluster.h"

namespace orrery::lab::raft_grader {

// units: percent, unless stated otherwise
struct FuzzPlan {
  std::uint32_t members = 3;
  std::uint64_t runs = 0;
  std::uint64_t answers = 0;  // program replies per run
  std::uint64_t lost_from_leader = 0;
  std::uint64_t late = 0;  // others' messages
  std::uint64_t doubled = 0;
  std::uint64_t meeting_timers = 0;
  std::uint64_t power_cuts = 0;  // for a node that is saving or has just saved
  std::uint64_t cuts = 0;        // network cuts per 1000 steps
  std::uint32_t clients = 0;     // a count; each has one request at a time
  bool only_puts = false;        // reads are not checked before lab 27
  std::int64_t room = 0;         // units: bytes; 0 = enough
  bool asks_twice = false;       // some requests come twice
};

struct FuzzResult {
  std::optional<TestCluster> found;  // the first failing run
  // Some run elected a leader and, if there were clients, answered one. Otherwise an idle program would pass.
  bool says_something = false;
};

FuzzResult fuzz_for(const FuzzPlan& aim, const std::string& program, sim::Programs programs);

}  // namespace orrery::lab::raft_grader
