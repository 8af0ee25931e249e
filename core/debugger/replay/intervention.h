// An intervention is one thing that was done to a run from outside, and that a replay can leave out: a fault or a
// client's command. A line is one fault, however many links it cuts. Repairs are not interventions, because they
// do nothing once their fault is left out.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/timeline.h"

namespace orrery::explain {

class ScenarioReplays;

struct LineOfFault {
  std::string label = {};  // "8"
  std::string text = {};   // "crash n2 for 2s"
  std::string words = {};  // if its row shows a sentence instead

  friend bool operator==(const LineOfFault&, const LineOfFault&) = default;
};

struct Intervention {
  bool is_fault = false;
  std::vector<std::size_t> steps = {};  // ascending
  std::string name = {};                // "the crash of n1", "`del k1`"
  std::string question = {};            // "What if n1 hadn't crashed?"
  LineOfFault line = {};                // of a fault, if a line of the scenario has only that
  std::string place = {};               // " in line 8", if another fault has the same name

  // The step that stands for it. A partition is narrated at its last cut.
  std::size_t step() const { return is_fault ? steps.back() : steps.front(); }
  bool has_step(std::size_t step) const;
};

// A command's line for a sentence: without passwords and what a replay has added, and not too long.
std::string short_line(std::string_view line);

// Whether the action injects a fault, as opposed to repairing one.
bool is_injected_fault(const sim::Action& action);

// Whether it is that, or a command.
bool is_intervention(const sim::Action& action);
// "`crash n2 for 2s`", or "the crash of n2" if no line has injected it.
std::string name_of(const Intervention& one);
// If the action of this step is a restart, a heal or another repair, returns the step of its fault. Otherwise 0.
std::size_t fault_ended_by(const sim::Timeline& timeline, std::size_t step);

// The interventions of the current branch up to `position`, ordered by their first steps. Without `lines`, cuts in a
// row can be one partition.
std::vector<Intervention> interventions_of(const sim::Timeline& timeline, std::size_t position,
                                           const ScenarioReplays* lines = nullptr);

// Merges each long series of like commands into one intervention, so that testing them takes few replays. A command
// with a step in `kept_apart` stays as it is.
std::vector<Intervention> with_series_merged(const sim::Timeline& timeline,
                                             const std::vector<Intervention>& all,
                                             const std::vector<std::size_t>& kept_apart);

}  // namespace orrery::explain
