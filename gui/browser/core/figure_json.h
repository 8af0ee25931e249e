// Answers the web app's `figure` request. Each figure on a page has its own run, apart from the debugger's.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

namespace orrery::browser {

// docs/web-app.md lists the parameters under "Request API".
std::string figure_answer(const nlohmann::json& question);

}  // namespace orrery::browser
