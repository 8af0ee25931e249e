// Puts a margin into words.
#pragma once

#include <string>

#include "replay/margin.h"

namespace orrery::explain {

// "Margin: the scenario survives `partition n1 for 3400ms`, but not `partition n1 for 3500ms`."
std::string margin_text(const Margin& margin);

}  // namespace orrery::explain
