// LineSession is where the user is in the code of a run, and what they follow. The console's `line`, `follow` and `bt`
// and the Source layout all use it, so they agree.
//
// A move takes two parts: go() sets the line, and the caller runs the command that it returns, which brings the run to
// that line's step. The line is forgotten when any command ends at another step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "debugger/flow/trail.h"
#include "debugger/lines/line_debugger.h"
#include "debugger/stepping/run_lines.h"
#include "script/console/debugger/breakpoints.h"
#include "trace/request.h"

namespace orrery::script {

class Interpreter;

class LineSession {
 public:
  explicit LineSession(const Interpreter& run);
  // A copy of an interpreter, and one with another run, needs a session of its own.
  bool belongs_to(const Interpreter& run) const;
  void after_command();

  // Valid until the run changes. requires: the members run etcd
  debugger::RunLines& lines();
  // Empty until a front end has shown a line at the run's position.
  std::optional<debugger::LinePoint> cursor() const;
  // The cursor, or else the line that a link to the run's step shows.
  debugger::LinePoint point();
  // Whether the user has stepped to the cursor, whose step the headline must then be about.
  bool has_stepped() const { return has_stepped_ && cursor(); }
  // Whether go() has returned a command that has not run yet.
  bool awaits_command() const { return awaits_command_; }
  // Counts the calls of go().
  std::uint64_t moves() const { return moves_; }
  // About the last move.
  std::string sentence() const { return cursor() ? sentence_ : ""; }

  // For a line that a front end shows without moving the run.
  void show(debugger::LinePoint point);
  std::string go(const debugger::LineMove& move);
  // Until the next move, stepping starts from where this goroutine stands.
  void switch_to(std::optional<flow::Goroutine> goroutine) { goroutine_ = goroutine; }
  const std::optional<flow::Goroutine>& goroutine() const { return goroutine_; }

  // `how` is "over", "into", "out" or "back". `taker` counts handed_on() from 1.
  debugger::LineMove step(std::string_view how, std::size_t taker = 0);
  // What Follow would move with.
  std::optional<flow::Followed> followed();
  void choose(const flow::Followed& followed);
  debugger::LineMove follow(bool is_backward);
  // Of the chosen subject, read up to the run's position. Null if none is chosen.
  flow::Trail* trail();

 private:
  const Interpreter& run_;  // not state: it owns this
  std::uint64_t timelines_;
  std::optional<debugger::RunLines> lines_;

  std::optional<debugger::LinePoint> cursor_;
  sim::BranchId branch_ = 0;
  std::size_t position_ = 0;
  bool has_stepped_ = false;
  bool awaits_command_ = false;
  std::optional<flow::Goroutine> goroutine_;
  std::uint64_t moves_ = 0;
  std::string sentence_;

  std::optional<flow::Trail> trail_;
  bool is_under_way_ = false;  // Follow has moved with it
};

debugger::CodeAccess access_of(const Interpreter& run);
debugger::DebuggedStep step_to_debug(const Interpreter& run, std::size_t step);
// At the line that the user has gone to, or else the step that led to the run's cursor.
debugger::DebuggedStep step_to_debug(const Interpreter& run);
// The breakpoint on a source line that stopped the run at its cursor, or null.
const Trigger* stopping_line(const Interpreter& run);

// Nothing if neither a client nor a log has the request.
std::optional<flow::Followed> followed_of(flow::RunFlow& run, const trace::TracedRequest& request);

}  // namespace orrery::script
