#include "real_etcd/diagnose/directory_scan.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "backend/inspect.h"
#include "base/big_endian.h"
#include "base/hashes/crc32c.h"
#include "base/text.h"
#include "datadir/bucket_dump.h"
#include "datadir/dump.h"
#include "datadir/former_members.h"
#include "datadir/paths.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "wal/log_reader.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::diagnose {
namespace {

void mention(NodeId member, LogScan& out) {
  if (!is_among(out.members, member)) out.members.push_back(member);
}

void follow_conf_change(const raftpb::Entry& entry, LogScan& out) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (!change) return;
  mention(change->node_id, out);
  if (change->type != raftpb::ConfChangeType::RemoveNode) return;
  // No client requested the removals that --force-new-cluster appends, so they have no request ID.
  const bool is_forced = change->id == 0;
  out.removals.push_back({.member = change->node_id, .entry = entry.index, .is_forced = is_forced});
  if (out.forced == Index(0) && is_forced) out.forced = entry.index;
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
  while (!out.removals.empty() && out.removals.back().entry >= entry.index) out.removals.pop_back();
  if (entry.type == raftpb::EntryType::ConfChange) follow_conf_change(entry, out);
}

// A snapshot from the leader replaces all entries up to its index.
void follow_snapshot(BytesView data, LogScan& out) {
  const auto snapshot = walpb::decode<walpb::Snapshot>(data);
  if (!snapshot) return;
  out.snapshots.push_back(*snapshot);
  if (snapshot->conf_state) {
    for (const NodeId voter : snapshot->conf_state->voters) mention(voter, out);
  }
  if (snapshot->index <= out.last) return;
  out.entries.clear();
  out.first = {};
  out.last = snapshot->index;
  out.last_term = snapshot->term;
}

void follow_log(const walpb::Record& record, LogScan& out) {
  if (record.type == walpb::RecordType::Metadata) {
    const auto metadata = walpb::decode<walpb::Metadata>(record.data);
    if (metadata) mention(metadata->node_id, out);
  }
  if (record.type == walpb::RecordType::State) {
    if (const auto state = raftpb::decode<raftpb::HardState>(record.data))
      out.commit = state->commit;
  }
  if (record.type == walpb::RecordType::Snapshot) follow_snapshot(record.data, out);
  if (record.type != walpb::RecordType::Entry) return;
  const auto entry = raftpb::decode<raftpb::Entry>(record.data);
  if (entry) follow_entry(*entry, out);
}

std::string_view unclean_record_text(const LogScan& scan) {
  if (scan.is_damaged) return "a damaged record";
  if (scan.is_cut) return "a truncated record";
  return "a partially written record";
}

// Records how the log ends. requires: it does not end cleanly
void record_unclean_end(const wal::LogReader& log, LogScan& out) {
  out.is_damaged = log.segment().ending == wal::Ending::Damaged;
  out.is_cut = !out.is_damaged && log.file_size() - log.stored().size() < disk::kSectorBytes;
  const std::string_view what = unclean_record_text(out);
  out.end = text("{} at byte {} of {}", what, log.segment().end, log.name());
}

LogScan scan_log(const disk::Disk& disk) {
  LogScan out{.segments = wal::segment_names(disk, datadir::kWalDir)};
  for (wal::LogReader log(disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) follow_log(at->record, out);
    if (log.segment().ends_well()) continue;
    record_unclean_end(log, out);
    break;
  }
  return out;
}

std::vector<SnapScan> scan_snaps(const disk::Disk& disk, const LogScan& log) {
  const auto is_mentioned = [&](NodeId id) { return is_among(log.members, id); };
  std::vector<SnapScan> out;
  for (const std::string& name : wal::snaps_newest_first(disk, datadir::kSnapDir)) {
    const auto snapshot = wal::read_snap(disk, datadir::kSnapDir, name);
    out.push_back({.name = name, .is_readable = snapshot.has_value()});
    if (!snapshot) continue;
    const raftpb::ConfState& conf = snapshot->conf_state;
    out.back().index = snapshot->index;
    out.back().term = snapshot->term;
    out.back().is_foreign = !log.members.empty() && !conf.voters.empty() &&
                            std::ranges::none_of(conf.voters, is_mentioned) &&
                            std::ranges::none_of(conf.learners, is_mentioned);
  }
  return out;
}

Sequence<Blob> db_blocks(const disk::Disk& disk, std::string_view path) {
  Sequence<Blob> out;
  const std::uint64_t size = disk.size(path).value_or(0);
  for (std::uint64_t number = 0; number * disk::kBlockBytes < size; ++number) {
    out.push_back(disk.block(path, number).value_or(Blob()));
  }
  return out;
}

// bbolt does not compare the file's size with its page count. It crashes when it reads a page beyond the end, which it
// does at startup unless those pages are free. A page that is cut in the middle reads as zeros.
bool lacks_used_page(Sequence<Blob> blocks, std::uint64_t page_count) {
  const std::uint64_t present = blocks.size();
  if (page_count > 2 * present + 64) return true;  // too much to fill in
  while (blocks.size() < page_count) blocks.push_back(Blob());
  const backend::Inspection found = backend::inspect(blocks);
  return std::ranges::any_of(found.pages, [&](const backend::PageInfo& page) {
    return page.id.value() >= present && page.kind != backend::PageKind::Free;
  });
}

std::uint64_t number_in(const backend::PageFile& file, backend::Bucket bucket, BytesView key) {
  const auto value = backend::find_row(file, bucket, key);
  return value ? from_big_endian(*value).value_or(0) : 0;
}

// The bucket's last record is the last change. If a compaction removed it, the store is at the compacted revision.
std::int64_t last_revision(const backend::PageFile& file, std::int64_t compacted) {
  const std::int64_t out = std::max<std::int64_t>(1, compacted);
  // A binary search for the highest revision, which reads only a few pages of a large store.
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

StoreScan scan_store(const disk::Disk& disk, std::string_view path) {
  StoreScan out{.path = std::string(path), .bytes = disk.size(path).value_or(0)};
  if (out.bytes == 0) {
    out.is_absent = true;
    out.fault = text("{} is {}", path, disk.exists(path) ? "empty" : "missing");
    out.faults = 1;
    return out;
  }
  const Sequence<Blob> blocks = db_blocks(disk, path);
  backend::Inspection found = backend::inspect(blocks);
  count_faults(found, out);
  const std::uint64_t page_count = found.file.meta.high_water.value();
  if (blocks.size() > 2 && out.bytes / disk::kBlockBytes < page_count) {
    if (out.is_readable) out.fault = text("the bbolt file ends within page {}", blocks.size() - 1);
    out.is_readable = false;
    out.may_open = !lacks_used_page(blocks, page_count);
  }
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

// After a crash during the installation of a leader's snapshot, etcd completes it at startup.
void take_received_store(DirectoryScan& one) {
  const SnapScan* const snapshot = start_snapshot(one);
  const bool opens =
      one.store.is_readable || (one.store.is_absent && one.disk.exists(datadir::kDbPath));
  if (snapshot == nullptr || snapshot->index <= one.store.applied || !opens) return;
  const std::string path = received_store_path(snapshot->index);
  if (one.disk.exists(path)) one.store = scan_store(one.disk, path);
}

// The log also has the `member add` requests that etcd rejected when it applied them.
void drop_rejected_members(DirectoryScan& one) {
  if (!is_among(one.store.members, one.identity.node) || one.log.entries.empty()) return;
  bool has_pending_change = false;
  for (Index at = std::max(one.log.first, one.store.applied + 1); at <= one.log.last; ++at) {
    if (one.log.mark(at).type != raftpb::EntryType::Normal) has_pending_change = true;
  }
  const std::vector<datadir::MemberInfo> all = one.identity.members;
  std::erase_if(one.identity.members, [&](const datadir::MemberInfo& info) {
    if (!info.name.empty() || is_among(one.store.members, info.id)) return false;
    return !has_pending_change ||
           std::ranges::count(all, info.peer_urls, &datadir::MemberInfo::peer_urls) > 1;
  });
}

void identify(DirectoryScan& one) {
  disk::Disk own = one.disk;
  for (const SnapScan& snap : one.snaps) {
    if (snap.is_foreign) (void)own.remove(text("{}/{}", datadir::kSnapDir, snap.name));
  }
  auto identity = datadir::read_identity(own);
  if (!identity) {
    one.stranger = identity.error().detail;
    return;
  }
  one.identity = std::move(*identity);
  drop_rejected_members(one);
  if (!one.log.removals.empty()) one.former = datadir::former_members(own);
}

}  // namespace

Index last_held(const DirectoryScan& one) {
  return std::max(one.log.last, one.store.applied);
}

LogScan log_up_to(const DirectoryScan& one, Index last) {
  LogScan out{.last = last};
  const LogScan& log = one.log;
  if (log.entries.empty() || last < log.first || last > log.last) return out;
  out.first = log.first;
  out.entries = log.entries;
  out.entries.resize(last - log.first + 1);
  return out;
}

bool has_short_log(const DirectoryScan& one) {
  const bool has_log = one.log.last != Index(0) || !one.log.segments.empty();
  return has_log && one.log.last < one.store.applied;
}

// from: etcd server/storage/wal/wal.go (ValidSnapshotEntries), api/snap/snapshotter.go (LoadNewestAvailable)
const SnapScan* start_snapshot(const DirectoryScan& one) {
  const auto found = std::ranges::find_if(one.snaps, [&](const SnapScan& snap) {
    return snap.is_readable && snap.index <= one.log.commit &&
           std::ranges::any_of(one.log.snapshots, [&](const walpb::Snapshot& record) {
             return record.index == snap.index && record.term == snap.term;
           });
  });
  return found == one.snaps.end() ? nullptr : &*found;
}

std::string received_store_path(Index snapshot) {
  return text("{}/{:016x}.snap.db", datadir::kSnapDir, snapshot.value());
}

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
  out.disk = disk;
  out.log = scan_log(disk);
  out.snaps = scan_snaps(disk, out.log);
  out.store = scan_store(disk, datadir::kDbPath);
  take_received_store(out);
  identify(out);
  return out;
}

}  // namespace orrery::diagnose
