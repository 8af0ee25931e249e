#include "session/shared_export.h"

#include <utility>

namespace orrery::course {

Result<std::string> exported(const SharedRun& run, const exporter::Format& format,
                             const ProgressCallback& progress) {
  if (const auto possible = exporter::check_exportable(format, run.timeline()); !possible)
    return fail(possible.error());
  auto bytes = format.write_run(run.timeline(), progress);
  if (!bytes) return fail(Errc::Budget, "the export was canceled");
  return *std::move(bytes);
}

}  // namespace orrery::course
