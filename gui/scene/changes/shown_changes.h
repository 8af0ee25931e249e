// Decides which of a run's state changes a view draws: those of the command that just ended, and those of the step that
// the headline reports. An earlier change is a click away on the timeline.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "gui/scene/base/scene.h"
#include "narration/state_change.h"

namespace orrery::scene {

// Logs has the changes of all members, and the others have those of Scene::member.
enum class ChangeView : std::uint8_t { Logs, Revisions, Watchers, Tree };

using ShownChanges = std::vector<const narration::StateChange*>;

// Oldest first. After a long command, only the last few.
ShownChanges shown_changes(const Scene& scene, ChangeView view);
// The one to name, which is the latest of the most telling kind; null if there is none.
const narration::StateChange* main_change(const ShownChanges& changes);

// The watcher that moved or delivered.
std::optional<watch::WatcherKey> changed_watcher(const narration::StateChange& change);
// How long the watcher had been in the group that it left, if it got there by a recent move.
std::optional<Nanos> time_in_old_group(const Scene& scene, const narration::StateChange& move);

// The move by which a compaction canceled the watcher that the sentence names; null if there is none, or no recent one.
const narration::StateChange* cancellation_of_named_watcher(const Scene& scene);

// Whether a watcher of the shown member has changed its group since the write of this revision began.
bool has_watcher_moved_since(const Scene& scene, std::int64_t revision);

// The step at which the shown member began its compaction at this revision; null if it did not, or not recently.
const narration::StateChange* compaction_at(const Scene& scene, std::int64_t revision);

// The error with which the member refused to apply the entry; null if it did not, or not recently.
const narration::EntryRefused* refusal_at(const Scene& scene, std::uint32_t member,
                                          raft::EntryId entry);

}  // namespace orrery::scene
