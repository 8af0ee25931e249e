// Chooses the faults that a search tries, and their order. It looks only at what the run does, and never at which bugs
// are switched on.
//
// A long run repeats a few kinds of event many times, and a narrow window usually lies at a rare one. So candidates
// are grouped by their fault and their kind of event, and the groups take turns.
//   from: Alvaro, Rosen, Hellerstein: Lineage-driven Fault Injection (SIGMOD 2015), for aiming at what a run does
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "search/outcomes/baseline.h"
#include "search/outcomes/fault_kinds.h"

namespace orrery::outcomes {

struct FaultCandidate {
  const FaultMoment* moment = nullptr;  // one of Baseline::moments()
  AddedFault fault;
  // Its share of all that could have gone wrong at this moment. Only alternatives() sets it.
  std::uint32_t weight = 0;
};

// The kinds of fault to try, with any durations that the user has fixed. Empty = all.
using FaultLimits = std::vector<FaultChoice>;

// One duration for each TTL and timeout of the scenario, which just outlasts it. The shortest comes first.
std::vector<Nanos> outlasting_durations(const Baseline& baseline);

// Those up to the line with this index. The list is incomplete if the user has stopped it.
std::vector<FaultCandidate> single_faults(const Baseline& baseline, const FaultLimits& limits,
                                          std::size_t last_line, const ProgressCallback& progress);

// The indexes of those of `singles` that are worth a second fault.
std::vector<std::size_t> first_faults(const std::vector<FaultCandidate>& singles);

// Faults in what a first one has set off, such as an election, a recovery or a snapshot, and a crash of the member that
// it struck. `faulted` is the baseline with that fault.
std::vector<FaultCandidate> second_faults(const Baseline& plain, const Baseline& faulted,
                                          const FaultCandidate& first, const FaultLimits& limits,
                                          const ProgressCallback& progress);

// How many of them there can be.
std::size_t most_second_faults(const FaultCandidate& first);

// Every kind of fault at every target, at the moment of a find and at a few stages of the line that it harms. Each
// mechanism gets the same moments, so the weights of those that reach the goal can be compared.
std::vector<FaultCandidate> alternatives(const Baseline& baseline, const FaultCandidate& found,
                                         std::size_t harmed_line, const FaultLimits& limits);

}  // namespace orrery::outcomes
