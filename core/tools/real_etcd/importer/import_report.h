// Reads the clients' files of a robustness test report from the host.
#pragma once

#include "base/progress_callback.h"
#include "base/result.h"
#include "real_etcd/importer/find_data_dirs.h"
#include "real_etcd/robustness/recorded_history.h"

namespace orrery::importer {

// A file that cannot be read is noted in the history. Fails only with Budget, if it is canceled.
Result<robustness::RecordedHistory> read_clients(const ReportPlace& place,
                                                 const ProgressCallback& progress_callback);

}  // namespace orrery::importer
