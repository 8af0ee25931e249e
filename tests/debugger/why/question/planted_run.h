// Generates runs with one planted cause of a known harm, among faults that are harmless by construction: they slow a
// disk or link a little, or take out one bystander that no quorum needs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/timeline.h"

namespace orrery::explain::testing {

enum class PlantedHarm : std::uint8_t {
  Timeout,
  SilentWatcher,
  LostLease,
  StaleRead,
  ChangedLeader
};
inline constexpr std::uint64_t kPlantedHarms = 5;

// A console line and the steps that it made.
struct InjectedLine {
  std::string text;
  std::size_t after = 0;
  std::size_t last = 0;

  bool has_step(std::size_t step) const { return after < step && step <= last; }
};

struct PlantedRun {
  PlantedHarm harm = PlantedHarm::Timeout;
  sim::Timeline timeline;
  std::string script;
  std::string topic;  // the argument of `why`
  InjectedLine cause;
  std::vector<InjectedLine> harmless;  // with their repairs
};

// The harm is the seed modulo kPlantedHarms.
PlantedRun planted_run(std::uint64_t seed);

}  // namespace orrery::explain::testing
