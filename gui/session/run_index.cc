#include "gui/session/run_index.h"

#include <utility>

#include "base/text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/session/controller.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kFollowedAtOnce = 1'000;  // steps
constexpr std::size_t kTracedAtOnce = 5'000;    // steps

}  // namespace

void RunIndex::reset() {
  steps_ = {};
  branch_summary_ = {};
  sampler_ = {};
  requests_ = {};
}

void RunIndex::follow() {
  follow_steps();
  follow_summary();
}

void RunIndex::follow_steps() {
  steps_.update(host_.timeline());
}

void RunIndex::resume() {
  if (std::exchange(is_slice_skipped_, false)) defer_summary();
}

void RunIndex::follow_summary() {
  if (!branch_summary_.follow(host_.timeline(), kFollowedAtOnce)) defer_summary();
}

void RunIndex::defer_summary() {
  if (std::exchange(is_slice_due_, true)) return;
  host_.defer([this] {
    is_slice_due_ = false;
    is_slice_skipped_ = host_.is_busy();
    if (is_slice_skipped_) return;
    follow_summary();
    if (!is_slice_due_) host_.follow_summary();
  });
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
    if (!host_.is_busy()) host_.notify(Controller::Change::Selection);
  });
}

const std::vector<scene::CheckStatus>& RunIndex::checks() {
  if (!checks_) checks_ = scene::lights_of(host_.session().interpreter(), hashes_);
  return *checks_;
}

std::string RunIndex::hash_badge(std::uint32_t member) {
  const auto hash = hashes_.hash(host_.world(), member);
  return hash ? text("{:04x}", *hash & 0xffffU) : std::string();
}

}  // namespace orrery::gui
