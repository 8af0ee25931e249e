#include "gui/session/branch_violations.h"

#include <algorithm>
#include <set>

#include "sim/branches.h"

namespace orrery::gui {

std::size_t BranchViolations::checked_until(const sim::Timeline& timeline) const {
  // A command that replaces the timeline may report progress before this object is replaced too.
  if (branch_ >= timeline.branches().size()) return 0;
  return std::min(checked_, sim::common_past(timeline, branch_, timeline.branch()));
}

std::size_t BranchViolations::steps_left(const sim::Timeline& timeline) const {
  return timeline.branches()[timeline.branch()].length() -
         std::max(timeline.position(), checked_until(timeline));
}

void BranchViolations::check(const script::Interpreter& run, std::size_t max_steps) {
  const sim::Timeline& timeline = run.timeline();
  if (checked_until(timeline) <= timeline.position()) {
    log_.reset();
    branch_ = timeline.branch();
    checked_ = timeline.position();
    findings_ = run.monitor().log().findings(timeline, checked_);
  }
  if (const std::size_t steps = std::min(max_steps, steps_left(timeline)); steps > 0) {
    if (!log_) log_ = run.monitor().log();
    checked_ = checked_until(timeline) + steps;
    branch_ = timeline.branch();
    findings_ = log_->findings(timeline, checked_);
  }
  if (steps_left(timeline) == 0) log_.reset();
}

std::vector<script::Finding> BranchViolations::first_findings(const sim::Timeline& timeline) const {
  const std::size_t end = checked_until(timeline);
  std::set<std::string> seen;
  std::vector<script::Finding> out;
  for (const script::Finding& one : findings_) {
    if (one.position <= end && seen.insert(one.what.invariant).second) out.push_back(one);
  }
  return out;
}

}  // namespace orrery::gui
