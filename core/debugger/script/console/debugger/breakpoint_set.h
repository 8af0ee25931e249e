// BreakpointSet holds a run's breakpoints: it numbers them, counts their hits, and remembers which ones stopped the
// run. history_scan.h samples the worlds for it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "script/console/debugger/breakpoints.h"

namespace orrery::script {

class BreakpointSet {
 public:
  const std::vector<Breakpoint>& all() const { return all_; }

  // Returns the new breakpoint's number.
  std::uint64_t add(Trigger trigger, std::uint64_t stops_from, TriggerSample at_cursor);
  // Without a number, all are deleted.
  Result<void> remove(std::optional<std::uint64_t> number);
  void replace_all(std::vector<Breakpoint> breakpoints);

  // Must be called before `action` is performed.
  void before_step(const sim::World& world, const sim::Action& action, ProgramTracer& tracer);
  // Stores the sample at the cursor for all()[index], and returns the previous one.
  TriggerSample resample(std::size_t index, TriggerSample at_cursor);
  // Counts a hit of all()[index], and returns whether it stops the run.
  bool count_hit(std::size_t index);

  // Whether a breakpoint has stopped the current command.
  bool has_stopped() const { return has_stopped_; }
  // The numbers of the breakpoints that stopped the run at the cursor.
  const std::vector<std::uint64_t>& stopped_by() const { return stopped_by_; }
  void stop(std::vector<std::uint64_t> numbers);
  void on_new_command() { has_stopped_ = false; }
  void on_cursor_moved() { stopped_by_.clear(); }

 private:
  std::vector<Breakpoint> all_;
  std::uint64_t last_number_ = 0;  // numbers are never reused
  std::vector<std::uint64_t> stopped_by_;
  bool has_stopped_ = false;
};

}  // namespace orrery::script
