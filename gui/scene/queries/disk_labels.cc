#include "gui/scene/queries/disk_labels.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "datadir/bucket_dump.h"
#include "datadir/entry_payload.h"
#include "datadir/paths.h"
#include "datadir/wal_dump.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "script/console/show/describe.h"
#include "server/member.h"
#include "wal/snap.h"

namespace orrery::scene {
namespace {

std::string member_name(const server::ClusterPlan& plan, NodeId id) {
  if (id == NodeId()) return "nobody";
  const std::uint32_t no = plan.number_of(id);
  return no == 0 ? text("{:x}", id.value()) : "n" + std::to_string(no);
}

const char* conf_change_verb(raftpb::ConfChangeType type) {
  switch (type) {
    case raftpb::ConfChangeType::AddNode: return "adds ";
    case raftpb::ConfChangeType::RemoveNode: return "removes ";
    case raftpb::ConfChangeType::UpdateNode: return "updates ";
    case raftpb::ConfChangeType::AddLearnerNode: return "adds as a learner ";
  }
  return "";
}

// A tree's members without the name of its kind.
std::string members_of(const datadir::Tree& tree) {
  std::string out;
  for (const datadir::Tree& child : tree.children) {
    datadir::Tree one = datadir::object("");
    one.add(child);
    out.append(out.empty() ? "" : " ").append(trimmed(datadir::to_text(one)));
  }
  return out;
}

// Describes an entry that Orrery can apply as the other panels do, and any other entry as a log dump would.
std::string describe_entry_payload(const raftpb::Entry& entry, const server::ClusterPlan& plan) {
  if (entry.type == raftpb::EntryType::ConfChange) {
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data.view());
    if (change) {
      return text("conf change {}{}", conf_change_verb(change->type),
                  member_name(plan, change->node_id));
    }
  }
  const bool plain = entry.type == raftpb::EntryType::Normal;
  if (plain && entry.data.empty()) return "a new leader's no-op entry";
  if (const auto payload = datadir::decode_payload(entry.data); plain && payload)
    return with_whole_key(describe_entry(entry), payload->request);
  return members_of(datadir::describe_payload(entry));
}

RecordLabels entry_record(const walpb::Record& record, const server::ClusterPlan& plan) {
  const auto entry = raftpb::decode<raftpb::Entry>(record.data.view());
  if (!entry) return {.type = "entry", .says = entry.error().detail};
  return {.type = "entry",
          .index = std::to_string(entry->index.value()),
          .term = entry->term.value(),
          .says = describe_entry_payload(*entry, plan)};
}

RecordLabels state_record(const walpb::Record& record, const server::ClusterPlan& plan) {
  const auto state = raftpb::decode<raftpb::HardState>(record.data.view());
  if (!state) return {.type = "state", .says = state.error().detail};
  return {
      .type = "state",
      .term = state->term.value(),
      .says = text("commit {}, vote {}", state->commit.value(), member_name(plan, state->vote))};
}

RecordLabels snapshot_record(const walpb::Record& record) {
  const auto snapshot = walpb::decode<walpb::Snapshot>(record.data.view());
  if (!snapshot) return {.type = "snapshot", .says = snapshot.error().detail};
  const bool is_first = snapshot->index == Index(0);
  return {.type = "snapshot",
          .index = std::to_string(snapshot->index.value()),
          .term = snapshot->term.value(),
          .says = is_first ? "the beginning" : "the .snap file of this index is complete"};
}

// From which key to which.
std::string span_text(const PageFileRows& pages, const TreeRow& row) {
  const backend::PageView page = pages.found.file.page(row.page);
  if (page.count() == 0 || row.bucket.empty()) return {};
  const auto oldest = mvcc::decode_bucket_key(page.leaf_key(0));
  const auto newest = mvcc::decode_bucket_key(page.leaf_key(page.count() - 1));
  if (row.bucket == "key" && oldest && newest)
    return text(": revisions {} to {}", oldest->revision.main, newest->revision.main);
  const std::string first = row_key_text(row.bucket, page.leaf_key(0));
  const std::string last = row_key_text(row.bucket, page.leaf_key(page.count() - 1));
  if (first == last) return ": " + first;
  return ": " + first + " \u2026 " + last;
}

}  // namespace

std::string bytes_grouped(std::uint64_t bytes) {
  return with_commas(bytes) + " bytes";
}

std::string bytes_short(std::uint64_t bytes) {
  constexpr std::uint64_t kKilo = 1000;
  if (bytes < 10 * kKilo) return bytes_grouped(bytes);
  const bool mega = bytes >= kKilo * kKilo;
  const std::uint64_t tenths = bytes / (mega ? kKilo * kKilo / 10 : kKilo / 10);
  return text("{}.{} {}", with_commas(tenths / 10), tenths % 10, mega ? "MB" : "kB");
}

RecordLabels describe_record(const walpb::Record& record, const server::ClusterPlan& plan) {
  switch (record.type) {
    case walpb::RecordType::Entry: return entry_record(record, plan);
    case walpb::RecordType::State: return state_record(record, plan);
    case walpb::RecordType::Snapshot: return snapshot_record(record);
    case walpb::RecordType::Crc:
      return {.type = "crc", .says = "the final CRC of the previous segment"};
    case walpb::RecordType::Metadata:
      return {.type = "metadata", .says = members_of(datadir::describe(record))};
  }
  return {};
}

std::string ending_text(const wal::Segment& segment, std::uint64_t file_size) {
  switch (segment.ending) {
    case wal::Ending::EndOfFile: return "end of the file";
    case wal::Ending::Zeros:
      return bytes_grouped(file_size - segment.end) + " of zeros, preallocated for records";
    case wal::Ending::Torn: return "torn: " + segment.reason;
    case wal::Ending::Damaged: return "damaged: " + segment.reason;
  }
  return {};
}

Note describe_snapshot_file(const disk::File& file) {
  const auto snapshot = wal::decode_snap(file.read(0, file.size()));
  if (!snapshot) return {.text = "unreadable: " + snapshot.error().detail, .bad = true};
  return {.text =
              text("index {}, term {}, {}, {} bytes of data, CRC \u2713", snapshot->index.value(),
                   snapshot->term.value(), counted(snapshot->conf_state.voters.size(), "voter"),
                   with_commas(snapshot->data.size()))};
}

Note describe_meta_page(const disk::File& file) {
  const Bytes head = file.read(0, 2 * backend::kPageSize);
  std::optional<backend::Meta> best;
  std::uint64_t page = 0;
  for (std::uint64_t id = 0; id < 2; ++id) {
    if (head.size() < (id + 1) * backend::kPageSize) continue;
    const auto meta = backend::decode_meta_page(
        BytesView(head).substr(id * backend::kPageSize, backend::kPageSize), backend::PageId(id));
    if (!meta || (best && best->txid > meta->txid)) continue;
    best = *meta;
    page = id;
  }
  if (!best) return {.text = "neither meta page can be read", .bad = true};
  return {.text = text("transaction {} on meta page {}, {}", best->txid, page,
                       counted(best->high_water.value(), "page"))};
}

std::string describe_meta_page(const backend::Meta& meta) {
  const std::string list = meta.freelist == backend::kNoFreelist
                               ? "no freelist stored"
                               : "freelist on page " + std::to_string(meta.freelist.value());
  return text("transaction {}, root page {}, high water {}, {}", meta.txid, meta.root.value(),
              meta.high_water.value(), list);
}

std::string page_counts(const PageFileRows& pages) {
  const auto free =
      std::ranges::count(pages.found.pages, backend::PageKind::Free, &backend::PageInfo::kind);
  return text("{}, {} free", counted(pages.found.pages.size(), "page"), free);
}

std::string describe_bucket_row(const TreeRow& row) {
  if (row.bucket.empty()) return counted(row.rows, "bucket");
  const std::string rows = counted(row.rows, "row");
  return row.is_inline ? rows + ", inline" : rows;
}

std::string describe_tree_row(const PageFileRows& pages, const TreeRow& row) {
  const std::string page = std::to_string(row.page.value());
  switch (row.kind) {
    case TreeRow::Kind::Bucket: return row.bucket.empty() ? "root bucket" : row.bucket;
    case TreeRow::Kind::Branch:
      return text("branch {}: {} {}", page, with_commas(row.rows),
                  plural(row.rows, "child", "children"));
    case TreeRow::Kind::Empty: return "empty: " + row.bucket;
    case TreeRow::Kind::Leaf: break;
  }
  return text("leaf {}: {}, {} %{}", page, counted(row.rows, row.bucket.empty() ? "bucket" : "row"),
              fill_percent(pages, row.page), span_text(pages, row));
}

std::string row_key_text(const std::string& bucket, BytesView key) {
  if (bucket == "key") {
    if (const auto row = mvcc::decode_bucket_key(key)) {
      return text("revision {0} ({0}_{1}{2})", row->revision.main, row->revision.sub,
                  row->tombstone ? "t" : "");
    }
  }
  return bytes_text(key, 20);
}

std::string describe_row(const std::string& bucket, BytesView key, BytesView value) {
  if (bucket == "key") {
    const auto row = mvcc::decode_bucket_key(key);
    const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
    if (row && pair) {
      const std::string name = bytes_text(pair->key, 96);
      if (row->tombstone) return "deleted " + name;
      return name + " = " + bytes_text(pair->value, 24);
    }
  }
  return members_of(datadir::describe_row(bucket, key, value));
}

std::string describe_restart(const sim::World& world, std::uint32_t no) {
  constexpr std::int64_t kMaxDescribedRevisions = 40;
  constexpr std::uint64_t kMaxDescribedBytes = std::uint64_t{128} * 1024;
  const server::Member& member = world.member(no);
  const disk::File* file = member.disk().find_file(datadir::kDbPath);
  if (file == nullptr || file->size() > kMaxDescribedBytes) return {};
  const bool is_long = member.up() && member.running().store.current_revision() -
                                              member.running().store.compact_revision() >
                                          kMaxDescribedRevisions;
  if (is_long) return {};
  const std::string all = script::show_member(world, no, "bucket");
  constexpr std::string_view kSign = "disk  ";
  const std::size_t at = all.find(kSign);
  if (at == std::string::npos) return {};
  std::string found(until(all.substr(at + kSign.size()), "\n"));
  for (const auto& [brief, meaning] :
       {std::pair<std::string_view, std::string_view>("key=", "revisions "),
        {" sched=- fin=-", ""},
        {" sched=", ", compaction scheduled at "},
        {" fin=-", " and none finished"},
        {" fin=", " and finished at "},
        {" ci=", ", consistent index "},
        {" authRev=", ", auth revision "},
        {"t,", " (tombstone),"},
        {"t}", " (tombstone)}"}}) {
    for (auto i = found.find(brief); i != std::string::npos;
         i = found.find(brief, i + meaning.size()))
      found.replace(i, brief.size(), meaning);
  }
  return "a restart would find: " + found;
}

}  // namespace orrery::scene
