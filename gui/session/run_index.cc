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

void RunIndex::reset(bool is_edited) {
  const narration::KeptSteps& kept = host_.interpreter().kept_steps();
  if (is_edited && kept.count > 0) {
    branch_summary_.move_to(host_.timeline(), kept);
  } else {
    branch_summary_ = {};
  }
  steps_ = {};
  is_far_behind_ = false;
  is_checking_later_ = false;
  sampler_ = {};
  requests_ = {};
}

script::ViolationLog& RunIndex::violations() const {
  return host_.interpreter().monitor().log();
}

// The events and the server logs are read only once a panel or a command has asked for them.
std::vector<narration::RunReader*> RunIndex::readers_beside(const narration::RunReader& first) {
  const script::Interpreter& run = host_.interpreter();
  std::vector<narration::RunReader*> out{&branch_summary_, &violations()};
  if (run.events()->steps() > 0) out.push_back(run.events().get());
  if (run.monitor().server_log().steps() > 0) out.push_back(&run.monitor().server_log());
  std::erase(out, &first);
  return out;
}

void RunIndex::follow() {
  steps_.update(host_.timeline());
  follow_summary(kFollowedAtOnce);
}

void RunIndex::resume() {
  if (std::exchange(is_slice_skipped_, false)) defer_summary();
}

bool RunIndex::follow_summary(std::size_t max_steps) {
  if (branch_summary_.follow(host_.timeline(), max_steps, readers_beside(branch_summary_))) {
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
  // These steps are checked too, and check_steps() must announce what that finds.
  is_catching_up_ = unchecked_steps() > 0;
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
  if (!is_far_behind_) return 0;
  // Another reader's slice can complete the summary, and one more must then announce it.
  return std::max<std::size_t>(length - std::min(length, branch_summary_.steps()), 1);
}

void RunIndex::summarize_steps(std::size_t max_steps) {
  if (is_far_behind_) continue_summary(max_steps);
}

const scene::Series& RunIndex::series() {
  return sampler_.update(host_.timeline());
}

scene::RequestFacts& RunIndex::requests() {
  const std::shared_ptr<trace::EventIndex>& events = host_.interpreter().events();
  if (&requests_.index() != events.get()) requests_ = scene::RequestFacts(events);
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
  is_catching_up_ =
      !violations().approach_cursor(host_.timeline(), max_steps, readers_beside(violations()));
  if (!is_catching_up_) checks_.reset();
  return !is_catching_up_;
}

const std::vector<scene::CheckStatus>& RunIndex::checks() {
  if (checks_) return *checks_;
  checks_ = scene::lights_of(host_.session().interpreter(), hashes_);
  is_catching_up_ = unchecked_steps() > 0;
  return *checks_;
}

std::size_t RunIndex::unchecked_later_steps() const {
  const std::size_t checked = std::max(host_.position(), violations().steps_on(host_.timeline()));
  const std::size_t left = host_.branch().length() - checked;
  // Another reader's slice can check the rest, and one more must then announce the findings.
  if (is_checking_later_) return std::max<std::size_t>(left, 1);
  return left > scene::kStepsCheckedAtOnce ? left : 0;
}

bool RunIndex::check_later_steps(std::size_t max_steps) {
  is_checking_later_ = !witness_steps(max_steps);
  return !is_checking_later_;
}

// A caller that sets no limit waits for the result, and must not wait for the other readers too.
bool RunIndex::witness_steps(std::size_t max_steps) {
  if (max_steps == SIZE_MAX) return violations().follow(host_.timeline());
  return violations().follow(host_.timeline(), max_steps, readers_beside(violations()));
}

std::vector<script::Finding> RunIndex::first_violations() {
  if (unchecked_steps() == 0 && unchecked_later_steps() == 0) check_later_steps(SIZE_MAX);
  return violations().first_findings(host_.timeline());
}

std::string RunIndex::hash_badge(std::uint32_t member) {
  const auto hash = hashes_.hash(host_.world(), member);
  return hash ? text("{:04x}", *hash & 0xffffU) : std::string();
}

}  // namespace orrery::gui
