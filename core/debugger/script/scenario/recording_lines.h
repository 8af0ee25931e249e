// Turns a run with real clients into a scenario. Each attempt of a real client becomes a request of a simulated one,
// and each fault its command. The lines are played as they are written, so that each wait ends where the recording has
// the next event, and their results are then compared with the program's. A comment marks each one that differs.
// docs/guides/reproduce-a-bug.md describes the lines for users.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "script/scenario/scenario.h"

namespace orrery::scenario {

inline constexpr std::string_view kRealClientsRefusal =
    "Real clients took part in this run. To edit and test their calls as lines, type "
    "`save FILE.crank` and load that file.";
inline constexpr std::string_view kProgramMayDiffer =
    "The lines repeat the program's calls, and not its logic. Where a call gets another result, "
    "the program might have acted differently from there on.";

// Starts a new run from the lines of the current branch, and returns a sentence about how well they repeat it.
// Errors: Budget if it was canceled. requires: is_recording()
Result<std::string> convert_recording(EditableScenario& scenario, script::Interpreter& run,
                                      const ProgressCallback& progress);

bool has_recorded_requests(const UserLines& lines);
// If the text is a comment about a result that the lines do not give, the part of it that has no data. Otherwise empty.
std::string_view mark_of_difference(std::string_view line);
// Whether the line is one of the comments that say how well the lines repeat the recording.
bool is_comment_on_recording(const UserLine& line);
// What limits the experiments on these lines, for a question about this step.
std::vector<std::string> caveats_of(const UserLines& lines, std::size_t step);

}  // namespace orrery::scenario
