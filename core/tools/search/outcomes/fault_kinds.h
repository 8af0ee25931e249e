// AddedFault is a fault that the map or the search adds to a scenario: a row of the fault table, a duration and a
// target. It ends by itself, so that the later lines meet a cluster that can recover.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "script/faults/fault_table.h"
#include "sim/world.h"

namespace orrery::outcomes {

using script::FaultAim;
using script::FaultKind;

// An idle cluster takes about 200 steps a second, so a longer fault would use up a search's budget.
inline constexpr Nanos kLongestFault = seconds(303);

struct FaultChoice {
  FaultKind kind = FaultKind::Crash;
  Nanos duration = {};  // 0 = the user has left it open

  friend auto operator<=>(const FaultChoice&, const FaultChoice&) = default;
};

// "crash=5s,isolate"
Result<std::vector<FaultChoice>> parse_fault_choices(std::string_view list);
// "crashes,disks", or "all", which gives none.
Result<std::vector<FaultChoice>> parse_fault_families(std::string_view list);
std::string to_text(const std::vector<FaultChoice>& choices);
// An open duration becomes the usual one of its kind.
std::vector<FaultChoice> with_usual_durations(std::vector<FaultChoice> choices);
std::vector<FaultChoice> default_fault_choices();

// It has the fields that its kind's FaultAim needs.
struct FaultTarget {
  server::Address party = {};     // a member, a client, or the sender on a link
  server::Address receiver = {};  // on a link
  std::optional<server::LaneId> lane = {};
  std::string program = {};

  // 0 unless it is a member, one of its lanes, or a link from it.
  std::uint32_t member() const {
    return party.kind == server::Address::Kind::Member ? party.no : 0;
  }
  friend auto operator<=>(const FaultTarget&, const FaultTarget&) = default;
};

struct AddedFault {
  FaultChoice choice;
  FaultTarget target;

  friend auto operator<=>(const AddedFault&, const AddedFault&) = default;
};

// Everything in this world at which a fault of this kind can aim.
std::vector<FaultTarget> targets_of(FaultKind kind, const sim::World& world);
// The command. A compaction discards the history before `revision`.
std::string command_of(const AddedFault& fault, std::int64_t revision);

// "n1", "n1's apply loop", "the link n1->n2"
std::string words_of(const FaultTarget& target);
// "n1 crashes for 2 s"
std::string words_of(const AddedFault& fault);

}  // namespace orrery::outcomes
