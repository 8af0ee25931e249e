// Decodes WAL records and .snap files into trees for `dump-logs`. An unreadable record is shown with the reason, and
// the dump continues.
//   from: etcd server/storage/wal/walpb, raft/raftpb
#pragma once

#include "base/blob.h"
#include "datadir/dumped_record_tree.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::datadir {

// Decodes the record's data into an object named after the record's type.
Tree describe(const walpb::Record& record);
// The payload of an entry: a request, a conf change, or the empty entry of a new leader.
Tree describe_payload(const raftpb::Entry& entry);
// A snapshot's metadata; its data only by size and kind (3.4: the v2 store).
Tree describe(const raftpb::Snapshot& snapshot);
Tree describe(const raftpb::ConfState& state);

}  // namespace orrery::datadir
