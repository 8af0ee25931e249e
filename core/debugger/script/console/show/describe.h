// Formats actions and worlds as text for `step`, `enabled`, `history`, `show` and `diff`. An action's line starts
// with the form that `perform` parses, followed by a description in parentheses. A world is described as a list of
// named lines, so that two worlds can be compared line by line.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/world.h"
#include "trace/step_event.h"

namespace orrery::script {

using trace::describe;
using trace::place_of_action;
// A line of describe() without its parentheses.
std::string action_text(std::string_view described);

using StateLine = std::pair<std::string, std::string>;  // "n1 commit", "7"

// The named values that `diff` compares.
std::vector<StateLine> state_lines(const sim::World& world);

// Returns the aspects of a member that `show` accepts.
std::vector<std::string> member_aspects();
std::vector<std::string> cluster_aspects();

// requires: the aspect is one of the above, or empty
std::string show_cluster(const sim::World& world, std::string_view aspect);
std::string show_member(const sim::World& world, std::uint32_t member, std::string_view aspect);
std::string show_client(const sim::World& world, std::uint32_t client);

}  // namespace orrery::script
