// Code in pages is taken from the files. A comment before the block says which definition it is:
//     <!-- from core/cluster/raft/log.cc: Log::is_up_to_date -->
// or which part of it: from the first line that holds one text to the next line that holds the other.
//     <!-- from core/cluster/raft/log.cc: Log::maybe_append, "last_new =" to "return last_new" -->
// The code is folded as the Source layout shows it for a member without bugs, but without the markers. An
// excerpt about a bug starts with `<!-- as written from`, and is not folded.
// ORRERY_REWRITE=1 brings the blocks up to date.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "script/plain_code/plain_code.h"
#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

using Lines = std::vector<std::string>;

struct Origin {
  std::string path;
  std::string name;
  std::string first;  // texts; empty = the whole definition
  std::string last;
  bool is_folded = true;
};

std::optional<Origin> origin_in(const std::string& line) {
  static const std::regex comment(
      R"re(^<!-- (?:as written )?from ([\w./-]+): ([^"]+?)(, "([^"]+)" to "([^"]+)")? -->$)re");
  std::smatch match;
  if (!std::regex_match(line, match, comment)) return std::nullopt;
  return Origin{.path = match[1],
                .name = match[2],
                .first = match[4],
                .last = match[5],
                .is_folded = line.starts_with("<!-- from")};
}

// The line behind the one that closes the braces which open first from `begin` on. 0 = a declaration or a call: a
// semicolon comes first.
std::size_t end_of_definition(const File& file, std::size_t begin) {
  int braces = 0;
  int brackets = 0;
  for (std::size_t i = begin; i < file.code.size(); ++i) {
    for (const char c : file.code[i]) {
      if (c == '(') ++brackets;
      if (c == ')') --brackets;
      if (c == ';' && braces == 0 && brackets == 0) return 0;
      if (c == '{') ++braces;
      if (c == '}' && --braces == 0) return i + 1;
    }
  }
  return 0;
}

bool may_begin_definition(const std::string& line) {
  static const std::regex statement(R"(^\s*(if|for|while|switch|case|return|else|\}))");
  return !std::regex_search(line, statement);
}

Lines plain_lines(const File& file, std::size_t begin, std::size_t end, bool is_folded) {
  constexpr std::size_t kPageColumns = 100;
  const std::vector<std::string_view> lines(file.lines.begin(), file.lines.end());
  auto plain = is_folded ? plain_code::folded(lines, {.behavior = server::resolve_behavior({}, {})})
                         : plain_code::as_written(lines);
  std::erase_if(plain, [&](const plain_code::PlainLine& line) {
    const bool is_marker = !line.markers.empty() && trimmed(line.code).empty();
    return is_marker || line.first_line <= begin || line.first_line > end;
  });
  Lines out;
  for (const auto& line : plain_code::wrapped(plain, kPageColumns)) out.push_back(line.code);
  return out;
}

// With the comment above it. Empty = there is none.
Lines definition_of(const File& file, const Origin& origin) {
  for (std::size_t i = 0; i < file.code.size(); ++i) {
    if (!has_word(file.code[i], origin.name) || !may_begin_definition(file.code[i])) continue;
    const std::size_t end = end_of_definition(file, i);
    if (end == 0) continue;
    std::size_t begin = i;
    const auto belongs = [](const std::string& line) {
      const std::size_t at = std::min(line.find_first_not_of(' '), line.size());
      return line.compare(at, 2, "//") == 0 || line.compare(at, 8, "template") == 0;
    };
    while (begin > 0 && belongs(file.lines[begin - 1])) --begin;
    return plain_lines(file, begin, end, origin.is_folded);
  }
  return {};
}

// From the first line that holds one text to the next that holds the other. Empty = there are none.
Lines part_of(const Lines& lines, const std::string& first, const std::string& last) {
  const auto holds = [](const std::string& text) {
    return [&text](const std::string& line) { return line.find(text) != std::string::npos; };
  };
  const auto begin = std::ranges::find_if(lines, holds(first));
  const auto end = std::find_if(begin, lines.end(), holds(last));
  return end == lines.end() ? Lines{} : Lines(begin, end + 1);
}

// Moved to the left edge.
Lines without_indent(Lines lines) {
  std::size_t indent = std::string::npos;
  for (const std::string& line : lines) indent = std::min(indent, line.find_first_not_of(' '));
  for (std::string& line : lines) line.erase(0, std::min(indent, line.size()));
  return lines;
}

// Returns the lines that the block should contain, or none if the comment points nowhere.
Lines excerpt(const Origin& origin) {
  const File* file = find_file(origin.path);
  if (file == nullptr) return {};
  Lines lines = definition_of(*file, origin);
  if (!origin.first.empty()) lines = part_of(lines, origin.first, origin.last);
  return without_indent(std::move(lines));
}

// The page with every block as the files have it.
Lines renewed(const File& page) {
  Lines out;
  for (std::size_t i = 0; i < page.lines.size(); ++i) {
    out.push_back(page.lines[i]);
    const auto origin = origin_in(page.lines[i]);
    if (!origin) continue;
    const Lines code = excerpt(*origin);
    const bool is_block = i + 1 < page.lines.size() && page.lines[i + 1] == "```cpp";
    EXPECT_TRUE(is_block) << place(page, i) << ": ```cpp comes next";
    EXPECT_FALSE(code.empty()) << place(page, i) << ": " << origin->path << " has no such lines";
    if (!is_block || code.empty()) continue;
    out.emplace_back("```cpp");
    out.insert(out.end(), code.begin(), code.end());
    out.emplace_back("```");
    for (i += 2; i < page.lines.size() && page.lines[i] != "```";) ++i;
  }
  return out;
}

TEST(Snippets, MatchTheSourceFiles) {
  for (const File& page : files()) {
    if (!page.is_markdown()) continue;
    const Lines expected = renewed(page);
    if (expected == page.lines) continue;
    if (std::getenv("ORRERY_REWRITE") == nullptr) {
      const auto [here, there] = std::ranges::mismatch(page.lines, expected);
      ADD_FAILURE() << place(page, static_cast<std::size_t>(here - page.lines.begin()))
                    << ": the file has: " << (there == expected.end() ? "no such line" : *there)
                    << "\nORRERY_REWRITE=1 build/bin/tidy_test brings the pages up to date";
      continue;
    }
    std::ofstream rewritten(root() + "/" + page.path);
    for (const std::string& line : expected) rewritten << line << "\n";
  }
}

// A page of the tour shows code, all of it real, and leads to the pages beside it.
TEST(Snippets, EachTourPageHasOneAndLinksToItsNeighbors) {
  std::vector<const File*> pages;
  for (const File& page : files()) {
    if (page.in("docs/tour") && page.path != "docs/tour/README.md") pages.push_back(&page);
  }
  ASSERT_GT(pages.size(), 1U);
  const auto leads = [](const File& from, const std::string& word, const File& to) {
    const std::string target = "(" + to.path.substr(to.path.rfind('/') + 1) + ")";
    const std::string& last = from.lines.back();
    const std::size_t at = last.find(word + ": [");
    return at != std::string::npos && last.find(target, at) != std::string::npos;
  };
  for (std::size_t i = 0; i < pages.size(); ++i) {
    const File& page = *pages[i];
    std::size_t blocks = 0;
    for (std::size_t at = 0; at < page.lines.size(); ++at) {
      if (page.lines[at] != "```cpp") continue;
      ++blocks;
      EXPECT_TRUE(at > 0 && origin_in(page.lines[at - 1])) << place(page, at) << ": from where?";
    }
    EXPECT_GT(blocks, 0U) << page.path;
    EXPECT_TRUE(i == 0 || leads(page, "Previous", *pages[i - 1])) << page.path;
    EXPECT_TRUE(i + 1 == pages.size() || leads(page, "Next", *pages[i + 1])) << page.path;
  }
}

}  // namespace
}  // namespace orrery::tidy
