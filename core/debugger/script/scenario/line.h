// UserLine is one line of a scenario, as the user meant it: `crash leader for 2s`, and not the member and the steps
// that this came to. Commands that move the cursor are no lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/console/interpreter.h"

namespace orrery::scenario {

struct UserLine {
  enum class Kind : std::uint8_t {
    Cluster,
    Request,
    Fault,
    WaitingFault,
    Wait,
    Check,
    // -- asides
    Invariant,  // `always`, or the `forget` that ends it
    Mark,
    Look,  // `print`, and in a script also `show` and its like
    Comment,
  };

  std::string text;
  Kind kind = Kind::Request;
  std::uint64_t id = 0;  // stays through edits; 0 = not given yet
  // -- what happened when it last ran
  std::size_t begin = 0;  // timeline positions
  std::size_t end = 0;
  std::string error = {};
  std::string remark = {};  // whom `leader` meant, why a fault did nothing, or what `print` printed
  std::string armed = {};   // of a `when`: its text in FiredFault::armed_by
  std::size_t twins = 0;    // of a `when`: how many with the same text were waiting before it
  bool is_spelled =
      false;  // Orrery wrote this wait for steps that the user took, and later steps extend it
  bool is_recorded = false;  // the timeline has the same text, so a saved run need not repeat it

  // An aside takes no steps and has no number, so that adding one does not change what `scenario edit 3` means.
  bool is_aside() const { return kind >= Kind::Invariant; }
};

using UserLines = std::vector<UserLine>;

// Nothing for a command that is no line, or whose meaning depends on the schedule or on breakpoints, as `step` does.
std::optional<UserLine::Kind> kind_of(const script::CommandBody& body);
// `continue` depends on breakpoints, but one that no breakpoint stops is a wait. Nothing for any other command.
std::optional<UserLine> wait_of_continue(const script::CommandBody& body);
// Errors: the text does not parse, or is no line.
Result<UserLine> parse_line(const std::string& text);
// The command of a line. Errors: Syntax, also for a comment.
Result<script::Command> command_of(const UserLine& line);
// The name that an `always` or a `forget` is about. Empty for other lines.
std::string name_in(const UserLine& line);
// Whether the line has a password that cannot be replaced by its hash, as in `repeat 3 user add u%:secret`.
bool shows_password(const UserLine& line, const sim::WorldConfig& config);
// An error's message without its place in the line.
std::string message_of(const Error& error);

}  // namespace orrery::scenario
