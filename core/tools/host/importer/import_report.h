// Reads the clients' files of a robustness test report from the host.
#pragma once

#include "analysis/robustness/recorded_history.h"
#include "base/progress_callback.h"
#include "base/result.h"
#include "host/importer/find_data_dirs.h"

namespace orrery::importer {

// A file that cannot be read is noted in the history. Fails only with Budget, if it is canceled.
Result<robustness::RecordedHistory> read_clients(const ReportPlace& place,
                                                 const ProgressCallback& progress_callback);

}  // namespace orrery::importer
