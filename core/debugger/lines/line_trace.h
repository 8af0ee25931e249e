// LineTrace arranges the recording of a step as a tree of calls and a sequence of stops, and moves between them as a
// debugger does, in both directions. A stop is one execution of one line. Its effects, and those of the functions that
// it calls, count as done when the debugger is at it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "debugger/lines/step_trace.h"

namespace orrery::debugger {

using StopIndex = std::uint32_t;

struct LineStop {
  std::uint32_t call = 0;
  unsigned line = 0;
  // Its events in the recording, with those of the functions that it calls.
  std::uint32_t begin = 0;
  std::uint32_t end = 0;
  std::optional<bool> is_taken = {};  // of an `if`
  std::uint32_t round = 0;            // from 1, if it begins a round of a loop
};

struct TracedCall {
  const SourceFile* file = nullptr;   // null if its text is not to be shown
  std::vector<StopIndex> stops = {};  // the first is its heading
  std::vector<std::uint32_t> callees = {};
  std::optional<StopIndex> called_at = {};
  std::optional<std::uint32_t> result = {};  // a value of the recording
  bool is_bookkeeping = false;               // it, or one of its callers (trace/step_work.h)
};

// A stop that a listing shows. One that begins a round has the other rounds of its loop.
struct ShownStop {
  StopIndex stop = 0;
  std::vector<StopIndex> rounds = {};
};

class LineTrace {
 public:
  LineTrace() = default;
  // `exercise` is a student's file, if the run has one.
  LineTrace(StepTrace step, const SourceFile* exercise);

  const StepTrace& step() const { return step_; }
  const probes::Recording& recording() const { return step_.recording; }
  const std::vector<LineStop>& stops() const { return stops_; }
  const std::vector<TracedCall>& calls() const { return calls_; }
  const std::vector<std::uint32_t>& roots() const { return roots_; }

  // For a call of an exercise's solution, whose lines are then stepped over.
  void hide_text(std::uint32_t call) { calls_[call].file = nullptr; }

  SourcePlace place_of(StopIndex stop) const;
  // The innermost stop that this event of the recording belongs to.
  std::optional<StopIndex> stop_of_event(std::uint32_t event) const;
  // Whether `call` is `outer`, or was made inside it.
  bool is_within(std::uint32_t call, std::uint32_t outer) const;

  // Each returns nothing at an end of the step. `into` enters no bookkeeping, unless it starts there.
  std::optional<StopIndex> over(StopIndex stop) const;
  std::optional<StopIndex> into(StopIndex stop) const;
  std::optional<StopIndex> out(StopIndex stop) const;
  std::optional<StopIndex> back(StopIndex stop) const;

  // The stops whose lines a listing of the file marks while the debugger is at `cursor`. Of each function they come
  // from the nearest call, and of each loop from the nearest round.
  std::vector<ShownStop> shown_in(const SourceFile& file, StopIndex cursor) const;

 private:
  void add_stop(std::uint32_t event);
  void add_rounds(const SourceFile& file, std::span<const StopIndex> stops, StopIndex cursor,
                  std::vector<ShownStop>& out) const;

  StepTrace step_;
  std::vector<LineStop> stops_;
  std::vector<TracedCall> calls_;
  std::vector<std::uint32_t> roots_;
};

// "This step is too large to record whole: 12,000 calls are left out." Empty if none is.
std::string left_out_text(const probes::Recording& recording);

}  // namespace orrery::debugger
