#include "datadir/snapshot_file.h"

#include <set>

#include "backend/backend.h"
#include "backend/inspect.h"
#include "base/hashes/crc32c.h"
#include "base/hashes/sha.h"
#include "base/text.h"
#include "datadir/dump.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::datadir {
namespace {

constexpr std::size_t kHashBytes = 32;
constexpr std::size_t kSector = 512;

void count_rows(const backend::PageFile& file, const backend::BucketRoot& root, bool is_key,
                SnapshotStatus& status) {
  for (auto at = backend::TreeCursor::seek(file, root, ""); at.valid(); at.next()) {
    status.hash = crc32c(crc32c(status.hash, at.key()), at.value());
    ++status.total_keys;
    if (!is_key) continue;
    const auto row = mvcc::decode_bucket_key(at.key());
    if (row) status.revision = row->revision.main;
  }
}

Result<std::uint64_t> count_live_keys(const backend::PageFile& file) {
  std::set<Bytes> live;
  for (auto at = backend::TreeCursor::seek(file, backend::Bucket::Key); at.valid(); at.next()) {
    const auto row = mvcc::decode_bucket_key(at.key());
    const auto pair = mvccpb::decode<mvccpb::KeyValue>(at.value());
    if (!row || !pair) {
      return fail(Errc::Corrupt,
                  text("record {} of the key bucket cannot be decoded", hex(at.key())));
    }
    if (row->tombstone) {
      live.erase(Bytes(pair->key.view()));
    } else {
      live.emplace(pair->key.view());
    }
  }
  return live.size();
}

}  // namespace

Result<Bytes> save_snapshot(const Sequence<Blob>& db) {
  auto backend = backend::Backend::open(db);
  if (!backend) return fail(backend.error());
  const Bytes out = joined_blocks(backend->begin_read().snapshot());
  return out + sha256(out);
}

Result<BytesView> checked_db(BytesView file, bool needs_hash) {
  const bool has_hash = file.size() % kSector == kHashBytes;
  if (!has_hash) {
    if (!needs_hash) return file;
    return fail(
        Errc::InvalidArgument,
        text("no SHA-256 at the end of the snapshot ({} bytes): a file copied out of a data "
             "directory needs --skip-hash-check",
             file.size()));
  }
  const BytesView db = file.substr(0, file.size() - kHashBytes);
  const Bytes expected = sha256(db);
  const BytesView found = file.substr(db.size());
  if (needs_hash && found != expected) {
    return fail(Errc::Corrupt,
                text("the snapshot's SHA-256 is {}, but the checksum stored at its end is {}",
                     hex(expected), hex(found)));
  }
  return db;
}

Result<SnapshotStatus> snapshot_status(BytesView file) {
  const auto db = checked_db(file, file.size() % kSector == kHashBytes);
  if (!db) return fail(db.error());
  const auto found = backend::inspect_readable(blocks_of(*db));
  if (!found) return fail(Errc::Corrupt, found.error().detail);
  if (!found->faults.empty()) {
    return fail(Errc::Corrupt, text("snapshot file integrity check failed. {} errors found. The "
                                    "first: {}",
                                    found->faults.size(), found->faults.front().text));
  }
  SnapshotStatus out{.total_bytes = found->file.meta.high_water.value() * backend::kPageSize,
                     .has_checksum = db->size() < file.size()};
  const auto live = count_live_keys(found->file);
  if (!live) return fail(live.error());
  if (backend::find_row(found->file, backend::Bucket::Meta, "storageVersion"))
    out.live_keys = *live;
  const auto root = backend::root_bucket(found->file.meta);
  for (auto at = backend::TreeCursor::seek(found->file, root, ""); at.valid(); at.next()) {
    if (!at.is_bucket()) continue;
    out.hash = crc32c(out.hash, at.key());
    count_rows(found->file, backend::decode_bucket_root(at.value()), at.key() == "key", out);
  }
  return out;
}

}  // namespace orrery::datadir
