// Makes a link of Why? from a step: its narration, the source line that did its work, and the panel that shows it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/timeline.h"
#include "why/question/link.h"

namespace orrery::explain {

// requires: 1 <= step <= the length of the branch
WhyLink link_of_step(sim::Timeline& timeline, std::size_t step, LinkRole role);

// Fills in the label, source line, panel and members if the link lacks them. It never points to a rule that is off,
// which a lab may be hiding.
void complete_link(sim::Timeline& timeline, WhyLink& link);

// The panel for a source file, a path into a member's state or an invariant; empty if none suits it.
std::string panel_for(std::string_view name);

// "store_restore.cc:42"
std::string place_text(const WhyLink& link);

}  // namespace orrery::explain
