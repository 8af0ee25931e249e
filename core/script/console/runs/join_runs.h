// Merges the recordings of a cluster's members, each written by a separate process, into one run (`orrery join`).
//
// Events are ordered by the members' clocks, except that a send always precedes its delivery. If two clocks
// contradict that, one is shifted. Lost messages become a cut link. A restarted member has one recording per start.
//   invariant: each member goes through the states of its own recording; any mismatch is listed in `differences`.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/runs/member_record.h"
#include "sim/timeline.h"

namespace orrery::lang {

struct JoinedRuns {
  sim::Timeline timeline;
  // n1 first: the member's name and the files of its records
  std::vector<std::string> members;
  // Sentences: what is missing in the records.
  std::vector<std::string> gaps;
  // Sentences: where a member isn't what its record came to. Empty = all are.
  std::vector<std::string> differences;
};

// Errors: WrongUse, when the records do not belong together.
Result<JoinedRuns> join_runs(std::vector<RecordedMember> records);

}  // namespace orrery::lang
