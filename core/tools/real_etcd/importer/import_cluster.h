// Opens real data directories and snapshot files as a simulated cluster that continues from their state. The files
// are read once and never written. Differences between members are detected before they start, because startup
// repairs some of them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"
#include "platform/sandbox/free_memory.h"
#include "real_etcd/diagnose/diagnosis.h"
#include "real_etcd/importer/find_data_dirs.h"
#include "real_etcd/robustness/report_check.h"
#include "sim/world.h"

namespace orrery::importer {

struct FoundMember {
  std::string path = {};
  disk::Disk disk = {};
  diagnose::DirectoryScan directory_scan = {};
};

struct FoundCluster {
  std::vector<FoundMember> members = {};  // n1 first; only those worth trying to start
  diagnose::Diagnosis account = {};
  std::string table = {};    // one row per directory
  std::string refusal = {};  // why they must not run together; empty if they may
  sim::WorldConfig config = {};
  // Set for a robustness test report, which may have no members. The pointer is never compared.
  std::shared_ptr<const robustness::CheckedReport> report = {};
};

// Of several reports, returns the first that fails, or else the first with an incomplete check, or else the first.
// Errors: no member or report was found, a file cannot be read, or the data does not fit in memory.
Result<FoundCluster> find_members(const std::vector<std::string>& paths,
                                  const ProgressCallback& progress_callback = {},
                                  std::uint64_t free_memory = platform::free_memory());

Result<FoundCluster> read_members(const std::vector<MemberPlace>& places,
                                  const ProgressCallback& progress_callback = {},
                                  std::uint64_t free_memory = platform::free_memory());

// Reads the report's clients and members, and checks them. A file that cannot be read makes a check incomplete.
Result<FoundCluster> read_report(const ReportPlace& place,
                                 const robustness::LinearizationLimits& limits = {},
                                 std::uint64_t free_memory = platform::free_memory());

// Formats the diagnosis: its headline, the divergence, the differing keys, the advice and the table of members.
std::string to_text(const FoundCluster& found);

}  // namespace orrery::importer
