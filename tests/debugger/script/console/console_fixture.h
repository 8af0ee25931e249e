// Provides an interpreter to which the command tests feed lines.
//   used by: the tests of this folder    uses: console
#pragma once

#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {

inline bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

// A session that takes lines.
class TestConsole {
 public:
  // What the lines printed; a failure of the test when one of them stops with an error.
  std::string run(std::string_view lines) {
    std::string out;
    for (const SourceLine& line : lines_of("t.crank", lines)) {
      if (line.text.empty()) continue;
      const Outcome outcome = execute(line.text);
      EXPECT_FALSE(outcome.error) << line.text << ": " << outcome.error->detail;
      out += output_of(outcome);
    }
    return out;
  }

  // The error of one line; empty = there was none.
  std::string error(std::string_view line) {
    const Outcome outcome = execute(line);
    return outcome.error ? outcome.error->detail : "";
  }

  // What it says to people alone; a failure of the test when it stops with an error.
  std::string notes(std::string_view line) {
    const Outcome outcome = execute(line);
    EXPECT_FALSE(outcome.error) << line << ": " << outcome.error->detail;
    std::string out;
    for (const Piece& piece : outcome.pieces) {
      if (piece.kind == Piece::Kind::Note) out += piece.text;
    }
    return out;
  }

  Outcome execute(std::string_view line) {
    const auto command = parse_command_text("t.crank", line);
    EXPECT_TRUE(command) << command.error().detail;
    return command ? interpreter.execute(*command) : Outcome{};
  }

  Interpreter interpreter;
};

inline TestConsole elected() {
  TestConsole console;
  console.run("cluster 3 --seed 1\nuntil leader != none within 5s\nsettle");
  return console;
}

}  // namespace orrery::script
