// CheckReference names the scenario or search that produced a saved failure, so that `rerun` can play it again. The run
// keeps it as a comment before that of its failure: "# Checked by lab 22, another, scenario 9".
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "course/raft_grader/stages.h"
#include "sim/timeline.h"

namespace orrery::course::raft_grader {

struct CheckReference {
  const Stage* stage = nullptr;
  std::string_view rule = {};  // the one that failed, which need not be the check's own
  bool is_search = false;
  std::size_t index = 0;  // into the stage's scenarios or searches
};

std::string to_comment(const CheckReference& check);
// Returns nothing unless the branch ends with such a comment, and that names a check that fits the run's cluster.
std::optional<CheckReference> recorded_check(const sim::Timeline& run);

}  // namespace orrery::course::raft_grader
