// Requests: what a page can ask of its core, by name: each a function from JSON to JSON.
//   used by: exports.cc    uses: page_session.h, picture_json.h
//   ideas:   one table (requests.cc), which docs/page.md explains. Whatever is wrong with a question is an answer too:
//            {"error": "..."}.
#pragma once

#include <string>
#include <string_view>

namespace orrery::browser {

// `question`: {"ask": NAME, ...}
std::string answer_to(std::string_view question);

}  // namespace orrery::browser
