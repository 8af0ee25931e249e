// Puts a margin into words, and into JSON.
#pragma once

#include <string>
#include <vector>

#include "replay/margin.h"

namespace orrery::explain {

// "Margin: the scenario survives `partition n1 for 3400ms`, but not `partition n1 for 3500ms`."
std::string margin_text(const Margin& margin);
// A JSON array. docs/reference/why.md lists the keys of its objects.
std::string margins_json(const std::vector<Margin>& margins);

}  // namespace orrery::explain
