// Places leader changes, membership changes and outages on the clients' time axis. A WAL has no timestamps, so an entry
// is known only to lie between the last write before it and the first response that shows a later revision.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/robustness/merged_log.h"
#include "real_etcd/robustness/recorded_history.h"

namespace orrery::robustness {

struct ReportEvent {
  enum class Kind : std::uint8_t { Leader, Membership, Outage, Defragmentation, DataDirectory };

  Kind kind = Kind::Leader;
  // The event happened between these times, or lasted that long. A data directory holds what was written until `to`.
  std::int64_t from = 0;
  std::int64_t to = 0;
  std::string description = {};
  std::string member = {};  // of a leader, if it is known, or of a data directory
  std::uint64_t term = 0;   // of a leader
};

struct ReportTimeline {
  std::int64_t end = 0;
  std::vector<ReportEvent> events = {};  // by `from`, followed by the data directories
};

// requires: the operations are sorted by call
ReportTimeline timeline_of(const RecordedHistory& history, const MergedLog& log,
                           std::span<const diagnose::DirectoryScan> members);

}  // namespace orrery::robustness
