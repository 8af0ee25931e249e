// Lists the views that have their own panel, by name, with each one's draw function and whether it shows a single
// member.
#pragma once

#include <span>
#include <string_view>

#include "gui/scene/queries/evidence_views.h"
#include "gui/scene/views/run_facts.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {

// A view's picture is exactly as large as Scene::room and scrolls through its ViewState, so its panel needs no scroll
// bars.
struct PictureRow {
  const char* name;   // "raft-logs"
  const char* title;  // "Raft logs"
  const char* help;   // what F1 says about it
  Picture (*draw)(const RunFacts& run, const Scene& scene);
  bool of_one = false;                     // shows only the selected member
  MemberTopic topic = MemberTopic::Store;  // decides which member that is
};

std::span<const PictureRow> picture_rows();
// Also accepts the names that a lab's `focus` takes. Returns null if there is no such view.
const PictureRow* find_picture_row(std::string_view name);
// requires: a view with this name exists
const PictureRow& picture_row(std::string_view name);

}  // namespace orrery::scene
