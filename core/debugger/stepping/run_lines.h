// RunLines has the lines of every step of a run, and of the steps that would follow it. It replays them when they are
// asked for. The functions of this folder compute moves in it, and change nothing of the user's.
#pragma once

#include <compare>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "debugger/flow/trail.h"
#include "debugger/stepping/step_lines.h"

namespace orrery::debugger {

// One execution of a line.
struct LinePoint {
  std::size_t step = 0;
  StopIndex stop = 0;

  friend auto operator<=>(const LinePoint&, const LinePoint&) = default;
};

// invariant: a move that goes nowhere says why.
struct LineMove {
  std::optional<LinePoint> to;
  std::string sentence = {};
};

class RunLines {
 public:
  using Step = std::shared_ptr<const StepLines>;  // never compared

  RunLines(const sim::Timeline& timeline, CodeAccess access)
      : flow_(timeline), access_(std::move(access)) {}

  flow::RunFlow& flow() { return flow_; }
  const CodeAccess& access() const { return access_; }
  // requires: step >= 1, and flow().reaches(step)
  Step at(std::size_t step);
  // Whether Source leaves the line out, because it only traces, or tests a switch that is off.
  bool is_folded(LinePoint point);
  // Read up to the step, and valid until the next call. The last one is kept, because a view asks whenever it paints.
  const flow::Trail& trail_of(const flow::Followed& subject, std::size_t step);

 private:
  flow::RunFlow flow_;
  CodeAccess access_;
  std::map<std::size_t, Step> steps_;
  std::optional<flow::Trail> trail_;

  struct ShownLines {
    server::Behavior behavior;
    std::set<unsigned> lines;
  };
  std::map<std::string, ShownLines> shown_;  // by path
};

}  // namespace orrery::debugger
