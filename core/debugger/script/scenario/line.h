// UserLine is one command of a scenario, as the user meant it: `crash leader for 2s`, and not the member and the steps
// that this came to. Commands that only look around or move the cursor are no lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"

namespace orrery::scenario {

struct UserLine {
  enum class Kind : std::uint8_t { Cluster, Request, Fault, WaitingFault, Wait, Check };

  std::string text;
  Kind kind = Kind::Request;
  std::uint64_t id = 0;  // stays through edits; 0 = not given yet
  // -- what happened when it last ran
  std::size_t begin = 0;  // timeline positions
  std::size_t end = 0;
  std::string error = {};
  std::string remark = {};  // whom `leader` meant, or why a fault did nothing
  std::string armed = {};   // of a `when`: its text in FiredFault::armed_by
  bool is_spelled =
      false;  // Orrery wrote this wait for steps that the user took, and later steps extend it
  bool is_recorded = false;  // the timeline has the same text, so a saved run need not repeat it
};

using UserLines = std::vector<UserLine>;

// Nothing for a command that is no line, or whose meaning depends on the schedule or on breakpoints, as `step` does.
std::optional<UserLine::Kind> kind_of(const script::CommandBody& body);
// `continue` depends on breakpoints, but one that no breakpoint stops is a wait. Nothing for any other command.
std::optional<UserLine> wait_of_continue(const script::CommandBody& body);
// Errors: the text does not parse, or is no line.
Result<UserLine> parse_line(const std::string& text);
// A script's lines, without the commands that only look around. Errors: it has one that a scenario cannot hold, such
// as `say`, `jump`, `load` or a second `cluster`.
Result<UserLines> lines_of_script(const script::Script& script);
// Fills in what the command, which has just run from the position `line.begin`, has done.
void note_outcome(UserLine& line, const script::CommandBody& body, const script::Interpreter& run,
                  const script::Outcome& outcome);
// An error's message without its place in the line.
std::string message_of(const Error& error);

}  // namespace orrery::scenario
