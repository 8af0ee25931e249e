// Dispatches the web app's requests to the WebAssembly module. Each is a named function from JSON to JSON, listed in
// one table in requests.cc and in gui/browser/REQUESTS.md. An invalid request returns {"error": "..."}.
#pragma once

#include <string>
#include <string_view>

namespace orrery::browser {

// `question`: {"ask": NAME, ...}
std::string answer_to(std::string_view question);

}  // namespace orrery::browser
