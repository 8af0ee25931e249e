// join_runs: the records of a cluster's members, each written by its own process, as one run.
//   used by: cli (orrery join)    uses: member_record.h, sim (merged_cluster.h)
//   ideas:   the members' clocks give the order, and what was sent comes before it arrives, whatever the clocks say.
//            Where two clocks differ by that, one is moved. Between members whose messages were lost, the link is cut.
//            A member that was started again has a record for each start.
//   invariant: each member goes through the states of its own record; where it does not, `differences` says so.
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
