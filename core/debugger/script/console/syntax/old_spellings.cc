#include "script/console/syntax/old_spellings.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <vector>

#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

struct OldSpelling {
  std::string_view was;
  std::string_view is;
};

constexpr auto kOldSpellings = std::to_array<OldSpelling>({
    {"claims", "invariants"},
    {"consistent", "consistent_index"},
    {"deeds", "operations"},
    {"door close", "listen close"},
    {"door here", "listen here"},
    {"door open", "listen"},
    {"forget", "delete"},
    {"quirk", "bug"},
    {"quirks", "bugs"},
});

struct OldWord {
  std::size_t offset = 0;
  const OldSpelling* spelling = nullptr;
};

std::vector<OldWord> old_words_in(std::string_view line) {
  const auto is_in_word = [&](std::size_t at) {
    return at < line.size() &&
           (std::isalnum(static_cast<unsigned char>(line[at])) != 0 || line[at] == '_');
  };
  std::vector<OldWord> out;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (at > 0 && is_in_word(at - 1)) continue;
    for (const OldSpelling& one : kOldSpellings) {
      if (line.substr(at).starts_with(one.was) && !is_in_word(at + one.was.size()))
        out.push_back({at, &one});
    }
  }
  return out;
}

std::string with_words_replaced(std::string_view line, const std::vector<OldWord>& words) {
  std::string out;
  std::size_t done = 0;
  for (const OldWord& word : words) {
    out.append(line.substr(done, word.offset - done)).append(word.spelling->is);
    done = word.offset + word.spelling->was.size();
  }
  return out.append(line.substr(done));
}

std::string respelled_line(std::string_view line) {
  // Each word costs a parse of the line, and a file is a stranger's data.
  constexpr std::size_t kMaxWords = 32;
  const auto parses_with = [&](const std::vector<OldWord>& replaced) {
    const SourceLine changed{.file = "", .number = 1, .text = with_words_replaced(line, replaced)};
    return is_empty_line(changed) || is_valid_command(changed);
  };
  std::vector<OldWord> words = old_words_in(line);
  if (words.empty() || words.size() > kMaxWords || parses_with({}) || !parses_with(words))
    return std::string(line);
  for (std::size_t i = words.size(); i-- > 0;) {
    std::vector<OldWord> fewer = words;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    if (parses_with(fewer)) words = std::move(fewer);
  }
  return with_words_replaced(line, words);
}

}  // namespace

std::string in_current_spelling(std::string_view lines) {
  std::string out;
  while (!lines.empty()) {
    const std::size_t end = std::min(lines.find_first_of("\r\n"), lines.size());
    out.append(respelled_line(lines.substr(0, end))).append(lines.substr(end, 1));
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
  return out;
}

}  // namespace orrery::script
