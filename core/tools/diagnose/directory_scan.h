// DirectoryScan summarizes one member's data directory, whether intact, torn or corrupt, without modifying it.
// Scanning never fails: it reports what is unreadable and continues with the rest.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "backend/page_file.h"
#include "datadir/member_identity.h"
#include "disk/disk.h"
#include "proto/raftpb.h"

namespace orrery::diagnose {

// Identifies a log entry without holding its data.
struct EntryMark {
  Term term = {};
  raftpb::EntryType type = raftpb::EntryType::Normal;
  std::uint64_t digest = 0;  // the digest of its request

  friend bool operator==(const EntryMark&, const EntryMark&) = default;
};

struct LogScan {
  Index first = {};  // the first entry in the WAL; 0 = there is none
  Index last = {};
  std::vector<EntryMark> entries = {};  // from `first` to `last`
  Term last_term = {};                  // of the last entry
  Index commit = {};                    // from the last hard state; more may be committed
  std::string end = {};                 // describes an abnormal end: "in a torn record ..."
  // A record that was once valid is corrupt, which a restart cannot repair.
  bool is_damaged = false;
  // The file ends inside a record. etcd preallocates WAL files, so it must have been truncated afterward.
  bool is_cut = false;
  Index forced = {};  // the first removal written by --force-new-cluster; 0 = none

  // requires: first <= at <= last
  const EntryMark& mark(Index at) const { return entries[at.value() - first.value()]; }
};

struct AlarmRow {
  NodeId member = {};
  std::string kind = {};  // "NOSPACE"

  friend bool operator==(const AlarmRow&, const AlarmRow&) = default;
};

struct StoreScan {
  backend::PageFile file = {};  // requires: is_readable
  bool is_readable = false;     // the backend file can be opened
  std::uint64_t bytes = 0;      // of the file
  std::uint64_t faults = 0;     // the number of problems found in its pages
  std::string fault = {};       // describes the first problem
  std::string danger = {};      // the first fault by which a write may overwrite live data
  std::int64_t revision = 1;    // the store's current revision
  std::int64_t compacted = 0;   // the compact revision; 0 = never compacted
  Index applied = {};           // the consistent index
  std::uint64_t auth_revision = 0;
  std::string version = {};  // the cluster version, such as "3.4.0"; empty if not stored
  std::vector<AlarmRow> alarms = {};
  std::vector<NodeId> members = {};
  std::vector<NodeId> removed = {};  // former members
};

struct DirectoryScan {
  std::string name = {};      // the member's name in the report: "n3"
  std::string path = {};      // as given by the user; may be empty
  std::string stranger = {};  // why it is not a data directory; empty if it is one
  datadir::Identity identity = {};
  LogScan log = {};
  StoreScan store = {};
  disk::Disk disk = {};  // the scanned disk

  const std::string& path_or_name() const { return path.empty() ? name : path; }
};

// A set of members, as indexes into a list of DirectoryScans.
using Which = std::vector<std::size_t>;

template <class T>
bool is_among(const std::vector<T>& all, const T& one) {
  return std::ranges::find(all, one) != all.end();
}

// Returns the highest index that the member knows to be committed.
Index committed(const DirectoryScan& one);

// Returns the WAL's entries in this index range, without those that a later leader has overwritten.
std::vector<raftpb::Entry> entries_between(const disk::Disk& disk, Index from, Index to);

// Checks the pages of a database file. Only `is_readable` and the fields about faults are set.
StoreScan scan_pages(BytesView db);

DirectoryScan directory_scan(std::string name, const disk::Disk& disk);

}  // namespace orrery::diagnose
