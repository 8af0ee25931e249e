// Chooses the faults that a search tries, and their order. It looks only at what the run does, and never at which bugs
// are switched on.
//
// A long run repeats a few kinds of event many times, and a narrow window usually lies at a rare one. So candidates
// are grouped by their fault and their kind of event, and the groups take turns.
//   from: Alvaro, Rosen, Hellerstein: Lineage-driven Fault Injection (SIGMOD 2015), for aiming at what a run does
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/outcomes/baseline.h"
#include "analysis/outcomes/fault_kinds.h"

namespace orrery::outcomes {

struct FaultCandidate {
  std::size_t line = 0;
  std::size_t moment = 0;  // an index into Baseline::moments(line)
  AddedFault fault;
};

// `kinds` limits them; empty = all.
std::vector<FaultCandidate> single_faults(const Baseline& baseline,
                                          const std::vector<FaultKind>& kinds);

// Those of `singles` that are worth a second fault.
std::vector<FaultCandidate> first_faults(const Baseline& baseline,
                                         const std::vector<FaultCandidate>& singles);

// Faults in what a first one has set off, such as an election, a recovery or a snapshot, and a crash of the member that
// it struck. `faulted` is the baseline with that fault.
std::vector<FaultCandidate> second_faults(const Baseline& plain, const Baseline& faulted,
                                          const FaultCandidate& first,
                                          const std::vector<FaultKind>& kinds);

}  // namespace orrery::outcomes
