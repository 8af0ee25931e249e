// Lets `open` take etcd's data directories, snapshots and robustness test reports.
#include "real_etcd/importer/find_data_dirs.h"
#include "real_etcd/importer/import_cluster.h"
#include "session/add_ons.h"

namespace orrery::importer {
namespace {

// Installs the members' disks one by one, without advancing time until all are running. The details are
// FoundCluster::report.
Result<void> open_members(const std::vector<std::string>& paths, script::Interpreter& run,
                          const ProgressCallback& progress, script::Outcome& outcome,
                          std::any& details) {
  const auto found = find_members(paths, progress);
  if (!found) return fail(found.error());
  if (!found->refusal.empty() && !found->report) return fail(Errc::InvalidArgument, found->refusal);
  outcome.add(script::Piece::Kind::Output, to_text(*found), script::Piece::Wording::Free);
  // A report has a verdict even if it has no members that can be started.
  const bool starts_members = !found->members.empty() && found->refusal.empty();
  if (starts_members) run.adopt(sim::Timeline(found->config));
  details = found->report;
  if (!starts_members) return {};
  for (const FoundMember& one : found->members) {
    const script::Outcome started =
        run.install({.member = one.directory_scan.name, .folder = one.path}, one.disk);
    for (const script::Piece& piece : started.pieces) outcome.add(piece.kind, piece.text);
    if (started.error) return fail(*started.error);
  }
  return {};
}

const course::AddOn importer_add_on([](course::AddOns& all) {
  all.file_types.push_back(
      {.is_of_type = holds_members, .open = open_members, .is_fallback = true});
});

}  // namespace
}  // namespace orrery::importer
