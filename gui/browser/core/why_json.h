// Answers the web app's requests about Why?, What if? and side by side (gui/session/explainer.h).
#pragma once

#include <span>

#include "gui/browser/core/queries.h"

namespace orrery::browser {

std::span<const FactRow> why_facts();
// What the page must show and do for the explainer.
nlohmann::json explainer_json(const PageSession& session);

}  // namespace orrery::browser
