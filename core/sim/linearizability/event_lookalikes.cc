#include "sim/linearizability/event_lookalikes.h"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <vector>

#include "base/strings/split.h"
#include "sim/linearizability/events.h"

namespace orrery::linearizability {
namespace {

// An :info is left out, because an operation without a response has the same meaning.
constexpr std::array<std::string_view, 3> kDecisiveTypes{"invoke", "ok", "fail"};
constexpr std::array<std::string_view, 10> kOperationNames{
    "read", "write", "cas", "get", "put", "append", "delete", "acquire", "release", "txn"};

bool is_among(std::string_view word, std::span<const std::string_view> all) {
  return std::ranges::find(all, word) != all.end();
}

std::string_view without_colon(std::string_view word) {
  return word.substr(word.starts_with(':') ? 1 : 0);
}

// Whether one of the words directly follows a colon, a quote or an equals sign. The words of a stack trace do not.
bool has_marked_word(std::string_view text, std::span<const std::string_view> tokens) {
  constexpr std::string_view kMarks = ":\"'=";
  for (std::size_t at = text.find_first_of(kMarks); at != std::string_view::npos;
       at = text.find_first_of(kMarks, at + 1)) {
    const std::string_view rest = text.substr(at + 1);
    if (is_among(rest.substr(0, rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz-")), tokens)) {
      return true;
    }
  }
  return false;
}

}  // namespace

bool resembles_event_line(std::string_view text) {
  const std::string lower = normalized_name(text);
  const std::vector<std::string_view> tokens = split_fields(lower);
  for (std::size_t i = 1; i < tokens.size(); ++i) {
    if (!is_among(without_colon(tokens[i]), kOperationNames)) continue;
    const std::string_view type = tokens[i - 1];
    const bool is_keyword = type.starts_with(':');
    const bool is_type = is_among(without_colon(type), kDecisiveTypes);
    const bool has_process = i > 1 && whole_number(tokens[i - 2]);
    const bool is_misspelled = is_keyword && type != ":f" && tokens[i].starts_with(':');
    if (is_type ? is_keyword || has_process : is_misspelled && has_process) return true;
  }
  return false;
}

bool resembles_event(std::string_view text) {
  constexpr std::array<std::string_view, 1> kProcess{"process"};
  constexpr std::array<std::string_view, 1> kCall{"call"};
  constexpr std::array<std::string_view, 1> kInput{"input"};
  const std::string lower = normalized_name(text);
  const bool has_subject =
      has_marked_word(lower, kOperationNames) || has_marked_word(lower, kProcess);
  return (has_subject && has_marked_word(lower, kDecisiveTypes)) ||
         (has_marked_word(lower, kCall) && has_marked_word(lower, kInput)) ||
         resembles_event_line(text);
}

bool map_resembles_event(const Edn& map) {
  const auto has = [&](std::string_view field) { return map.find(field) != nullptr ? 1 : 0; };
  if (has("process") + has("type") + has("f") + has("value") >= 2) return true;
  if (has("Call") + has("Input") == 2) return true;
  const auto holds_word = [&](std::span<const std::string_view> tokens) {
    return std::ranges::any_of(
        map.items, [&](const Edn& one) { return is_among(normalized_name(one.text), tokens); });
  };
  if (holds_word(kDecisiveTypes) && holds_word(kOperationNames)) return true;
  return std::ranges::any_of(map.items, [](const Edn& one) {
    return one.is_many() ? map_resembles_event(one) : resembles_event(one.text);
  });
}

}  // namespace orrery::linearizability
