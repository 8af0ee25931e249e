#include "gui/session/run_index.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/session/controller.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kFollowedAtOnce = 1'000;  // steps
constexpr std::size_t kTracedAtOnce = 5'000;    // steps
// The web app runs all deferred slices before it answers, and without showing progress.
constexpr std::size_t kMaxDeferredSteps = 30'000;

}  // namespace

void RunIndex::reset() {
  steps_ = {};
  branch_summary_ = {};
  is_far_behind_ = false;
  violations_ = {};
  sampler_ = {};
  requests_ = {};
}

void RunIndex::follow() {
  steps_.update(host_.timeline());
  follow_summary(kFollowedAtOnce);
}

void RunIndex::resume() {
  if (std::exchange(is_slice_skipped_, false)) defer_summary();
}

bool RunIndex::follow_summary(std::size_t max_steps) {
  if (branch_summary_.follow(host_.timeline(), max_steps)) {
    is_far_behind_ = false;
    return true;
  }
  // A class replays a lesson's requests, so those must not depend on how long the student has waited.
  if (!host_.document().lesson &&
      host_.branch().length() > branch_summary_.ranks().size() + kMaxDeferredSteps)
    is_far_behind_ = true;
  if (!is_far_behind_) defer_summary();
  return false;
}

void RunIndex::continue_summary(std::size_t max_steps) {
  if (!follow_summary(max_steps)) return;
  host_.narrator().narrate_again();
  host_.notify(Controller::Change::History);
}

void RunIndex::defer_summary() {
  if (std::exchange(is_slice_due_, true)) return;
  host_.defer([this] {
    is_slice_due_ = false;
    is_slice_skipped_ = host_.is_busy();
    if (!is_slice_skipped_) continue_summary(kFollowedAtOnce);
  });
}

std::size_t RunIndex::unsummarized_steps() const {
  const std::size_t length = host_.branch().length();
  return is_far_behind_ ? length - std::min(length, branch_summary_.ranks().size()) : 0;
}

void RunIndex::summarize_steps(std::size_t max_steps) {
  if (is_far_behind_) continue_summary(max_steps);
}

const scene::Series& RunIndex::series() {
  return sampler_.update(host_.timeline());
}

scene::RequestFacts& RunIndex::requests() {
  const std::size_t slice = is_tracing_due_ ? 0 : kTracedAtOnce;
  if (!requests_.follow(host_.timeline(), traces_in_slices_ ? slice : SIZE_MAX)) defer_tracing();
  return requests_;
}

// The repaint asks for the next slice, so tracing stops when its panels are closed.
void RunIndex::defer_tracing() {
  if (std::exchange(is_tracing_due_, true)) return;
  host_.defer([this] {
    is_tracing_due_ = false;
    host_.notify(Controller::Change::Selection);
  });
}

void RunIndex::forget_checks() {
  checks_.reset();
  is_catching_up_ = false;
}

std::size_t RunIndex::unchecked_steps() const {
  const std::size_t left = host_.interpreter().steps_to_look_at();
  // A lab's goal can check the rest meanwhile, and one more slice must then refresh checks_.
  if (is_catching_up_) return std::max<std::size_t>(left, 1);
  return left > scene::kStepsCheckedAtOnce ? left : 0;
}

bool RunIndex::check_steps(std::size_t max_steps) {
  const script::Interpreter& run = host_.interpreter();
  const std::size_t before = run.steps_to_look_at();
  const std::size_t left = before - std::min(before, max_steps);
  run.monitor().log().findings(run.timeline(), host_.position() - left);
  is_catching_up_ = left > 0;
  if (left == 0) checks_.reset();
  return left == 0;
}

const std::vector<scene::CheckStatus>& RunIndex::checks() {
  if (checks_) return *checks_;
  checks_ = scene::lights_of(host_.session().interpreter(), hashes_);
  is_catching_up_ = unchecked_steps() > 0;
  return *checks_;
}

std::size_t RunIndex::unchecked_later_steps() const {
  const std::size_t left = violations_.steps_left(host_.timeline());
  return violations_.is_under_way() || left > scene::kStepsCheckedAtOnce ? left : 0;
}

bool RunIndex::check_later_steps(std::size_t max_steps) {
  violations_.check(host_.interpreter(), max_steps);
  return !violations_.is_under_way();
}

std::vector<script::Finding> RunIndex::first_violations() {
  if (unchecked_steps() == 0 && unchecked_later_steps() == 0) check_later_steps(SIZE_MAX);
  return violations_.first_findings(host_.timeline());
}

std::string RunIndex::hash_badge(std::uint32_t member) {
  const auto hash = hashes_.hash(host_.world(), member);
  return hash ? text("{:04x}", *hash & 0xffffU) : std::string();
}

}  // namespace orrery::gui
