// Answers the requests of the web app's debugger: its list panels, the server log, search and the forms.
#pragma once

#include <span>

#include "gui/browser/core/queries.h"

namespace orrery::browser {

std::span<const FactRow> debugger_facts();

}  // namespace orrery::browser
