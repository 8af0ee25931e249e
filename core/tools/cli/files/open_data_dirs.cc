// Implements `orrery open`, which diagnoses members' data directories and reports of etcd's robustness tests.
#include <map>

#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "real_etcd/importer/import_cluster.h"

namespace orrery::cli {
namespace {

int open_reports(const std::vector<importer::ReportPlace>& places) {
  using robustness::CheckOutcome;
  std::map<CheckOutcome, std::size_t> counts;
  for (const importer::ReportPlace& place : places) {
    const auto found = importer::read_report(place);
    if (!found) return stopped(found.error());
    out(importer::to_text(*found) + (places.size() > 1 ? "\n" : ""));
    ++counts[found->report->outcome()];
  }
  if (places.size() > 1) {
    out(text("{} reports: {} failed, {} passed, {} without a verdict\n", places.size(),
             counts[CheckOutcome::Violated], counts[CheckOutcome::Passed],
             counts[CheckOutcome::Incomplete]));
  }
  if (counts[CheckOutcome::Violated] > 0) return kDoesNotHold;
  return counts[CheckOutcome::Incomplete] > 0 ? kInconclusive : kHolds;
}

}  // namespace

int open_members(const std::vector<std::string>& paths) {
  const auto places = importer::places_of(paths, {});
  if (!places) return stopped(places.error());
  if (!places->reports.empty()) return open_reports(places->reports);
  const auto found = importer::read_members(places->members);
  if (!found) return stopped(found.error());
  out(importer::to_text(*found));
  if (!found->account.findings.empty()) return kDoesNotHold;
  out("Not checked: flags, addresses, certificates and file permissions, which host has which "
      "directory, and whether newer data exists.\n");
  return found->account.unchecked.empty() ? kHolds : kInconclusive;
}

}  // namespace orrery::cli
