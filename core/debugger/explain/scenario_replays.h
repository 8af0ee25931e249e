// ScenarioReplays plays a run's scenario again without the lines of some faults, as `scenario delete` would. That is
// the best control that a run can have: a later line still waits for the one before it, and `leader` still means
// the leader of that time. A run without a scenario gets a ChangedReplay, which only leaves out the fault's actions.
//
// script/scenario implements this, because it keeps the lines.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "explain/result/client_result.h"
#include "sim/timeline.h"

namespace orrery::explain {

struct LineOfFault {
  std::string label = {};  // "8"
  std::string text = {};   // "crash n2 for 2s"

  friend bool operator==(const LineOfFault&, const LineOfFault&) = default;
};

class ScenarioReplays {
 public:
  ScenarioReplays() = default;
  ScenarioReplays(const ScenarioReplays&) = delete;
  ScenarioReplays& operator=(const ScenarioReplays&) = delete;
  ScenarioReplays(ScenarioReplays&&) = delete;
  ScenarioReplays& operator=(ScenarioReplays&&) = delete;
  virtual ~ScenarioReplays() = default;

  // The line that injected the fault of this step, if any line did.
  virtual std::optional<LineOfFault> line_of_fault(std::size_t step) const = 0;

  // Begins a replay without the lines of the faults at these steps, and without their restarts and heals. The first
  // replay must leave out nothing. It fails unless the lines give exactly the recorded run, and then no other
  // may begin.
  virtual void begin(const std::vector<std::size_t>& omitted) = 0;
  // Plays one line, and returns how many steps that took. A line that the callback cancels is played again next time.
  virtual std::size_t advance(const ProgressCallback& progress_callback) = 0;
  virtual bool is_done() const = 0;

  // -- once it is done
  virtual bool has_failed() const = 0;
  virtual const sim::Timeline& timeline() const = 0;
  // The result of the call, watch or program that the same line has started in the replay. Its kind is None if the line
  // could not run. Returns nothing if no line started `recorded`.
  virtual std::optional<result::ClientResult> result_of(
      const result::StartedWork& recorded) const = 0;
};

}  // namespace orrery::explain
