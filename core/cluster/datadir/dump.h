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

// Receives each dumped record. It is only passed as a parameter, because state must stay copyable.
using Sink = std::function<void(const Tree&)>;

// Dumps every .snap file and then every WAL record, with a line after each segment that says how it ends. Returns false
// if something is damaged, and fails if there is no WAL.
Result<bool> dump_logs(const disk::Disk& disk, const Sink& sink);

// These two split a file into blocks of 4096 bytes, and join them again.
Sequence<Blob> blocks_of(BytesView file);
Bytes joined_blocks(const Sequence<Blob>& blocks);

// Dumps each bucket's name and records. Fails if the file has a fault that makes it unreadable.
Result<void> dump_db(const Sequence<Blob>& blocks, const Sink& sink);

// Dumps the records in which two files differ, in key order, as `only_a`, `only_b` or `differs`. Returns true if there
// are none.
Result<bool> diff_db(const Sequence<Blob>& a, const Sequence<Blob>& b, const Sink& sink);

struct CheckOptions {
  std::optional<std::int64_t> hash_kv;  // also compute HashKV at this revision; 0 = the current one
};

// Dumps each fault, a summary, and HashKV if it was requested. Returns true if there is no fault.
Result<bool> check_db(const Sequence<Blob>& blocks, const CheckOptions& options, const Sink& sink);

}  // namespace orrery::datadir
