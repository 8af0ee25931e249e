// Chooses the step that the headline reports after a command has run many: the most important one, not the last.
#pragma once

#include <cstddef>

#include "narration/branch_summary.h"

namespace orrery::gui {

// Of the steps after `from` and up to `to`. If only heartbeats and clock ticks ran, it is the last event before them,
// or 0 if there is none. requires: the summary has reached `to`
std::size_t main_event(const narration::BranchSummary& summary, std::size_t from, std::size_t to);

}  // namespace orrery::gui
