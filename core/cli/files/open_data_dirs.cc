// Implements `orrery open`, which diagnoses members' data directories.
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "tools/importer/import_cluster.h"

namespace orrery::cli {

int open_members(const std::vector<std::string>& paths) {
  const auto found = lab::find_members(paths);
  if (!found) return stopped(found.error());
  out(lab::to_text(*found));
  if (!found->refusal.empty()) return stopped({Errc::WrongUse, found->refusal});
  return found->account.findings.empty() ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
