#include "gui/scene/timeline/branch_comparison.h"

#include <algorithm>

#include "base/assert.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kFirstForkLines = 3;
constexpr std::size_t kMostForkLines = 6;
constexpr std::size_t kMostForkSteps = 5'000;  // looked through on each side
constexpr std::int64_t kForkRevisions = 5;     // compared

std::vector<ForkLine> told_after(sim::Timeline& timeline, std::size_t from) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  const std::size_t end = std::min(length, from + kMostForkSteps);
  std::vector<ForkLine> out;
  sim::World world = timeline.world_at(from);
  for (std::size_t at = from; at < end && out.size() < kMostForkLines; ++at) {
    const sim::World before = world;
    const sim::Action& action = timeline.action_before(at + 1);
    sim::walk_on(timeline, at, world);
    const narration::StepNarration telling = narration::tell(before, action, world);
    const bool is_first = out.size() < kFirstForkLines;
    const narration::Rank limit = is_first ? narration::Rank::Story : narration::Rank::Landmark;
    if (telling.said.rank > limit) continue;
    out.push_back({.position = at + 1, .words = telling.said.text, .tone = telling.said.tone});
  }
  return out;
}

std::vector<ForkChange> changes_in(const server::VolatileState& run, std::int64_t from) {
  std::vector<ForkChange> out;
  const auto events = run.store.events_in(run.backend, from, run.store.current_revision() + 1);
  if (!events) return out;
  for (const mvccpb::Event& one : *events) {
    const std::string key = bytes_words(one.kv.key.view());
    const bool is_gone = one.type == mvccpb::EventType::Delete;
    out.push_back(
        {.revision = one.kv.mod_revision, .words = is_gone ? text("{} deleted", key) : key});
  }
  return out;
}

// A change that only the other branch has appears as a gap at its position.
std::vector<ForkChange> with_gaps(const std::vector<ForkChange>& own,
                                  const std::vector<ForkChange>& other) {
  std::vector<ForkChange> out = own;
  for (ForkChange one : other) {
    if (std::ranges::find(own, one.revision, &ForkChange::revision) != own.end()) continue;
    one.is_there = false;
    out.push_back(one);
  }
  std::ranges::stable_sort(out, {}, &ForkChange::revision);
  return out;
}

void compare_stores(const sim::World& own, const sim::World& other, BranchComparison& out) {
  for (std::uint32_t no = 1; no <= std::min(own.member_count(), other.member_count()); ++no) {
    if (!own.member(no).up() || !other.member(no).up()) continue;
    const server::VolatileState& ours = own.member(no).running();
    const server::VolatileState& theirs = other.member(no).running();
    const std::int64_t newest =
        std::max(ours.store.current_revision(), theirs.store.current_revision());
    const std::int64_t from = std::max<std::int64_t>(1, newest - kForkRevisions + 1);
    const std::vector<ForkChange> here = changes_in(ours, from);
    const std::vector<ForkChange> there = changes_in(theirs, from);
    if (here == there) continue;
    out.member = no;
    out.own_store = with_gaps(here, there);
    out.other_store = with_gaps(there, here);
    return;
  }
}

sim::World last_world(sim::Timeline& timeline) {
  return timeline.world_at(timeline.branches()[timeline.branch()].length());
}

}  // namespace

BranchComparison fork_between(const sim::Timeline& timeline, const std::string& other) {
  const auto& branches = timeline.branches();
  const auto found = std::ranges::find(branches, other, &sim::Branch::name);
  check(found != branches.end(), "a branch of this name");
  const auto no = static_cast<sim::BranchNo>(found - branches.begin());
  sim::Timeline own = timeline;  // its cursor may move
  BranchComparison out;
  out.shared = sim::common_past(timeline, timeline.branch(), no);
  out.own = told_after(own, out.shared);
  const sim::World end = last_world(own);
  const auto gone = own.switch_to(other);
  check(gone.has_value(), "a branch that is there can be gone to");
  out.other = told_after(own, out.shared);
  compare_stores(end, last_world(own), out);
  return out;
}

}  // namespace orrery::scene
