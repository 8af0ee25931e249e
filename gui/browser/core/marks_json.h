// Answers the web app's requests about marks, the lecture and their exports.
#pragma once

#include <span>

#include "gui/browser/core/queries.h"

namespace orrery::browser {

std::span<const FactRow> mark_facts();
// For the run's state: what the lecture shows, and the view of the mark that was shown last.
nlohmann::json marks_json(const PageSession& session);
// Takes what is on the screen from a `panels` request, for the next mark.
void note_screen(PageSession& session, const nlohmann::json& question);

// Whether a request for something that others will read asks for a real cluster's data.
course::SharedData shared_data_of(const nlohmann::json& question);
// The part of its answer that says what was replaced or left out.
nlohmann::json sharing_json(std::span<const course::SharedRun> branches);

}  // namespace orrery::browser
