#include "tests/debugger/narration/reading.h"

#include <algorithm>
#include <span>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "source_dir.h"

namespace orrery::narration::testing {
namespace {

// "entry 6", "entries 6 and 7", "entries 6 to 8"
bool is_span(std::string_view text) {
  const bool several = text.starts_with("entries ") || text.starts_with("Entries ");
  const bool one = text.starts_with("entry ") || text.starts_with("Entry ");
  const std::size_t to = std::min(text.find(" to "), text.find(" and "));
  const std::size_t last = text.rfind(' ') + 1;
  return (one || (several && to != std::string_view::npos)) && last < text.size() &&
         text.find_first_not_of("0123456789", last) == std::string_view::npos;
}

bool may_stand_at(std::string_view name, std::string_view text) {
  return (name != "e" && name != "E" && name != "sent") || is_span(text);
}

// The shortest words that let the rest fit.
bool fits(std::string_view pattern, std::string_view text, TextByName& captures) {
  const std::size_t open = std::min(pattern.find('{'), pattern.size());
  if (!text.starts_with(pattern.substr(0, open))) return false;
  text.remove_prefix(open);
  if (open == pattern.size()) return text.empty();
  const std::size_t close = pattern.find('}', open);
  const std::string name(pattern.substr(open + 1, close - open - 1));
  for (std::size_t size = 1; size <= text.size(); ++size) {
    if (!may_stand_at(name, text.substr(0, size))) continue;
    if (!fits(pattern.substr(close + 1), text.substr(size), captures)) continue;
    captures.insert_or_assign(name, std::string(text.substr(0, size)));
    return true;
  }
  return false;
}

std::vector<Reading> read_file() {
  const auto bytes = platform::read_file(std::string(ORRERY_SOURCE_DIR) +
                                         "/tests/debugger/narration/sentences.txt");
  EXPECT_TRUE(bytes) << bytes.error().detail;
  std::vector<Reading> out;
  std::string_view rest = bytes ? std::string_view(*bytes) : std::string_view();
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    std::string_view line = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    const bool is_rare = line.starts_with("rare ");
    if (is_rare) line.remove_prefix(5);
    const std::size_t bar = line.find(" | ");
    if (bar == std::string_view::npos || line.starts_with('#')) continue;
    out.push_back({std::string(line.substr(0, bar)), std::string(line.substr(bar + 3)), is_rare});
  }
  return out;
}

}  // namespace

const std::vector<Reading>& readings() {
  static const std::vector<Reading> all = read_file();
  return all;
}

std::optional<TextByName> read_as(std::string_view pattern, std::string_view text) {
  TextByName captures;
  return fits(pattern, text, captures) ? std::optional(std::move(captures)) : std::nullopt;
}

std::vector<const SentenceTemplate*> all_rows() {
  std::vector<const SentenceTemplate*> out;
  const auto add = [&](std::span<const RowTable* const> tables) {
    for (const RowTable* rows : tables) {
      for (const SentenceTemplate& row : *rows) out.push_back(&row);
    }
  };
  add(kOutcomeTables);
  add(kActTables);
  add(kArrivalTables);
  add(kWorkTables);
  return out;
}

}  // namespace orrery::narration::testing
