// Plays a lab's scenario scripts with a student's program as the members. A line `mark NAME` names the rule that the
// following lines test. That rule fails, and the scenario ends, if a line cannot be executed, an expectation fails or
// the safety monitor reports a violation.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/raft_grader/safety_monitor.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::lab::raft_grader {

struct Section {
  std::string rule;
  std::size_t begin = 0;  // units: steps
};

struct PlayedStory {
  sim::Timeline run;
  std::vector<Section> sections;     // those that were begun
  std::optional<SafetyEvent> found;  // in the last of them
  bool is_seen = false;              // reported by the safety monitor
};

// Errors: it can't be read.
Result<PlayedStory> tell_story(const std::string& file, const std::string& program,
                               sim::Programs programs);

}  // namespace orrery::lab::raft_grader
