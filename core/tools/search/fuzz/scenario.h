// A FuzzScenario is the form in which the fuzzer generates, replays and shrinks a run: a cluster and a list of script
// lines. The simulator follows its default schedule, and timing is expressed by waiting for conditions. Lines refer
// to revisions, leases and log indexes relative to the state in which they are played, so that removing one line
// leaves the others meaningful.
//   from: Scott et al.: Minimizing Faulty Executions of Distributed Systems (DEMi, NSDI 2016)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/violation.h"
#include "search/fuzz/invariant_checked_run.h"
#include "search/fuzz/wait_condition.h"
#include "sim/config.h"

namespace orrery::fuzz {

// A command, a wait, or a command that waits for a crash point first.
struct ScenarioLine {
  std::string command = {};  // may contain placeholders: line_placeholders.h
  WaitCondition wait = {};
  Nanos limit = {};  // of the wait, or of the wait for a response; 0 = a request does not wait
  std::uint32_t times = 1;

  // -- filled in when the line is played
  std::uint32_t leader = 0;  // before the line; 0 = none
  std::string text = {};     // the line as a script has it
};

struct FuzzScenario {
  sim::WorldConfig config;
  std::vector<ScenarioLine> lines = {};
};

// A scenario that violates an invariant during its last line or at its end.
struct FuzzFind {
  FuzzScenario scenario;
  InvariantFilter invariants;
  Violation violation;
  std::uint64_t steps = 0;  // until the violation
  std::optional<GuessedViolation> warning = {};
};

}  // namespace orrery::fuzz
