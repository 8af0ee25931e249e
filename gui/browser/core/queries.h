// Facts: what a page can ask about its run, and what a thing of it can be asked to do.
//   used by: requests.cc    uses: gui/scene/queries and things, story (why), page_session.h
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

nlohmann::json sentence_json(const narration::Sentence& said);

}  // namespace orrery::browser
