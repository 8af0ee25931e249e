// Converts a timeline to a saved run, and replays a saved run into a timeline. Digests are recomputed by performing
// the actions, so a file describes what this build does.
//   invariant: replay(record_all(t)) has t's configuration, branches, actions and command lines.
#pragma once

#include <string_view>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/runs/run_settings.h"
#include "script/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::script {

// The version of the default schedule's order. Runs of other versions still replay, since every action is named or
// checked.
inline constexpr std::uint32_t kScheduleVersion = 1;

// The action that the line names, or else the default schedule's next action.
Result<sim::Action> recorded_action(const RecordedAction& line, const sim::World& world);
// A saved run with this configuration and no commands yet.
SavedRun run_head(const sim::WorldConfig& config);
// Records only the cursor's branch, with the steps that it shares with its parents, in version 1. If the progress
// callback cancels, the saved run ends at that point.
SavedRun record(const sim::Timeline& timeline, const ProgressCallback& progress_callback = {});
// Records all branches and the cursor. Errors: Budget, if the caller cancels.
Result<SavedRun> record_all(const sim::Timeline& timeline, RecordedSetup setup,
                            const ProgressCallback& progress_callback = {});
// Performs every branch, and leaves the cursor at the end of the one that was current when the run was saved.
// `function` is what the caller has built from function_source_in(run).
// Errors: the first line that cannot be performed or whose digest differs, with its location and (Expectation) both
// digests; Budget, if the caller cancels.
Result<sim::Timeline> replay(std::string_view file, const SavedRun& run,
                             const ProgressCallback& progress_callback = {},
                             const sim::SharedFunction& function = {});

}  // namespace orrery::script
