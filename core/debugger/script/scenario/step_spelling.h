// Writes lines for steps that no typed line accounts for: those of Step and Play, the part of a line before a rewind,
// and a whole run that was saved without its scenario. Steps of the default schedule become a wait for the event that
// they reached, such as `until committed`, and never a count of steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/progress_callback.h"
#include "script/scenario/line.h"
#include "script/scenario/wait_events.h"

namespace orrery::scenario {

struct StepsToSpell {
  std::size_t begin = 0;
  std::size_t end = 0;
  // The faults that earlier lines inject or end by themselves, and which so need no line.
  std::vector<script::FiredFault> fired = {};
  // Whether a recorded command that gives the same steps again becomes a line as it is.
  bool keeps_commands = true;
  WaitEvents* waits = nullptr;  // of a caller that will spell the next steps too
  // A wait with a lower ID was there at the last edit, and stays. Undo would lose the steps by which it had grown.
  std::uint64_t first_open_id = 0;
};

// Appends to `lines`, whose last waits it may extend. Returns false if it was canceled, and then changes nothing.
bool spell_steps(const sim::Timeline& timeline, const StepsToSpell& steps, UserLines& lines,
                 const ProgressCallback& progress);

// The commands that the current branch has recorded between two positions, with the steps of each.
UserLines recorded_lines(const sim::Timeline& timeline, std::size_t begin, std::size_t end);

}  // namespace orrery::scenario
