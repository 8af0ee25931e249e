// Writes the tables and traces of `export` from the prepared copy of a run.
#pragma once

#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "exporter/formats.h"
#include "session/shared_run.h"

namespace orrery::course {

// Errors: as exporter::check_exportable, and Budget if `progress` cancels it.
Result<std::string> exported(const SharedRun& run, const exporter::Format& format,
                             const ProgressCallback& progress = {});

}  // namespace orrery::course
