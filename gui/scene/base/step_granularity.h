// Defines how much the Step button advances. Student stops at events worth narrating, Storage also stops at disk
// writes, and Engineer stops at every phase. Notable is the coarsest: elections, commits, snapshots, faults and errors.
// Change stops where Student does, and at each change that a view names. The last four stop only where one of the
// Debugger's views changes. Users' settings store these numbers.
#pragma once

#include <cstdint>

namespace orrery::scene {

enum class StepGranularity : std::uint8_t {
  Student,
  Storage,
  Engineer,
  Notable,
  Change,
  InLogs,
  InRevisions,
  InWatchers,
  InTree
};

}  // namespace orrery::scene
