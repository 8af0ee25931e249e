// Answers the page's requests about the Scenario panel and "What could go wrong?".
#pragma once

#include <span>

#include "gui/browser/core/queries.h"

namespace orrery::browser {

std::span<const FactRow> scenario_facts();

// Which of the two panels the page must show, and whether they have work left.
nlohmann::json scenario_json(const PageSession& session);

}  // namespace orrery::browser
