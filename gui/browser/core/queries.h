// Answers the web app's queries about the current run, and lists the actions available for an item.
#pragma once

#include <span>
#include <string_view>

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

struct FactRow {
  std::string_view name;
  nlohmann::json (*answer)(PageSession& session, const nlohmann::json& question);
};

std::span<const FactRow> facts();

nlohmann::json choice_json(const scene::Choice& one);
nlohmann::json sentence_json(const narration::Sentence& sentence);

}  // namespace orrery::browser
