#include "gui/browser/core/bugs_json.h"

#include <array>

#include "base/json.h"
#include "course/bug_catalog/story_files.h"
#include "course/faq.h"

namespace orrery::browser {

Json bugs_answer(PageSession& /*session*/, const Json& question) {
  static constexpr std::array kEntryKinds{"bug", "report", "question"};
  const bug_catalog::CatalogMatches found =
      course::bugs_and_questions().find(question.value("query", std::string()));
  Json hits = Json::array();
  for (const auto& [entry, note] : found.hits) {
    hits.push_back({{"kind", kEntryKinds.at(static_cast<std::size_t>(entry->kind))},
                    {"name", entry->name},
                    {"title", entry->title},
                    {"label", bug_catalog::label_of(*entry)},
                    {"summary", entry->summary},
                    {"note", note},
                    {"script", entry->script},
                    {"story", bug_catalog::story_path(*entry)},
                    {"background", bug_catalog::background_of(*entry)}});
  }
  return {{"heading", found.heading},
          {"hits", std::move(hits)},
          {"examples", bug_catalog::kExampleQueries}};
}

}  // namespace orrery::browser
