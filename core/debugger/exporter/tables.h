// Exports the state at a run's cursor, and the history that led to it, as CSV tables.
#pragma once

#include <string>

#include "base/progress_callback.h"
#include "exporter/run_trace.h"
#include "sim/timeline.h"

namespace orrery::exporter {

std::string steps_table(const RunTrace& trace, const ProgressCallback& progress_callback);
std::string members_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);
// Lists the keys of the most advanced member.
std::string keys_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);
std::string changes_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);
std::string calls_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

}  // namespace orrery::exporter
