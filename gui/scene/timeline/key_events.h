// Chooses what the timeline marks. A short run shows every call and landmark. In a longer one, each
// series of routine requests becomes one "workload" span, so that faults, elections and compactions
// stand out and the picture does not grow with the number of requests.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "gui/scene/queries/step_index.h"
#include "narration/branch_summary.h"

namespace orrery::scene {

// How many positions the timeline has room to tell apart.
inline constexpr std::size_t kTimelinePoints = 24;

struct WorkloadSpan {
  std::size_t from = 0;
  std::size_t to = 0;
  std::vector<std::string> labels = {};  // longest first: "workload: 244 requests, 50 watchers"
};

// Calls that began while another call was pending. On the same line, their outcomes could not be told apart.
struct ConcurrentCalls {
  narration::Bar bar;  // spans all of them; its tone is neutral unless all ended alike
  std::size_t count = 1;
};

// Each list is ordered by position.
struct KeyEvents {
  std::vector<narration::Bar> calls = {};  // no two of them overlap
  std::vector<ConcurrentCalls> concurrent = {};
  std::vector<narration::Landmark> marks = {};
  std::vector<narration::Landmark> faults = {};   // including paused readers
  std::vector<narration::Landmark> changes = {};  // the state changes that have no other mark
  std::vector<WorkloadSpan> workloads = {};
  std::vector<const narration::Landmark*> snapshots = {};  // they point into the branch summary
};

KeyEvents key_events_of(const narration::BranchSummary& branch_summary, const StepIndex& steps);

}  // namespace orrery::scene
