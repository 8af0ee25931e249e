// Draws the votes and the outcome of the start page's election as a row of labeled circles.
#pragma once

#include <string>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/cluster/start_page_demo.h"

namespace orrery::scene {

// "2 of 3: it leads"
std::string result_of(const Ballot& ballot);

// Below the members, the result is next to the vote circles. Beside the members, it is below them with a legend.
enum class VotesPlace : std::uint8_t { BesideMembers, BelowMembers };

// The height that the votes need below the members.
double votes_height(const Metrics& metrics);
Picture draw_votes(const Ballot& ballot, const Metrics& metrics, Size viewport_size,
                   VotesPlace place);

}  // namespace orrery::scene
