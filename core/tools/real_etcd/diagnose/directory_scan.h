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
#include "proto/walpb.h"

namespace orrery::diagnose {

// Identifies a log entry without holding its data.
struct EntryMark {
  Term term = {};
  raftpb::EntryType type = raftpb::EntryType::Normal;
  std::uint64_t digest = 0;  // the digest of its request

  friend bool operator==(const EntryMark&, const EntryMark&) = default;
};

struct MemberRemoval {
  NodeId member = {};
  Index entry = {};
  bool is_forced = false;  // written by --force-new-cluster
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
  std::vector<std::string> segments = {};       // their names
  std::vector<walpb::Snapshot> snapshots = {};  // the snapshots that the log records
  std::vector<MemberRemoval> removals = {};     // committed or not
  std::vector<NodeId> members = {};             // every member that a record mentions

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
  bool is_absent = false;       // the file is missing or empty, so etcd creates a new one
  bool may_open = false;        // the file is truncated, but etcd may not notice
  std::string path = {};        // within the data directory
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

// One .snap file.
struct SnapScan {
  std::string name = {};
  bool is_readable = false;
  bool is_foreign = false;  // the log mentions none of its members
  Index index = {};
  Term term = {};
};

struct DirectoryScan {
  std::string name = {};      // the member's name in the report: "n3"
  std::string path = {};      // as given by the user; may be empty
  std::string log_path = {};  // the WAL's folder, if it is separate
  std::string stranger = {};  // why the log does not tell whose directory it is; empty if it does
  datadir::Identity identity = {};
  std::vector<datadir::MemberInfo> former = {};  // the members whose removal is in the log
  std::vector<SnapScan> snaps = {};              // newest first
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

// Returns the highest index that the member has, in its log or in its store.
Index last_held(const DirectoryScan& one);

// Returns the marks of the member's entries up to `last`, which need not be in its log.
LogScan log_up_to(const DirectoryScan& one, Index last);

// Whether the log ends before the store's applied index. An entry is on disk before it is applied, so such a log has
// lost data.
bool has_short_log(const DirectoryScan& one);

// Returns the snapshot that etcd starts from: the newest readable one that the log records as committed, or null.
const SnapScan* start_snapshot(const DirectoryScan& one);

// "member/snap/000000000000002c.snap.db": where a follower keeps the leader's store until it has installed it.
std::string received_store_path(Index snapshot);

// Returns the WAL's entries in this index range, without those that a later leader has overwritten.
std::vector<raftpb::Entry> entries_between(const disk::Disk& disk, Index from, Index to);

// Checks the pages of a database file. Only `is_readable` and the fields about faults are set.
StoreScan scan_pages(BytesView db);

DirectoryScan directory_scan(std::string name, const disk::Disk& disk);

}  // namespace orrery::diagnose
