// Hunts: short random runs of somebody's program, aimed at what a stage is about.
//   used by: stages.h, grade.cc    uses: test_cluster.h
//   ideas:   long runs in which anything may happen find little. Here hardly a heartbeat arrives, timers run out
//            together, and whoever has just promised something loses power.
//   invariant: the same program, aim and seed give the same run.
#pragma once

#include <cstdint>
#include <optional>

#include "course/raft_grader/test_cluster.h"

namespace orrery::lab::raft_grader {

// units: of 100, where nothing else is said
struct FuzzPlan {
  std::uint32_t members = 3;
  std::uint64_t runs = 0;
  std::uint64_t answers = 0;  // of the programs, in each run
  std::uint64_t lost_from_leader = 0;
  std::uint64_t late = 0;  // others' messages
  std::uint64_t doubled = 0;
  std::uint64_t meeting_timers = 0;
  std::uint64_t power_cuts = 0;  // of who is saving, or has just done so
  std::uint64_t cuts = 0;        // of the network, of 1000 steps
  std::uint32_t clients = 0;     // how many; each waits for its answer
  bool only_puts = false;        // what they read isn't looked at before lab 27
  std::int64_t room = 0;         // units: bytes; 0 = enough
  bool asks_twice = false;       // some requests come twice
};

struct FuzzResult {
  std::optional<TestCluster> found;  // the first run that shows something
  // Somebody has led in one of them, and answered a client where there are some: a program that does nothing breaks
  // no rule.
  bool says_something = false;
};

FuzzResult fuzz_for(const FuzzPlan& aim, const std::string& program, sim::Programs programs);

}  // namespace orrery::lab::raft_grader
