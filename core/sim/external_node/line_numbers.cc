#include "sim/external_node/line_numbers.h"

#include <algorithm>

#include "base/json.h"

namespace orrery::external_node {
namespace {

// A file is recognized by its extension, as in "raft.go:52".
std::string without_lines_of_files(std::string sentence) {
  for (std::size_t dot = sentence.find('.'); dot != sentence.npos;
       dot = sentence.find('.', dot + 1)) {
    const std::size_t colon = sentence.find_first_not_of("abcdefghijklmnopqrstuvwxyz", dot + 1);
    if (colon == sentence.npos || colon == dot + 1 || sentence[colon] != ':') continue;
    const std::size_t end =
        std::min(sentence.find_first_not_of("0123456789", colon + 1), sentence.size());
    sentence.erase(colon + 1, end - colon - 1);
  }
  return sentence;
}

}  // namespace

std::string without_line_numbers(const std::string& reply) {
  Json effects = parse_json(reply);
  if (!effects.is_array()) return reply;
  for (Json& effect : effects) {
    for (const char* kind : {"note", "fail"}) {
      if (json_member(effect, kind) == nullptr) continue;
      effect[kind] = without_lines_of_files(json_string_field(effect, kind));
      effect.erase("at");
    }
  }
  return json_text(effects);
}

}  // namespace orrery::external_node
