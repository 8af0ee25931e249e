// Parses a *.crank script into blocks, and compares a block's output with the expected output.
//
// A block is command lines, optionally followed by "----" and the expected output up to a blank line. Output that
// contains blank lines goes between two pairs of "----" lines. Comments and blank lines separate blocks. Each command
// keeps its source location for error messages.
//   invariant: read_script(to_text(s)) is s, except for source locations.
//   from: the golden file format of etcd's datadriven tests
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "script/console/syntax/command.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// Commands whose output is compared as one text.
struct ScriptBlock {
  std::vector<std::string> comments;  // the lines above it, with their #
  std::vector<Command> commands;
  std::vector<std::string> source;  // the commands' lines as written
  bool has_expectation = false;     // a "----" line follows the commands
  std::vector<std::string> expected;
  std::uint32_t expected_line = 0;  // line number of the first expected line

  friend bool operator==(const ScriptBlock& a, const ScriptBlock& b) {
    return a.comments == b.comments && a.commands == b.commands && a.source == b.source &&
           a.has_expectation == b.has_expectation && a.expected == b.expected;
  }
};

struct Script {
  std::string file;
  std::vector<ScriptBlock> blocks;
  std::vector<std::string> end_comments;  // the comments after the last block

  friend bool operator==(const Script&, const Script&) = default;
};

// A parsed script takes about a hundred times its size in memory.
// units: bytes
inline constexpr std::size_t kLongestScript = 10'000'000;

// Parses a file's bytes in any supported encoding (text/encoding.h). Errors: the first one, with its location.
Result<Script> read_script(std::string_view file, std::string_view bytes);
// Formats the script as the contents of a *.crank file.
std::string to_text(const Script& script);

// Succeeds if the output matches or the block expects nothing. Errors: Expectation, with the location and both
// versions of the first differing line.
Result<void> compare_output(std::string_view file, const ScriptBlock& block,
                            std::string_view output);

// The error for a block whose expected line `index` does not match `found`. A null `found` is the end of the output.
std::unexpected<Error> output_mismatch(std::string_view file, const ScriptBlock& block,
                                       std::size_t index, const std::string* found);

}  // namespace orrery::script
