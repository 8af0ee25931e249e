// Writes the Markdown reports that others will read: the answer of Why?, and the ending that every report has.
#pragma once

#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/language/arguments.h"
#include "session/shared_run.h"

namespace orrery::explain {
struct WhyAnswer;
}

namespace orrery::course {

// Asks the run's question of the copy, at its cursor.
Result<explain::WhyAnswer> answer_of(const SharedRun& run, const ProgressCallback& progress = {});
// The same as a report.
Result<std::string> why_report(const SharedRun& run, const ProgressCallback& progress = {});
// What the report replaces or leaves out, and the script that reproduces the run, or else why there is none.
Result<std::string> report_ending(const SharedRun& run, const ProgressCallback& progress = {});

// Implements `why --report`.
Result<void> run_why_report(FileSession& session, const script::Arguments& arguments,
                            script::Outcome& outcome);

}  // namespace orrery::course
