// Lists the kinds of fault that "What could go wrong?" adds to a scenario. Each ends by itself, so that the later
// lines meet a cluster that can recover.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "sim/world.h"

namespace orrery::outcomes {

enum class FaultKind : std::uint8_t { Crash, Isolate, Kill, Delay, Freeze, Hold, Pause, Compact };

struct FaultKindRow {
  FaultKind kind;
  std::string_view name;   // in `outcomes --faults`
  std::string_view title;  // in the Faults menu
  std::string_view verb;   // in a row of the map, after its target
  Nanos duration;
};

std::span<const FaultKindRow> fault_kinds();
const FaultKindRow& row_of(FaultKind kind);

struct FaultChoice {
  FaultKind kind = FaultKind::Crash;
  Nanos duration;

  friend bool operator==(const FaultChoice&, const FaultChoice&) = default;
};

// "crash=5s,isolate"
Result<std::vector<FaultChoice>> parse_fault_choices(std::string_view list);
std::string to_text(const std::vector<FaultChoice>& choices);
std::vector<FaultChoice> default_fault_choices();

struct AddedFault {
  FaultChoice choice;
  std::string target;  // "n1", "n1->n2", "n1 apply", "w1"; empty for a compaction

  friend bool operator==(const AddedFault&, const AddedFault&) = default;
};

// Everything in this world at which a fault of this kind can aim.
std::vector<std::string> targets_of(FaultKind kind, const sim::World& world);
// The command. A compaction discards the history before `revision`.
std::string command_of(const AddedFault& fault, std::int64_t revision);

}  // namespace orrery::outcomes
