// Checks every command that the README and the tour ask a reader to type. There are two kinds of block:
// - A `console` block is run and its output compared. "$ " begins a shell command and "> " one for `orrery console`.
//   "..." matches any words, or any lines if it is alone on a line. ORRERY_REWRITE=1 updates the expected output.
// - An `sh` block needs a terminal, a window or a second program, so it is not run. Its program must be one that
//   labs/start builds, and must know the command and its flags.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "tests/cli/program.h"

namespace orrery {
namespace {

using Lines = std::vector<std::string>;

const std::string kOrrery = "build/bin/orrery ";
const std::string kMark = "\"the next line is typed\"";

Lines lines_in(const std::string& text) {
  Lines out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    out.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return out;
}

std::string as_text(const Lines& lines) {
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

// README.md and the tour, from the top of the checkout.
Lines pages() {
  Lines out{"README.md"};
  for (const std::string& name : platform::names_in(ORRERY_SOURCE_DIR "/docs/tour")) {
    out.push_back("docs/tour/" + name);
  }
  return out;
}

// A line that is typed, and what stands below it.
struct Typed {
  std::string line;
  Lines output;
};

std::vector<Typed> typed_in(const Lines& block) {
  std::vector<Typed> out;
  for (const std::string& line : block) {
    if (line.starts_with("$ ") || line.starts_with("> ")) {
      out.push_back({.line = line, .output = {}});
    } else if (!out.empty()) {
      out.back().output.push_back(line);
    }
  }
  return out;
}

// Does the line of a page say what was printed? "..." in it stands for any words.
bool says(const std::string& page, const std::string& printed) {
  const std::size_t gap = page.find("...");
  if (gap == std::string::npos) return page == printed;
  const std::string end = page.substr(gap + 3);
  return printed.size() >= gap + end.size() && printed.starts_with(page.substr(0, gap)) &&
         printed.ends_with(end);
}

// The same of several lines. A line "..." stands for any lines.
bool tells(const Lines& page, std::size_t i, const Lines& printed, std::size_t j) {
  if (i == page.size()) return j == printed.size();
  if (page[i] != "...") {
    return j < printed.size() && says(page[i], printed[j]) && tells(page, i + 1, printed, j + 1);
  }
  for (; j <= printed.size(); ++j) {
    if (tells(page, i + 1, printed, j)) return true;
  }
  return false;
}

// What each line of a conversation prints: between two of them a mark is printed.
std::vector<Lines> talk(const std::string& arguments, const std::vector<Typed>& conversation) {
  std::string input;
  for (const Typed& one : conversation) {
    input += text("print {}\n{}\n", kMark, one.line.substr(2));
  }
  const ProcessResult result = orrery(arguments, input);
  EXPECT_EQ(result.status, 0) << arguments << "\n" << input << result.err;
  std::vector<Lines> out;
  for (const std::string& line : lines_in(result.out)) {
    if (line == kMark) {
      out.emplace_back();
    } else if (!out.empty()) {
      out.back().push_back(line);
    }
  }
  out.resize(conversation.size());
  return out;
}

// The block as it should be: the lines that are typed, and below each what it prints.
Lines played(const Lines& block, const std::string& where) {
  const std::vector<Typed> typed = typed_in(block);
  Lines out;
  const auto add = [&](const Typed& one, const Lines& printed) {
    const Lines& expected_lines = tells(one.output, 0, printed, 0) ? one.output : printed;
    out.push_back(one.line);
    out.insert(out.end(), expected_lines.begin(), expected_lines.end());
  };
  for (std::size_t i = 0; i < typed.size();) {
    const std::string command = typed[i].line.substr(2);
    if (!command.starts_with(kOrrery)) {
      ADD_FAILURE() << where << ": begins with no \"$ " << kOrrery << "...\": " << command;
      return block;
    }
    const auto is_shell = [](const Typed& one) { return one.line.starts_with("$ "); };
    const auto begin = typed.begin() + static_cast<std::ptrdiff_t>(i) + 1;
    const std::vector<Typed> conversation(begin, std::find_if(begin, typed.end(), is_shell));
    const std::string arguments = command.substr(kOrrery.size());
    if (conversation.empty()) {
      const ProcessResult result = orrery(arguments);
      Lines printed = lines_in(result.out + result.err);
      // The pages show an optimized build.
      std::erase_if(printed, [](const std::string& line) {
        return line.starts_with("orrery: this build is not optimized yet");
      });
      add(typed[i], printed);
    } else {
      add(typed[i], {});
      const std::vector<Lines> printed = talk(arguments, conversation);
      for (std::size_t k = 0; k < conversation.size(); ++k) add(conversation[k], printed[k]);
    }
    i += 1 + conversation.size();
  }
  return out;
}

// A command of the program's: its --help-all knows every flag.
void look_at(const std::string& line, const std::string& where) {
  static const std::regex command_line(
      R"(^(\./labs/start|\./tests/run|build/bin/orrery-gui|build/bin/orrery ([a-z-]+))( .*)?$)");
  static const std::regex flag(R"(\s(--[a-z-]+))");
  std::smatch match;
  ASSERT_TRUE(std::regex_match(line, match, command_line))
      << where << ": labs/start builds no such program: " << line;
  if (!match[2].matched) return;
  const ProcessResult help = orrery(match[2].str() + " --help-all");
  EXPECT_EQ(help.status, 0) << where << ": " << line;
  const std::string rest = match[3];
  for (std::sregex_iterator it(rest.begin(), rest.end(), flag), end; it != end; ++it) {
    EXPECT_NE(help.out.find((*it)[1].str()), std::string::npos) << where << ": " << line;
  }
}

class Page : public testing::TestWithParam<std::string> {};

TEST_P(Page, ConsoleExamplesInTheDocsMatchTheRealOutput) {
  const std::string file = std::string(ORRERY_SOURCE_DIR) + "/" + GetParam();
  const auto bytes = platform::read_file(file);
  ASSERT_TRUE(bytes);
  const Lines page = lines_in(*bytes);
  Lines expected;
  for (std::size_t i = 0; i < page.size(); ++i) {
    expected.push_back(page[i]);
    if (!page[i].starts_with("```") || page[i] == "```") continue;
    const std::string kind = page[i].substr(3);
    const std::string where = text("{}:{}", GetParam(), i + 1);
    Lines block;
    for (++i; i < page.size() && page[i] != "```"; ++i) block.push_back(page[i]);
    if (kind == "console") block = played(block, where);
    for (const std::string& line : block) {
      if (kind == "sh") look_at(line.substr(0, line.find("  ")), where);
    }
    expected.insert(expected.end(), block.begin(), block.end());
    expected.emplace_back("```");
  }
  if (expected == page) return;
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    EXPECT_TRUE(platform::write_file(file, as_text(expected)));
    return;
  }
  const auto [here, there] = std::ranges::mismatch(page, expected);
  ADD_FAILURE() << GetParam() << ":" << here - page.begin() + 1
                << ": printed: " << (there == expected.end() ? "nothing more" : *there)
                << "\nORRERY_REWRITE=1 build/bin/cli_test --gtest_filter='*Page*' renews the pages";
}

INSTANTIATE_TEST_SUITE_P(Tour, Page, testing::ValuesIn(pages()), [](const auto& one) {
  std::string name = one.param.substr(0, one.param.find('.'));
  std::ranges::replace_if(name, [](char c) { return c == '/' || c == '-'; }, '_');
  return name;
});

}  // namespace
}  // namespace orrery
