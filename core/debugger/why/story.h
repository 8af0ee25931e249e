// Tells the difference between a run and its replay without a cause: a few events from the fault to the result, and one
// sentence that links them.
//
// The events of a run are many, so the story follows one thread. It starts at the turning point, which is the last
// thing that went differently before the result: a lease that expired, a write that failed, or the request itself. Then
// it takes what held that thing up, and what its client decided. Whatever else both runs share is left out.
#pragma once

#include <string>
#include <vector>

#include "why/answer.h"
#include "why/fault_comparison.h"
#include "why/run_events.h"

namespace orrery::explain {

struct StorySetting {
  ResultOutcome outcome;
  std::vector<ComparedFault> causes;
  std::vector<std::size_t> omitted;      // the steps that the other run lacks
  OutcomeCheck other;                    // its result
  const WhyLink* faulty_line = nullptr;  // not state: set if the other run has the fix
};

struct ToldStory {
  std::vector<StoryRow> rows;
  // How the result came about, in one sentence. It is empty if the events do not show that.
  std::string mechanism;
};

// The keys on whose writes the work's result depends.
std::vector<trace::KeyRange> keys_read_by(const result::StartedWork& work, const sim::World& world);

// requires: both recorders are done, and `here` has walked `timeline`
ToldStory tell_story(sim::Timeline& timeline, const StorySetting& setting,
                     const EventRecorder& here, const EventRecorder& there);

}  // namespace orrery::explain
