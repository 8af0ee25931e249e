#include "gui/scene/changes/shown_changes.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "narration/change_log.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using narration::ChangeTopic;
using narration::StateChange;

// A frame must not take longer as the run grows.
constexpr std::size_t kSearchedChanges = 256;
constexpr std::size_t kShownChangesOfATopic = 12;

std::span<const StateChange> recent_changes(const Scene& scene, ChangeTopic topic,
                                            std::uint64_t until) {
  if (scene.changes == nullptr) return {};
  const auto all = scene.changes->up_to(topic, static_cast<std::size_t>(until));
  return all.last(std::min(all.size(), kSearchedChanges));
}

std::vector<ChangeTopic> topics_of(ChangeView view) {
  switch (view) {
    case ChangeView::Logs: return {ChangeTopic::Log};
    case ChangeView::Revisions: return {ChangeTopic::Store};
    case ChangeView::Watchers: return {ChangeTopic::Group, ChangeTopic::Delivery};
    case ChangeView::Tree: break;
  }
  return {ChangeTopic::Tree};
}

bool is_of_view(const Scene& scene, const StateChange& change) {
  if (change.topic() == ChangeTopic::Log) return true;
  const auto* tree = change.as<narration::TreeChanged>();
  return change.member == scene.member &&
         (tree == nullptr || tree->is_unsynced == scene.view.opened.contains("unsynced"));
}

// Whether drawing the change would contradict the state, even if the last command made it.
bool is_void(const Scene& scene, const StateChange& change) {
  if (change.position <= scene.hidden_faults.until) return true;
  const server::VolatileState* memory = sim::find_running(scene.now, change.member);
  if (const auto* removed = change.as<narration::EntriesRemoved>()) {
    const raftpb::Entry& last = removed->entries.back();
    return memory != nullptr && memory->raft.log().has({last.term, last.index});
  }
  if (change.as<narration::VoteRefused>() != nullptr) {
    return narration::progress_of(scene.now, change.member).newest_entry !=
           change.progress.newest_entry;
  }
  const auto* moved = change.as<narration::WatcherMoved>();
  if (moved != nullptr && memory != nullptr && memory->watches.find(moved->watcher) == nullptr)
    return true;
  if (change.topic() == ChangeTopic::Log) return false;
  return memory == nullptr ||
         scene.now.member(change.member).restarts() != change.progress.restarts;
}

void collect_current(const Scene& scene, ChangeTopic topic, ShownChanges& out) {
  const auto recent = recent_changes(scene, topic, scene.now.steps());
  const std::size_t limit = out.size() + kShownChangesOfATopic;
  for (auto one = recent.rbegin(); one != recent.rend() && out.size() < limit; ++one) {
    const bool is_current =
        one->position > scene.before.steps() || one->position == scene.evidence.step;
    if (is_current && is_of_view(scene, *one) && !is_void(scene, *one)) out.push_back(&*one);
  }
}

int weight_of(const StateChange& change) {
  if (change.as<narration::EntriesRemoved>() != nullptr) return 2;
  return change.as<narration::WatchDelivered>() != nullptr ? 0 : 1;
}

}  // namespace

ShownChanges shown_changes(const Scene& scene, ChangeView view) {
  ShownChanges out;
  // The changes' sentences say what was committed.
  if (scene.hides_commit) return out;
  for (const ChangeTopic topic : topics_of(view)) collect_current(scene, topic, out);
  std::ranges::stable_sort(out, {}, &StateChange::position);
  return out;
}

const StateChange* main_change(const ShownChanges& changes) {
  if (changes.empty()) return nullptr;
  return std::ranges::max(changes, {}, [](const StateChange* one) {
    return std::pair(weight_of(*one), one->position);
  });
}

const StateChange* cancellation_of_named_watcher(const Scene& scene) {
  const narration::NamedItem* named = scene.evidence.find(narration::NamedItem::Kind::Watcher);
  if (named == nullptr || named->member != scene.member || scene.hides_commit) return nullptr;
  for (const StateChange& change : recent_changes(scene, ChangeTopic::Group, scene.now.steps())) {
    const auto* moved = change.as<narration::WatcherMoved>();
    if (moved->to == watch::Place::Compacted && change.member == scene.member &&
        change.progress.restarts == scene.now.member(scene.member).restarts() &&
        watch::to_text(moved->watcher) == named->text)
      return &change;
  }
  return nullptr;
}

std::optional<watch::WatcherKey> changed_watcher(const StateChange& change) {
  if (const auto* moved = change.as<narration::WatcherMoved>()) return moved->watcher;
  const auto* delivered = change.as<narration::WatchDelivered>();
  return delivered == nullptr ? std::nullopt : delivered->watcher;
}

std::optional<Nanos> time_in_old_group(const Scene& scene, const StateChange& move) {
  const auto recent = recent_changes(scene, ChangeTopic::Group, move.position - 1);
  const auto found = std::ranges::find_if(std::views::reverse(recent), [&](const StateChange& one) {
    return one.member == move.member && one.progress.restarts == move.progress.restarts &&
           changed_watcher(one) == changed_watcher(move);
  });
  return found == recent.rend() ? std::nullopt : std::optional(Nanos(move.when - found->when));
}

// A write makes its victims before the store's revision rises.
bool has_watcher_moved_since(const Scene& scene, std::int64_t revision) {
  return std::ranges::any_of(
      recent_changes(scene, ChangeTopic::Group, scene.now.steps()), [&](const StateChange& one) {
        const auto* moved = one.as<narration::WatcherMoved>();
        return one.member == scene.member &&
               std::max(moved->store_revision, moved->min_revision - 1) >= revision;
      });
}

const StateChange* compaction_at(const Scene& scene, std::int64_t revision) {
  const auto recent = recent_changes(scene, ChangeTopic::Store, scene.now.steps());
  const auto found =
      std::ranges::find_if(recent.rbegin(), recent.rend(), [&](const StateChange& one) {
        const auto* compacted = one.as<narration::RevisionsCompacted>();
        return compacted != nullptr && one.member == scene.member &&
               compacted->revision == revision;
      });
  return found == recent.rend() ? nullptr : &*found;
}

const narration::EntryRefused* refusal_at(const Scene& scene, std::uint32_t member,
                                          raft::EntryId entry) {
  for (const StateChange& one : recent_changes(scene, ChangeTopic::Log, scene.now.steps())) {
    const auto* refused = one.member == member ? one.as<narration::EntryRefused>() : nullptr;
    if (refused != nullptr && refused->entry == entry) return refused;
  }
  return nullptr;
}

}  // namespace orrery::scene
