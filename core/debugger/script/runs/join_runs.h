// Merges the recordings of a cluster's members, each written by a separate process, into one run (`orrery join`).
//
// Events are ordered by the members' clocks, except that a send always precedes its delivery. If two clocks
// contradict that, one is shifted. Lost messages become a cut link. A restarted member has one recording per start.
//   invariant: each member goes through the states of its own recording; any mismatch is listed in `differences`.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "script/runs/member_recording.h"
#include "sim/timeline.h"

namespace orrery::script {

struct JoinedRuns {
  sim::Timeline timeline;
  // Each member's name and recording files, n1 first.
  std::vector<std::string> members;
  // Describes what the recordings are missing.
  std::vector<std::string> gaps;
  // Describes where a member's state differs from its recording. Empty if all match.
  std::vector<std::string> differences;
};

// Errors: InvalidArgument, if the recordings do not belong together.
Result<JoinedRuns> join_runs(std::vector<RecordedMember> records);

}  // namespace orrery::script
