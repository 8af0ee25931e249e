// Answers the `source` request of the site's source pages, with the folding, the colors and the definitions that the
// debugger's Source layout has.
#pragma once

#include <nlohmann/json.hpp>

namespace orrery::browser {

// gui/browser/REQUESTS.md lists the parameters.
nlohmann::json source_answer(const nlohmann::json& question);

}  // namespace orrery::browser
