#include "gui/scene/queries/inspect_disk.h"

#include <algorithm>

#include "base/strings/split.h"
#include "datadir/bucket_dump.h"
#include "datadir/paths.h"
#include "datadir/wal_dump.h"
#include "gui/scene/queries/backend_page_rows.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/disk_labels.h"
#include "server/member.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMaxBytes = 8192;  // of a file, shown as bytes

const disk::Disk* disk_of(const sim::World& world, const Ref& ref) {
  if (ref.member < 1 || ref.member > world.member_count()) return nullptr;
  return &world.member(ref.member).disk();
}

const disk::File* file_of(const sim::World& world, const Ref& ref) {
  const disk::Disk* disk = disk_of(world, ref);
  if (disk == nullptr) return nullptr;
  return disk->find_file(ref.kind == Ref::Kind::Page ? std::string(datadir::kDbPath) : ref.text);
}

std::string describe_value(const datadir::Tree& tree) {
  if (tree.kind == datadir::Tree::Kind::Object || tree.kind == datadir::Tree::Kind::List) return {};
  datadir::Tree bare = tree;
  bare.name = "v";
  datadir::Tree outer = datadir::object("");
  outer.add(bare);
  const std::string text(trimmed(datadir::to_text(outer)));
  return text.substr(text.find('=') + 1);
}

// A dump's tree as the inspector shows one.
InspectorNode node_of(const datadir::Tree& tree, const std::string& name) {
  InspectorNode out{.name = name, .value = describe_value(tree)};
  std::size_t i = 0;
  for (const datadir::Tree& child : tree.children) {
    out.children.push_back(node_of(child, child.name.empty() ? std::to_string(i) : child.name));
    ++i;
  }
  return out;
}

InspectorNode inspect_file(const disk::File& file, const Ref& ref) {
  InspectorNode out{.name = ref.text, .value = bytes_grouped(file.size())};
  out.children = {{"cached", bytes_grouped(file.size())},
                  {"durable", bytes_grouped(file.durable().size())},
                  {"writes not synced", std::to_string(file.pending().size())},
                  {"disk operations a crash may lose", std::to_string(file.pieces())}};
  std::size_t i = 0;
  for (const disk::FileChange& change : file.pending()) {
    if (i >= kReflectedItems) break;
    const auto* write = get_if<disk::Write>(&change);
    out.children.push_back(
        {.name = "not synced " + std::to_string(++i),
         .value = write != nullptr ? text("write of {} at {}", bytes_grouped(write->bytes.size()),
                                          with_commas(write->offset))
                                   : "size " + with_commas(get<disk::Resize>(change).size)});
  }
  return out;
}

struct FoundRecord {
  WalFile file;
  wal::Located record;
};

std::optional<FoundRecord> find_record(const sim::World& world, const Ref& ref) {
  const disk::Disk* disk = disk_of(world, ref);
  if (disk == nullptr) return std::nullopt;
  for (WalFile& wal : read_segments(*disk)) {
    if (wal.path != ref.text) continue;
    const auto& records = wal.segment.records;
    const auto at = std::ranges::find(records, ref.number, &wal::Located::offset);
    if (at == records.end()) return std::nullopt;
    wal::Located record = *at;
    return FoundRecord{.file = std::move(wal), .record = std::move(record)};
  }
  return std::nullopt;
}

BytesView frame_of(const FoundRecord& found) {
  const BytesView stored = found.file.stored;
  return stored.substr(std::min<std::size_t>(found.record.offset, stored.size()),
                       found.record.size);
}

InspectorNode inspect_record(const sim::World& world, const Ref& ref) {
  InspectorNode out{.name = "record at " + with_commas(ref.number)};
  const auto found = find_record(world, ref);
  if (!found) return {.name = out.name, .value = "not there"};
  const walpb::Record& record = found->record.record;
  const bool durable = is_durable(*file_of(world, ref), found->record.offset, frame_of(*found));
  out.value = describe_record(record, world.member(ref.member).plan()).type;
  out.children = {{"file", ref.text},
                  {"offset", with_commas(found->record.offset)},
                  {"bytes with length and padding", with_commas(found->record.size)},
                  {"chain CRC", text("{:08x}", record.crc)},
                  {"after a crash", durable ? "stays" : "may be lost"}};
  out.children.push_back(node_of(datadir::describe(record), "decoded"));
  return out;
}

InspectorNode bucket_node(const std::string& name, BytesView value);

void add_elements(InspectorNode& out, const backend::PageView& page, const std::string& bucket) {
  for (std::size_t i = 0; i < page.count(); ++i) {
    if (i >= kReflectedItems) {
      out.children.push_back({.name = "\u2026", .value = std::to_string(page.count() - i)});
      return;
    }
    const std::string key = row_key_text(bucket, page.key(i));
    if (page.is_branch()) {
      out.children.push_back(
          {.name = key, .value = "page " + std::to_string(page.child(i).value())});
    } else if (page.is_bucket(i)) {
      out.children.push_back(bucket_node(std::string(page.leaf_key(i)), page.leaf_value(i)));
    } else {
      InspectorNode row =
          node_of(datadir::describe_row(bucket, page.leaf_key(i), page.leaf_value(i)), key);
      row.value = describe_row(bucket, page.leaf_key(i), page.leaf_value(i));
      out.children.push_back(std::move(row));
    }
  }
}

// A bucket's row: where its tree begins, or the rows that lie in it.
InspectorNode bucket_node(const std::string& name, BytesView value) {
  const backend::BucketRoot root = backend::decode_bucket_root(value);
  InspectorNode out{.name = name};
  if (root.root != backend::PageId()) {
    out.value = "bucket, root page " + std::to_string(root.root.value());
    return out;
  }
  const backend::PageView page(root.inline_page.view());
  out.value = "bucket, inline, " + counted(page.count(), "row");
  add_elements(out, page, name);
  return out;
}

InspectorNode inspect_page(const disk::File& file, const Ref& ref) {
  InspectorNode out{.name = "page " + std::to_string(ref.number)};
  const PageFileRows pages = read_pages(file);
  if (ref.number >= pages.found.pages.size()) return {.name = out.name, .value = "not there"};
  const backend::PageInfo& info = pages.found.pages[ref.number];
  out.value = to_text(info.kind);
  if (info.kind == backend::PageKind::Meta) {
    const auto& meta = pages.metas[ref.number];
    if (!meta) return {.name = out.name, .value = meta.error().detail};
    InspectorNode all = reflect(out.name, *meta);
    all.value = pages.meta_in_force() == ref.number ? "meta, active" : out.value;
    return all;
  }
  out.children = {{"bucket", info.bucket.empty() ? "the root bucket" : info.bucket},
                  {"pages that follow", std::to_string(info.overflow)},
                  {"elements", std::to_string(info.count)}};
  const bool tree = info.kind == backend::PageKind::Branch || info.kind == backend::PageKind::Leaf;
  if (!tree || !pages.readable()) return out;
  out.children.push_back({"full", std::to_string(fill_percent(pages, info.id)) + " %"});
  InspectorNode rows{.name = "rows", .value = counted(info.count, "element")};
  add_elements(rows, pages.found.file.page(info.id), info.bucket);
  out.children.push_back(std::move(rows));
  return out;
}

}  // namespace

InspectorNode inspect_disk(const sim::World& world, const Ref& ref) {
  if (ref.kind == Ref::Kind::Record) return inspect_record(world, ref);
  const disk::File* file = file_of(world, ref);
  if (file == nullptr) return {.name = ref.text, .value = "not there"};
  return ref.kind == Ref::Kind::Page ? inspect_page(*file, ref) : inspect_file(*file, ref);
}

Bytes disk_bytes(const sim::World& world, const Ref& ref) {
  if (ref.kind == Ref::Kind::Record) {
    const auto found = find_record(world, ref);
    return found ? Bytes(frame_of(*found)) : Bytes();
  }
  const disk::File* file = file_of(world, ref);
  if (file == nullptr) return {};
  if (ref.kind == Ref::Kind::Page) {
    return file->read(ref.number * backend::kPageSize, backend::kPageSize);
  }
  return file->read(0, std::min<std::uint64_t>(file->stored_size(), kMaxBytes));
}

}  // namespace orrery::scene
