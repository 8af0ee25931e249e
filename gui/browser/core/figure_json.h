// Answers the web app's `figure` request. Each figure on a page has its own run, apart from the debugger's.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

namespace orrery::browser {

// gui/browser/REQUESTS.md lists the parameters.
std::string figure_answer(const nlohmann::json& question);

}  // namespace orrery::browser
