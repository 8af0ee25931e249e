// Tests that each format of `orrery export` follows the grammar that its tool documents.
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using nlohmann::json;
using testing::HasSubstr;

// One run for all; what is typed in it wants to be something else in every format.
std::string exported(const std::string& format) {
  static const std::string run = [] {
    std::string file = scratch("exported.orrery");
    const ProcessResult result =
        orrery("console", text("cluster 3\nuntil leader != none within 5s\n"
                               "put '=1+1' '<b>;#end\"'\nput hello 'a,b'\nsettle\n"
                               "run 300ms\nsave {}\n",
                               file));
    EXPECT_EQ(result.status, 0) << result.err;
    return file;
  }();
  const ProcessResult result = orrery(text("export {} {}", run, format));
  EXPECT_EQ(result.status, 0) << result.err;
  return result.out;
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> out;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) out.push_back(line);
  return out;
}

// RFC 4180.
std::vector<std::vector<std::string>> cells_of(const std::string& table) {
  std::vector<std::vector<std::string>> out(1, {""});
  bool quoted = false;
  for (std::size_t i = 0; i < table.size(); ++i) {
    const char c = table[i];
    if (quoted && c == '"' && i + 1 < table.size() && table[i + 1] == '"') {
      out.back().back() += table[++i];
    } else if (c == '"') {
      quoted = !quoted;
    } else if (!quoted && c == ',') {
      out.back().emplace_back();
    } else if (!quoted && c == '\r') {
      ++i;
      out.push_back({""});
    } else {
      out.back().back() += c;
    }
  }
  out.pop_back();
  return out;
}

// ShiViz: an event's text, then its host and a vector clock; a host's own count rises by one.
TEST(Export, ShivizOutputHasAVectorClockInEveryEvent) {
  const auto lines = lines_of(exported("shiviz"));
  ASSERT_GT(lines.size(), 20U);
  ASSERT_EQ(lines.size() % 2, 0U);
  std::map<std::string, std::uint64_t> counts;
  std::size_t received = 0;
  for (std::size_t i = 1; i < lines.size(); i += 2) {
    std::smatch parts;
    ASSERT_TRUE(std::regex_match(lines[i], parts, std::regex(R"((\S*) (\{.*\}))"))) << lines[i];
    const json clock = json::parse(parts[2].str());
    EXPECT_EQ(clock.at(parts[1].str()), ++counts[parts[1].str()]);
    for (const auto& [host, count] : clock.items()) {
      EXPECT_LE(count, counts[host]) << "a clock knows of what hasn't happened: " << lines[i];
    }
    if (clock.size() > 1) ++received;
  }
  EXPECT_GT(received, 10U);
}

// The Trace Event Format: what each phase needs, and each span's end behind its beginning.
TEST(Export, PerfettoOutputHasCompletePhases) {
  const json trace = json::parse(exported("perfetto"));
  std::map<std::uint64_t, double> open;
  std::size_t spans = 0;
  for (const json& event : trace.at("traceEvents")) {
    const std::string phase = event.at("ph");
    EXPECT_TRUE(event.at("pid").is_number() && event.at("name").is_string());
    if (phase == "M") {
      EXPECT_TRUE(event.at("args").at("name").is_string());
    } else if (phase == "i") {
      EXPECT_TRUE(event.at("ts").is_number() && event.at("s") == "t");
    } else if (phase == "b") {
      open[event.at("id")] = event.at("ts");
    } else {
      ASSERT_EQ(phase, "e");
      ASSERT_TRUE(open.contains(event.at("id")));
      EXPECT_GE(event.at("ts").get<double>(), open[event.at("id")]);
      ++spans;
    }
  }
  EXPECT_GT(spans, 10U);
  EXPECT_EQ(spans, open.size());
}

TEST(Export, MermaidOutputHasParticipantsMessagesAndNotes) {
  const auto lines = lines_of(exported("mermaid"));
  ASSERT_EQ(lines.front(), "sequenceDiagram");
  // Text ends at a line's end; # and ; stand only in the numbers of characters.
  const std::string text = R"((?:[^#;]|#\d+;)+)";
  const std::regex participant(R"(  participant ([nc]\d+))");
  const std::regex message(R"(  ([nc]\d+)->>([nc]\d+): )" + text);
  const std::regex note(R"(  Note over ([nc]\d+): )" + text);
  std::set<std::string> known;
  std::size_t messages = 0;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    std::smatch parts;
    if (std::regex_match(lines[i], parts, participant)) {
      known.insert(parts[1]);
    } else if (std::regex_match(lines[i], parts, message)) {
      EXPECT_TRUE(known.contains(parts[1]) && known.contains(parts[2])) << lines[i];
      ++messages;
    } else {
      EXPECT_TRUE(std::regex_match(lines[i], parts, note)) << lines[i];
    }
  }
  EXPECT_GT(messages, 10U);
}

TEST(Export, JsonLinesHaveOneObjectPerStep) {
  const auto lines = lines_of(exported("jsonl"));
  std::size_t step = 0;
  for (const std::string& line : lines) {
    const json one = json::parse(line);
    EXPECT_EQ(one.at("step"), ++step);
    EXPECT_TRUE(one.at("action").is_string() && one.at("time").is_number());
  }
  EXPECT_GT(step, 50U);
}

TEST(Export, CsvRowsHaveEqualCellCountsAndSpreadsheetFormulasAreEscaped) {
  for (const char* format : {"steps", "members", "keys", "changes", "calls"}) {
    const auto rows = cells_of(exported(format));
    ASSERT_GT(rows.size(), 1U) << format;
    for (const auto& row : rows) {
      EXPECT_EQ(row.size(), rows.front().size()) << format;
      for (const std::string& cell : row) {
        EXPECT_NE(cell.find_first_of("=+-@"), 0U) << cell;
      }
    }
  }
  const auto keys = cells_of(exported("keys"));
  EXPECT_EQ(keys[1].front(), "'=1+1");
  EXPECT_EQ(keys[1].back(), "<b>;#end\"");
  EXPECT_EQ(keys[2].back(), "a,b");
}

TEST(Export, TheSvgIsWellFormed) {
  const std::string svg = exported("svg");
  EXPECT_EQ(svg.find("<svg "), 0U);
  EXPECT_THAT(svg, HasSubstr("marker-end=\"url(#tip)\""));
  // Every element is closed, and no text opens one.
  std::vector<std::string> open;
  const std::regex tag(R"(<(/?)([a-zA-Z]+)[^<>]*?(/?)>)");
  for (auto at = std::sregex_iterator(svg.begin(), svg.end(), tag); at != std::sregex_iterator();
       ++at) {
    if ((*at)[3].length() > 0) continue;
    if ((*at)[1].length() == 0) {
      open.push_back((*at)[2]);
    } else {
      ASSERT_FALSE(open.empty());
      EXPECT_EQ(open.back(), (*at)[2].str());
      open.pop_back();
    }
  }
  EXPECT_TRUE(open.empty());
}

TEST(Export, AnUnknownFormatListsTheValidOnes) {
  const ProcessResult result = orrery("export labs/01-first-watch pdf");
  EXPECT_EQ(result.status, 2);
  EXPECT_THAT(result.err, HasSubstr("unknown format \"pdf\"; the formats are:\nshiviz: "));
}

}  // namespace
}  // namespace orrery
