#include "base/json.h"

namespace orrery {
namespace {

// The library parses without recursion, but it recurses to copy, compare and print a value, and so do its callers.
constexpr std::size_t kDeepestJson = 256;

bool is_nested_too_deeply(std::string_view text) {
  if (text.size() <= kDeepestJson) return false;
  std::size_t depth = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"') {
      is_in_string = !is_in_string;
    } else if (is_in_string) {
      if (c == '\\') ++at;
    } else if (c == '[' || c == '{') {
      if (++depth > kDeepestJson) return true;
    } else if ((c == ']' || c == '}') && depth > 0) {
      --depth;
    }
  }
  return false;
}

}  // namespace

Json parse_json(std::string_view text) {
  if (is_nested_too_deeply(text)) return Json::value_t::discarded;
  return Json::parse(text, nullptr, false);
}

std::string json_text(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace orrery
