// Fuzzes a student's program with short random runs aimed at a stage's topic. Long unbiased runs find little, so
// these fire timers together, partition a leader right after it has committed, and crash a node right after it has
// promised something. Each run turns some faults down or off, because one fault can mask another. It ends with all
// faults healed, and the cluster must then make progress.
//   note: `orrery fuzz --program` (search/fuzz/program_scenarios.h) cannot do this job. It injects every fault,
//            whereas a stage may inject only those that its lab has taught the program to survive, scaled to the
//            program's measured timeouts. And a change to these schedules would change students' points.
//   invariant: the same program and plan give the same runs.
//   from: Groce et al.: Swarm Testing
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "course/raft_grader/scenario.h"

namespace orrery::course::raft_grader {

// units: percent, unless stated otherwise
struct FuzzPlan {
  std::uint32_t members = 3;
  std::uint64_t runs = 0;
  std::uint64_t messages = 0;  // per run, delivered or not
  std::uint64_t lost_from_leader = 0;
  std::uint64_t lost = 0;        // messages lost, of members other than the leader
  std::uint64_t late = 0;        // messages delayed along with those behind them
  std::uint64_t reordered = 0;   // messages that later ones overtake
  std::uint64_t duplicated = 0;  // messages repeated after a delay
  std::uint64_t meeting_timers = 0;
  std::uint64_t power_cuts = 0;  // per 1000 events of a node
  // If false, the program need not persist its log yet, so the power fails only before the first leader is elected.
  bool has_durable_log = false;
  std::uint32_t clients = 0;     // a count; each has one request at a time
  bool reads = false;            // reads are not checked before lab 27
  bool asks_twice = false;       // some requests are duplicated
  std::int64_t quota_bytes = 0;  // each disk's size in bytes; 0 = no limit
};

struct FuzzResult {
  std::optional<Scenario> failed;  // the first failing run
  // Some run got to its end, having installed a snapshot if the disks are small. Otherwise nothing was shown.
  bool is_conclusive = false;
};

// One of the search's runs, chosen by the seed of the scenario's world.
void play_random_schedule(const FuzzPlan& plan, Scenario& run);

FuzzResult fuzz_for(const FuzzPlan& plan, const std::string& program,
                    const sim::ExternalNodeInterface& programs, Timing timing);

}  // namespace orrery::course::raft_grader
