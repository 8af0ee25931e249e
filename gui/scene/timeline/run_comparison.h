// Aligns what happened in two runs: their commands with the results, their faults, and outcomes such as elections.
// It compares the runs and not their pictures, so what is marked does not depend on what a panel has room for.
//   invariant: every event of either run is in exactly one row. Those of the first run keep their order, except that
//     a call with another result comes after the faults that preceded this result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::scene {

// How the last row begins, if the two runs end in states that a client could tell apart.
inline constexpr std::string_view kAtTheEnd = "at the end, ";

// One run's half of a row.
struct RunEvent {
  enum class Kind : std::uint8_t { Command, Fault, Outcome };
  Kind kind = Kind::Outcome;
  std::string text = {};  // with commands in backquotes; empty if this run has no such event
  std::size_t step = 0;
  std::size_t result_step = 0;  // the step that shows what `text` says
  std::string key = {};         // equal for events of two runs that belong in one row
  // Of a command that began a call or a watch.
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  std::string watch = {};
  std::string invariant = {};  // the one that this event violates
};

struct ComparedRow {
  RunEvent own = {};
  RunEvent other = {};

  bool differs() const { return own.text != other.text; }
};

struct ComparedRun {
  const sim::Timeline& timeline;            // its cursor is at the end of its branch
  const narration::BranchSummary& summary;  // it has caught up
  std::vector<RunEvent> outcomes = {};      // that the summary does not know, such as violations
};

// Faults up to the step `hidden_until` are left out, for a lab that asks the student to find them.
std::vector<ComparedRow> compare_runs(const ComparedRun& own, const ComparedRun& other,
                                      std::size_t hidden_until = 0);

}  // namespace orrery::scene
