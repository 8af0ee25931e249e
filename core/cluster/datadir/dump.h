// Implements `orrery dump-logs`, `dump-db`, `diff-db` and `check-db`, which inspect a data directory of Orrery or of
// upstream etcd 3.4 to 3.6 without modifying it. Each record goes to a sink as one tree, so files of any size are
// printed as they are read.
//   from: etcd tools etcd-dump-logs, etcd-dump-db; bbolt cmd (check)
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backend/inspect.h"
#include "base/containers/sequence.h"
#include "base/result.h"
#include "datadir/dumped_record_tree.h"
#include "disk/disk.h"

namespace orrery::datadir {

// A call's parameter, never a member.
using Sink = std::function<void(const Tree&)>;

// Every .snap file, then every record of member/wal, each segment closed by a line that says how it ends.
// False = some record or file is damaged (it was shown with the reason). Errors: there is no log.
Result<bool> dump_logs(const disk::Disk& disk, const Sink& sink);

// A file in blocks of 4096 bytes, and back.
Sequence<Blob> blocks_of(BytesView file);
Bytes joined_blocks(const Sequence<Blob>& blocks);

// Every row of every bucket, behind a line a bucket. Errors: the faults that keep it from being read.
Result<void> dump_db(const Sequence<Blob>& blocks, const Sink& sink);

// Rows that are in one file alone or have other values, in key order: `only_a`, `only_b`, `differs`. True = equal.
Result<bool> diff_db(const Sequence<Blob>& a, const Sequence<Blob>& b, const Sink& sink);

struct CheckOptions {
  std::optional<std::int64_t> hash_kv;  // of this revision, 0 = the current one
};

// A line for each fault; then a summary, and HashKV when asked for. True = no fault.
Result<bool> check_db(const Sequence<Blob>& blocks, const CheckOptions& options, const Sink& sink);

}  // namespace orrery::datadir
