// Describes the shell's layouts (gui/session/layouts.h) to the web app.
#pragma once

#include <array>
#include <string_view>

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// In the order of scene::StepGranularity.
inline constexpr std::array<std::string_view, 9> kGranularityNames{
    "event",     "storage",   "phase",    "notable",      "change",
    "raft-logs", "revisions", "watchers", "interval-tree"};

// The name and title of each layout.
nlohmann::json layouts_json();

// Answers {"name": LAYOUT, "focus": PANEL, "panels": the names of the page's panels}. The tree is a row of the layout
// and the lab guide's column. A panel's name selects a layout that shows it.
nlohmann::json layout_answer(PageSession& session, const nlohmann::json& question);

// Answers {"name": LAYOUT, "featured": PANELS} with what Why?, side by side or the map shows over that layout.
nlohmann::json cover_answer(PageSession& session, const nlohmann::json& question);

}  // namespace orrery::browser
