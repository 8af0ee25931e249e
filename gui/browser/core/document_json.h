// Answers the requests that treat a run as a document: the open runs, saving, scripts and the list of branches.
#pragma once

#include <span>

#include "gui/browser/core/queries.h"

namespace orrery::browser {

std::span<const FactRow> document_facts();

nlohmann::json open_runs_json(const PageSession& session);

// Does what {"do": ...} says: "explore", "new", "open" or "recover" a "path", "switch" to or "close" an "id".
// Closing discards the run, so the page asks the user first.
Result<void> change_runs(PageSession& session, const nlohmann::json& question);

}  // namespace orrery::browser
