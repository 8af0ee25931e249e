#include "tools/diagnose/directory_scan.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "backend/inspect.h"
#include "base/big_endian.h"
#include "base/hashes/crc32c.h"
#include "base/text.h"
#include "datadir/bucket_dump.h"
#include "datadir/dump.h"
#include "datadir/paths.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "wal/log_reader.h"

namespace orrery::diagnose {
namespace {

// Recognizes the member removals that --force-new-cluster appends, which no client requested.
bool is_forced(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::ConfChange) return false;
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  return change && change->type == raftpb::ConfChangeType::RemoveNode && change->id == 0;
}

void follow_entry(const raftpb::Entry& entry, LogScan& out) {
  // A later leader's entries overwrite those from the same index on, and its snapshot starts a new log.
  const bool goes_on =
      !out.entries.empty() && entry.index >= out.first && entry.index <= out.last + 1;
  if (!goes_on) {
    out.first = entry.index;
    out.entries.clear();
  }
  out.entries.resize(entry.index - out.first);
  const BytesView data = entry.data.view();
  const auto size = static_cast<std::uint64_t>(data.size());
  out.entries.push_back(
      {.term = entry.term, .type = entry.type, .digest = crc32c(0, data) | size << 32U});
  out.last = entry.index;
  out.last_term = entry.term;
  if (out.forced >= entry.index) out.forced = {};
  if (out.forced == Index(0) && is_forced(entry)) out.forced = entry.index;
}

// A snapshot from the leader replaces all entries up to its index.
void follow_snapshot(BytesView data, LogScan& out) {
  const auto snapshot = walpb::decode<walpb::Snapshot>(data);
  if (!snapshot || snapshot->index <= out.last) return;
  out.entries.clear();
  out.first = {};
  out.last = snapshot->index;
  out.last_term = snapshot->term;
}

void follow_log(const walpb::Record& record, LogScan& out) {
  if (record.type == walpb::RecordType::State) {
    if (const auto state = raftpb::decode<raftpb::HardState>(record.data))
      out.commit = state->commit;
  }
  if (record.type == walpb::RecordType::Snapshot) follow_snapshot(record.data, out);
  if (record.type != walpb::RecordType::Entry) return;
  const auto entry = raftpb::decode<raftpb::Entry>(record.data);
  if (entry) follow_entry(*entry, out);
}

// Said of what is no clean end.
void say_end(const wal::LogReader& log, LogScan& out) {
  out.is_damaged = log.segment().ending == wal::Ending::Damaged;
  out.is_cut = !out.is_damaged && log.file_size() - log.stored().size() < disk::kSectorBytes;
  const char* const what = out.is_damaged ? "a damaged record"
                           : out.is_cut   ? "a truncated record"
                                          : "a partially written record";
  out.end = text("{} at byte {} of {}", what, log.segment().end, log.name());
}

LogScan scan_log(const disk::Disk& disk) {
  LogScan out;
  for (wal::LogReader log(disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) follow_log(at->record, out);
    if (log.segment().ends_well()) continue;
    say_end(log, out);
    break;
  }
  return out;
}

Sequence<Blob> db_blocks(const disk::Disk& disk) {
  Sequence<Blob> out;
  const std::uint64_t size = disk.size(datadir::kDbPath).value_or(0);
  for (std::uint64_t number = 0; number * disk::kBlockBytes < size; ++number) {
    out.push_back(disk.block(datadir::kDbPath, number).value_or(Blob()));
  }
  return out;
}

std::uint64_t number_in(const backend::PageFile& file, backend::Bucket bucket, BytesView key) {
  const auto value = backend::find_row(file, bucket, key);
  return value ? from_big_endian(*value).value_or(0) : 0;
}

// The bucket's last record is the last change. If a compaction removed it, the store is at the compacted revision.
std::int64_t last_revision(const backend::PageFile& file, std::int64_t compacted) {
  const std::int64_t out = std::max<std::int64_t>(1, compacted);
  // Upwards in halves: of a large store only the last pages are read.
  std::int64_t from = out;
  for (std::int64_t stride = std::int64_t{1} << 62; stride > 0; stride /= 2) {
    if (from > INT64_MAX - stride) continue;
    const mvcc::BucketKeyBytes key({.main = from + stride, .sub = 0});
    const auto at = backend::TreeCursor::seek(file, backend::Bucket::Key, key);
    if (!at.valid()) continue;
    const auto row = mvcc::decode_bucket_key(at.key());
    if (row) from = row->revision.main;
  }
  const mvcc::BucketKeyBytes first({.main = from, .sub = 0});
  const auto at = backend::TreeCursor::seek(file, backend::Bucket::Key, first);
  return at.valid() ? std::max(out, from) : out;
}

void read_alarms(const backend::PageFile& file, StoreScan& out) {
  for (auto at = backend::TreeCursor::seek(file, backend::Bucket::Alarm); at.valid(); at.next()) {
    const datadir::Tree row = datadir::describe_row("alarm", at.key(), at.value());
    const datadir::Tree* const whose = row.find("memberID");
    const datadir::Tree* const kind = row.find("alarm");
    if (whose == nullptr || kind == nullptr) continue;
    out.alarms.push_back({.member = NodeId(whose->number), .kind = kind->bytes});
  }
}

// Their ids in hexadecimal, as etcd writes them.
std::vector<NodeId> ids_in(const backend::PageFile& file, backend::Bucket bucket) {
  std::vector<NodeId> out;
  for (auto at = backend::TreeCursor::seek(file, bucket); at.valid(); at.next()) {
    const BytesView name = at.key();
    std::uint64_t id = 0;
    const auto read = std::from_chars(name.data(), name.data() + name.size(), id, 16);
    if (read.ec == std::errc()) out.emplace_back(id);
  }
  return out;
}

void count_faults(const backend::Inspection& found, StoreScan& out) {
  out.is_readable = true;
  for (const backend::Fault& fault : found.faults) {
    if (out.fault.empty() || (fault.fatal && out.is_readable)) out.fault = fault.text;
    if (out.danger.empty() && fault.endangers_data) out.danger = fault.text;
    out.is_readable = out.is_readable && !fault.fatal;
    ++out.faults;
  }
}

StoreScan scan_store(const disk::Disk& disk) {
  StoreScan out;
  if (!disk.exists(datadir::kDbPath)) {
    out.fault = "there is no member/snap/db";
    out.faults = 1;
    return out;
  }
  out.bytes = disk.size(datadir::kDbPath).value_or(0);
  backend::Inspection found = backend::inspect(db_blocks(disk));
  count_faults(found, out);
  if (!out.is_readable) return out;
  out.file = std::move(found.file);
  out.applied = Index(number_in(out.file, backend::Bucket::Meta, "consistent_index"));
  out.auth_revision = number_in(out.file, backend::Bucket::Auth, "authRevision");
  const auto version = backend::find_row(out.file, backend::Bucket::Cluster, "clusterVersion");
  if (version) out.version = std::string(*version);
  const auto compacted = backend::find_row(out.file, backend::Bucket::Meta, "finishedCompactRev");
  const auto at = compacted ? mvcc::decode_bucket_key(*compacted) : fail(Errc::Corrupt, "");
  if (at) out.compacted = at->revision.main;
  out.revision = last_revision(out.file, out.compacted);
  read_alarms(out.file, out);
  out.members = ids_in(out.file, backend::Bucket::Members);
  out.removed = ids_in(out.file, backend::Bucket::MembersRemoved);
  return out;
}

}  // namespace

Index committed(const DirectoryScan& one) {
  return std::max(std::min(one.log.commit, one.log.last), one.store.applied);
}

std::vector<raftpb::Entry> entries_between(const disk::Disk& disk, Index from, Index to) {
  std::vector<raftpb::Entry> out;
  for (wal::LogReader log(disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) {
      if (at->record.type != walpb::RecordType::Entry) continue;
      auto entry = raftpb::decode<raftpb::Entry>(at->record.data);
      if (!entry) continue;
      while (!out.empty() && out.back().index >= entry->index) out.pop_back();
      if (entry->index >= from && entry->index <= to) out.push_back(std::move(*entry));
    }
  }
  return out;
}

StoreScan scan_pages(BytesView db) {
  StoreScan out;
  count_faults(backend::inspect(datadir::blocks_of(db)), out);
  return out;
}

DirectoryScan directory_scan(std::string name, const disk::Disk& disk) {
  DirectoryScan out{.name = std::move(name)};
  auto identity = datadir::read_identity(disk);
  if (identity) {
    out.identity = std::move(*identity);
  } else {
    out.stranger = identity.error().detail;
  }
  out.log = scan_log(disk);
  out.store = scan_store(disk);
  out.disk = disk;
  return out;
}

}  // namespace orrery::diagnose
