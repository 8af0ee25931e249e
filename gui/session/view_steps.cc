#include "gui/session/view_steps.h"

#include <algorithm>
#include <tuple>

#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/session/step_preview.h"
#include "narration/entry_durability.h"
#include "narration/step_context.h"

namespace orrery::gui {
namespace {

using scene::ChangeView;

// One click must not take long. If the search ends there, so does the click.
constexpr std::size_t kStepsSearchedForAChange = 20'000;
constexpr std::size_t kStepsReplayedAtOnce = 256;

auto drawn_of_log(const server::VolatileState& memory) {
  const raft::Log& log = memory.raft.log();
  return std::tuple(log.last_entry(), log.first_index(), log.committed(), memory.applied,
                    narration::end_on_disk(memory), memory.raft.term(), memory.raft.role());
}

auto drawn_of_store(const server::VolatileState& memory) {
  const auto& jobs = memory.compact.jobs;
  return std::tuple(scene::newest_revision(memory), memory.store.compact_revision(), jobs.size(),
                    jobs.empty() ? server::CompactLane::Phase() : memory.compact.phase);
}

bool changes_view_of_member(const narration::StepScene& step, ChangeView view) {
  const watch::WatchStore& was = step.was->watches;
  const watch::WatchStore& is = step.is->watches;
  switch (view) {
    case ChangeView::Logs: return drawn_of_log(*step.was) != drawn_of_log(*step.is);
    case ChangeView::Revisions: return drawn_of_store(*step.was) != drawn_of_store(*step.is);
    case ChangeView::Watchers:
      return was.watchers().size() != is.watchers().size() ||
             (!is.watchers().empty() &&
              step.was->store.compact_revision() != step.is->store.compact_revision());
    case ChangeView::Tree: break;
  }
  return was.synced().ranges().size() != is.synced().ranges().size();
}

bool changes_view(const sim::World& before, const sim::Action& action, const sim::World& after,
                  SteppedView shown) {
  const narration::StepScene step(before, action, after);
  if (step.member == 0) {
    return shown.view == ChangeView::Watchers &&
           std::ranges::contains(narration::find_changes(before, action, after), shown.member,
                                 &narration::StateChange::member);
  }
  if (step.member != shown.member && shown.view != ChangeView::Logs) return false;
  if (!step.runs()) return (step.was == nullptr) != (step.is == nullptr);
  if (changes_view_of_member(step, shown.view)) return true;
  const auto comparison = scene::comparison_of_step(before, action, after);
  if (!comparison || !comparison->is_drawn_by(shown.view)) return false;
  // A victim is tried again every 10 ms, and a failed try changes nothing.
  return comparison->held || !step.on_lane(server::LaneKind::SyncVictims) ||
         comparison->as<scene::ChannelRoom>() == nullptr;
}

}  // namespace

std::optional<ChangeView> stepped_view(scene::StepGranularity size) {
  using enum scene::StepGranularity;
  if (size == InLogs) return ChangeView::Logs;
  if (size == InRevisions) return ChangeView::Revisions;
  if (size == InWatchers) return ChangeView::Watchers;
  return size == InTree ? std::optional(ChangeView::Tree) : std::nullopt;
}

std::size_t steps_to_next_change(const sim::Timeline& timeline, SteppedView shown) {
  const sim::ExternalNodeInterface no_programs;
  StepPreview preview(timeline, no_programs);
  const std::int64_t timeout = 2 * timeline.config().settings.raft.election_timeout().value();
  Nanos until = timeline.world().now() + timeout;
  while (preview.steps() < kStepsSearchedForAChange) {
    const sim::World before = preview.world();
    if (preview.is_recorded()) until = before.now() + timeout;
    const auto action = preview.advance();
    if (!action || (preview.world().now() > until && !preview.is_recorded())) return 0;
    if (changes_view(before, *action, preview.world(), shown)) break;
  }
  return preview.steps();
}

// Worlds can be replayed only forward, so the search goes back in stretches.
std::size_t steps_to_last_change(const sim::Timeline& timeline, SteppedView shown) {
  const std::size_t cursor = timeline.position();
  sim::Timeline copy = timeline;
  std::size_t end = cursor - 1;
  while (end > 0 && cursor - end < kStepsSearchedForAChange) {
    const std::size_t begin = end - std::min(end, kStepsReplayedAtOnce);
    sim::World world = copy.world_at(begin);
    std::size_t found = 0;
    for (std::size_t at = begin; at < end; ++at) {
      const sim::World before = world;
      sim::walk_on(timeline, at, world);
      if (changes_view(before, timeline.action_before(at + 1), world, shown)) found = at + 1;
    }
    if (found != 0) return cursor - found;
    end = begin;
  }
  return cursor - end;
}

}  // namespace orrery::gui
