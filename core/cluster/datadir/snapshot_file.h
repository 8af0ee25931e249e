// Reads and writes the files of `etcdctl snapshot save`: the pages of the bbolt file followed by their 32-byte
// SHA-256. The size of such a file is 32 modulo 512, whereas a file copied from a data directory has no checksum and
// its size is a multiple of 512.
//   from: etcd etcdutl/snapshot (v3_snapshot.go Save, Status)
#pragma once

#include <cstdint>
#include <optional>

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/result.h"

namespace orrery::datadir {

// Returns the backend's file followed by its SHA-256, as `snapshot save` writes it. Fails if the file is damaged.
Result<Bytes> save_snapshot(const Sequence<Blob>& db);

struct SnapshotStatus {
  std::uint32_t hash = 0;         // CRC-32C over bucket names, keys and values
  std::int64_t revision = 0;      // of the newest record
  std::uint64_t total_keys = 0;   // the number of records in all buckets
  std::uint64_t total_bytes = 0;  // without the SHA-256
  // The keys that are not deleted, which etcdutl reports from 3.6 on. Set only for a file that 3.6 or later wrote.
  std::optional<std::uint64_t> live_keys = {};
  bool has_checksum = false;

  friend bool operator==(const SnapshotStatus&, const SnapshotStatus&) = default;
};

// The SHA-256 at the end is optional. Errors: a wrong one, or any inconsistent page, as with bbolt's Tx.Check.
Result<SnapshotStatus> snapshot_status(BytesView file);

// Verifies the SHA-256 at the end, and returns the file without it. A missing one is an error only with `needs_hash`.
Result<BytesView> checked_db(BytesView file, bool needs_hash);

}  // namespace orrery::datadir
