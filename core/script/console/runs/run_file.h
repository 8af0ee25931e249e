// Converts a timeline to a saved run, and replays a saved run into a timeline. Digests are recomputed by performing
// the actions, so a file describes what this build does. The cursor's branch is saved, including the prefix that it
// shares with its parents.
//   invariant: replay(record(t)) has t's configuration, actions and command lines.
#pragma once

#include <string_view>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/console/runs/run_settings.h"
#include "script/console/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::script {

// The version of the default schedule's order. Runs of other versions still replay, since every action is named or
// checked.
inline constexpr std::uint32_t kScheduleVersion = 1;

// The action that the line names, or else the default schedule's next action.
Result<sim::Action> recorded_action(const RecordedAction& line, const sim::World& world);
// A run of this configuration, without its commands.
SavedRun run_head(const sim::WorldConfig& config);
// Calls the progress callback periodically. If it cancels, the saved run ends at that point.
SavedRun record(const sim::Timeline& timeline, const ProgressCallback& progress_callback = {});
// Performs the whole run. Errors: the first line that cannot be performed or whose digest differs, with its location
// and (Expectation) both digests; Budget, if the caller cancels.
Result<sim::Timeline> replay(std::string_view file, const SavedRun& run,
                             const ProgressCallback& progress_callback = {});

}  // namespace orrery::script
