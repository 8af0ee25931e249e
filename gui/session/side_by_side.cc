#include "gui/session/side_by_side.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "gui/session/controller.h"

namespace orrery::gui {
namespace {

sim::Timeline switched_to(sim::Timeline timeline, sim::BranchId branch) {
  const std::string name = timeline.branches()[branch].name;
  check(timeline.switch_to(name).has_value(), "the branch exists");
  return timeline;
}

sim::Timeline at_tip(const sim::Timeline& timeline) {
  return switched_to(timeline, timeline.branch());
}

}  // namespace

SideBySide::SideBySide(const Controller& host, sim::Timeline timeline)
    : host_(host),
      timeline_(std::move(timeline)),
      steps_(host.steps()),
      shown_{.facts = this, .steps = &steps_, .before = timeline_.world(), .view = "events"} {
  steps_.update(timeline_);
}

SideBySide::SideBySide(const Controller& host, sim::BranchId branch)
    : SideBySide(host, switched_to(host.timeline(), branch)) {
  branch_ = branch;
  shown_.own_title = host.branch().name;
  shown_.title = branch_of(timeline_).name;
  shown_.switch_command = "switch " + shown_.title;
}

SideBySide::SideBySide(const Controller& host, const explain::Counterfactual& other,
                       const ProgressCallback& progress_callback)
    : SideBySide(host, explain::with_branch(host.timeline(), other, progress_callback)) {
  shown_.own_title = "This run";
  shown_.title = other.title;
  shown_.sentence = other.sentence;
  shown_.switch_command = other.command;
}

void SideBySide::trace(const ProgressCallback& progress_callback) {
  constexpr std::size_t kSlice = 500;  // steps
  requests_ = host_.requests();
  while (progress_callback.lasts(0, 0) && !requests_->follow(timeline_, kSlice)) {
  }
}

const scene::OtherRun& SideBySide::follow() {
  if (branch_) compare_branches();
  const std::size_t base = std::min<std::size_t>(host_.base().steps(), host_.position());
  const std::pair now(host_.position(), base);
  if (std::exchange(followed_, now) == now) return shown_;
  const auto matching = [&](std::size_t position) {
    return explain::matching_position(host_.timeline(), position, timeline_);
  };
  const std::size_t position = matching(host_.position());
  shown_.before = timeline_.world_at(std::min(position, matching(base)));
  check(timeline_.jump(position).has_value(), "a matching position is on the branch");
  return shown_;
}

void SideBySide::compare_branches() {
  shown_.other_branches.clear();
  for (const BranchRow& row : host_.branches()) {
    if (row.is_current || row.no == branch_) continue;
    shown_.other_branches.push_back({"Compare with " + row.name, "why compare " + row.name});
  }
  const std::size_t length = host_.branch().length();
  if (std::exchange(compared_length_, length) == length) return;
  shown_.sentence = explain::compare_outcomes(at_tip(host_.timeline()), at_tip(timeline_));
}

const narration::BranchSummary& SideBySide::branch_summary() const {
  if (!branch_summary_) {
    branch_summary_ = host_.branch_summary();
    branch_summary_->follow(timeline_, SIZE_MAX);
  }
  return *branch_summary_;
}

const std::vector<scene::CheckStatus>& SideBySide::checks() const {
  checks_ = scene::check_lights(timeline_.world(), hashes_);
  return checks_;
}

scene::RequestFacts& SideBySide::requests() const {
  // While the host is still tracing in slices, so is this side.
  const scene::RequestFacts& own = host_.requests();
  if (!requests_ || !requests_->is_ready()) requests_ = own;
  requests_->follow(timeline_, own.is_ready() ? SIZE_MAX : 0);
  return *requests_;
}

}  // namespace orrery::gui
