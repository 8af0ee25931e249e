// Saves and loads Raft snapshots as member/snap/<term>-<index>.snap files, each holding a snappb.Snapshot (a CRC and
// the raftpb.Snapshot bytes). Loading tries the newest first; an unreadable file is renamed to NAME.broken and the
// next older one is tried.
//   from: etcd server/etcdserver/api/snap/snapshotter.go (SaveSnap, LoadNewestAvailable, Read)
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/result.h"
#include "disk/disk.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::wal {

// Returns a snapshot's file name: its term and index as "%016x-%016x.snap".
std::string snap_name(Term term, Index index);

// Returns the contents of a .snap file.
Bytes encode_snap(const raftpb::Snapshot& snapshot);
Result<raftpb::Snapshot> decode_snap(BytesView file);
// Reads one .snap file. Unlike load_newest_snap, it does not rename a damaged file.
Result<raftpb::Snapshot> read_snap(const disk::Disk& disk, std::string_view dir,
                                   std::string_view name);
// The names of the .snap files, the newest first.
std::vector<std::string> snaps_newest_first(const disk::Disk& disk, std::string_view dir);

// First phase of saving: writes the file without syncing it and returns its path. An empty snapshot is skipped, and
// the path is empty.
Result<std::string> write_snap(disk::Disk& disk, std::string_view dir,
                               const raftpb::Snapshot& snapshot);
// Phase two. A file that could not be made durable is removed.
Result<void> sync_snap(disk::Disk& disk, std::string_view path);

struct LoadedSnap {
  std::optional<raftpb::Snapshot> snapshot;  // absent if no file is usable
  std::string name;                          // of its file
  std::vector<std::string> broken;           // files that were renamed, "name: reason"
};

// Loads the newest readable snapshot that the WAL records (`known` is wal::valid_snapshots).
LoadedSnap load_newest_snap(disk::Disk& disk, std::string_view dir,
                            const std::vector<walpb::Snapshot>& known);
// Loads the newest readable snapshot, regardless of the WAL.
LoadedSnap load_newest_snap(disk::Disk& disk, std::string_view dir);

// Removes the oldest files that end in `suffix` (".snap", ".snap.db") while there are more than `keep`, and returns
// their names.
std::vector<std::string> purge_snaps(disk::Disk& disk, std::string_view dir,
                                     std::string_view suffix, std::size_t keep = 5);

}  // namespace orrery::wal
