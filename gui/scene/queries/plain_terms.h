// Says what the simulator's internal names mean. Panels put the meaning first, and the name beside it or in a tooltip.
#pragma once

#include <string>
#include <string_view>

#include "sim/action.h"

namespace orrery::scene {

// "locks the backend" for the apply lane's "take-tx". A name that needs no gloss, such as "tick", is returned as it is.
std::string phase_meaning(server::LaneKind lane, std::string_view position);
// "message from n1 to n2" for a delivery. An action whose command is plain enough is returned as that command.
std::string action_meaning(const sim::Action& action);
// Rewords the text of a trace::TraceEvent, which starts with the command of its action.
std::string event_meaning(const sim::Action& action, const std::string& event);

}  // namespace orrery::scene
