// Reads the bands about a member's store: its keys, records, key index, buffers, pages and files.
#include <algorithm>
#include <map>

#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "gui/scene/diagram/bands.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "proto/codec.h"
#include "replay/open_reads.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMostRecordCells = 8;

std::string revision_label(mvcc::Revision revision) {
  return revision.sub == 0 ? text("{}", revision.main) : mvcc::to_text(revision);
}

DiagramCell record_cell(BytesView key, BytesView value) {
  const mvcc::BucketKey row = mvcc::decode_bucket_key(key).value_or(mvcc::BucketKey{});
  const auto pair = mvccpb::decode<mvccpb::KeyValue>(value).value_or(mvccpb::KeyValue{});
  return {.text = row.tombstone ? text("{} deleted", bytes_text(pair.key, 16)) : pair_label(pair),
          .above = "rev " + revision_label(row.revision)};
}

DiagramBand with_last_cells(DiagramBand band, const char* if_empty) {
  if (band.cells.empty())
    band.cells.push_back({.text = if_empty, .tone = DiagramCell::Tone::Absent});
  if (band.cells.size() <= kMostRecordCells) return band;
  const std::size_t earlier = band.cells.size() - kMostRecordCells / 2;
  band.cells.erase(band.cells.begin() + 1, band.cells.end() - kMostRecordCells / 2);
  band.cells.front() = {.text = text("{} more", earlier), .tone = DiagramCell::Tone::Absent};
  return band;
}

DiagramBand band_of_rows(std::string label, std::string detail, const backend::BucketRows& rows) {
  DiagramBand band{.label = std::move(label), .detail = std::move(detail)};
  for (const auto& [key, value] : rows[static_cast<std::size_t>(backend::Bucket::Key)]) {
    if (value) band.cells.push_back(record_cell(key.view(), value->view()));
  }
  return with_last_cells(std::move(band), "empty");
}

// The file as a restart would find it, if the member is down.
std::optional<backend::Backend> backend_of(const server::Member& member) {
  if (member.up()) return member.running().backend;
  const disk::File* file = member.disk().find_file(datadir::kDbPath);
  if (file == nullptr) return std::nullopt;
  auto opened = backend::Backend::open(cached_blocks(*file));
  return opened ? std::optional(*std::move(opened)) : std::nullopt;
}

// Collects the pages of the bucket `key` in several commits, which share most of them.
class PageTrees {
 public:
  void add(const backend::PageFile& file, const std::string& owner, DiagramCell::Tone tone) {
    const auto& root = file.root_of(backend::Bucket::Key);
    if (root && root->root != backend::PageId()) add_page(file, root->root, owner, tone);
  }

  DiagramBand roots{.label = "Branch pages", .detail = "of the bucket \"key\""};
  DiagramBand leaves{.label = "Leaf pages"};

 private:
  void add_page(const backend::PageFile& file, backend::PageId id, const std::string& parent,
                DiagramCell::Tone tone) {
    const backend::PageView page = file.page(id);
    std::vector<DiagramCell>& cells = page.is_leaf() ? leaves.cells : roots.cells;
    const std::string name = text("page {}", id.value());
    const auto known = std::ranges::find(cells, name, &DiagramCell::id);
    if (known != cells.end()) return known->parents.push_back(parent);
    cells.push_back(
        {.text = name, .detail = contents_of(page), .tone = tone, .id = name, .parents = {parent}});
    for (std::size_t i = 0; page.is_branch() && i < page.count(); ++i)
      add_page(file, page.child(i), name, tone);
  }

  static std::string contents_of(backend::PageView page) {
    if (!page.is_leaf()) return text("{} children", page.count());
    if (page.count() == 0) return "empty";
    const auto first = mvcc::decode_bucket_key(page.leaf_key(0));
    const auto last = mvcc::decode_bucket_key(page.leaf_key(page.count() - 1));
    if (!first || !last) return "other data";
    return text("rev {} to {}", first->revision.main, last->revision.main);
  }
};

std::string page_numbers(const std::vector<std::uint64_t>& pages) {
  if (pages.empty()) return "none";
  return text("{} {}", pages.size() == 1 ? "page" : "pages", explain::pages_text(pages));
}

const server::CommitFrame* running_commit(const server::VolatileState& memory) {
  return memory.commit.commit ? &*memory.commit.commit : nullptr;
}

// The tree that the commit under way will install.
void add_next_tree(const server::VolatileState& memory, DiagramBand& metas, PageTrees& trees) {
  using Phase = server::CommitFrame::Phase;
  const server::CommitFrame* frame = running_commit(memory);
  if (frame == nullptr || !memory.backend.is_committing() || frame->phase == Phase::WritePages)
    return;
  backend::Backend next = memory.backend;
  next.finish_commit();
  const bool has_meta = frame->phase == Phase::SyncMeta;
  metas.cells.push_back({.text = text("commit {}", frame->plan.txid),
                         .detail = has_meta ? "not synced" : "not written",
                         .is_tentative = true,
                         .id = "next"});
  trees.add(next.committed(), "next", DiagramCell::Tone::Changed);
}

}  // namespace

Diagram key_bands(const BandSource& source) {
  Diagram out;
  for (const std::uint32_t no : source.members()) {
    const server::Member& member = source.world().member(no);
    DiagramBand band{.label = text("n{}'s store", no)};
    if (!member.up()) {
      out.push_back(band_of_stopped(band.label, member));
      continue;
    }
    const server::VolatileState& memory = member.running();
    const std::int64_t revision = memory.store.current_revision();
    band.detail = text("revision {}", revision);
    for (const auto& [key, history] : memory.store.index().keys()) {
      const auto pair =
          memory.store.find(memory.backend, backend::View::Read, key.view(), revision);
      if (pair && *pair) band.cells.push_back({.text = pair_label(**pair)});
    }
    out.push_back(with_last_cells(std::move(band), "no keys"));
  }
  return out;
}

Diagram record_bands(const BandSource& source) {
  Diagram out;
  for (const std::uint32_t no : source.members()) {
    const server::Member& member = source.world().member(no);
    DiagramBand band{.label = text("n{}'s records", no), .detail = "by revision"};
    const auto backend = backend_of(member);
    if (!backend) continue;
    const std::int64_t visible =
        member.up() ? member.running().store.current_revision() : INT64_MAX;
    for (auto at = backend->seek(backend::View::Batch, backend::Bucket::Key, {}); at.valid();
         at.next()) {
      band.cells.push_back(record_cell(at.key(), at.value()));
      band.cells.back().is_tentative = mvcc::decode_bucket_key(at.key())->revision.main > visible;
      if (band.cells.back().is_tentative) band.note = "not visible yet";
    }
    if (!member.up()) {
      band.detail = "on disk; it is down";
    } else if (member.running().store.compact_revision() > 0) {
      band.detail = text("compacted at {}", member.running().store.compact_revision());
    }
    out.push_back(with_last_cells(std::move(band), "no records"));
  }
  return out;
}

Diagram index_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  if (!member.up()) return {band_of_stopped("Key index", member)};
  DiagramBand band{.label = "Key index", .detail = "in memory"};
  for (const auto& [key, history] : member.running().store.index().keys()) {
    for (std::size_t i = 0; i < history.generations().size(); ++i) {
      std::vector<std::string> revisions;
      for (const mvcc::Revision one : history.generations()[i].revisions)
        revisions.push_back(revision_label(one));
      if (revisions.empty()) continue;
      const bool is_closed = i + 1 < history.generations().size();
      band.cells.push_back(
          {.text = text("{} \u2192 {}", bytes_text(key.view(), 16), joined(revisions, ", ")),
           .detail = is_closed ? "deleted at " + revisions.back() : "alive"});
    }
  }
  return {with_last_cells(std::move(band), "no keys")};
}

Diagram buffer_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  if (!member.up()) return {band_of_stopped("Backend", member)};
  const backend::Backend& backend = member.running().backend;
  Diagram out{band_of_rows("Batch", "only the writer sees it", backend.batch()),
              band_of_rows("Read buffer", "readers look here first", backend.read_buffer())};
  DiagramBand file{.label = "bbolt file", .detail = "committed to disk"};
  for (auto at = backend::TreeCursor::seek(backend.committed(), backend::Bucket::Key); at.valid();
       at.next())
    file.cells.push_back(record_cell(at.key(), at.value()));
  out.push_back(with_last_cells(std::move(file), "no records"));
  for (const auto& [no, handler] : member.running().handlers) {
    if (held_read_of(handler) == nullptr) continue;
    const mvcc::ReadTxn& txn = held_read_of(handler)->txn;
    out.push_back(band_of_rows(text("Read at rev {}", txn.revision), "its copy of the buffer",
                               txn.tx.buffer()));
  }
  return out;
}

Diagram page_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  if (!member.up()) return {band_of_stopped("Pages", member)};
  const server::VolatileState& memory = member.running();
  const backend::PageFile& file = memory.backend.committed();
  DiagramBand metas{.label = "Meta page"};
  PageTrees trees;
  metas.cells.push_back({.text = text("commit {}", file.meta.txid),
                         .detail = "in force",
                         .is_strong = true,
                         .id = "now"});
  trees.add(file, "now", DiagramCell::Tone::Plain);
  add_next_tree(memory, metas, trees);
  for (const auto& [no, handler] : memory.handlers) {
    if (held_read_of(handler) == nullptr) continue;
    const backend::PageFile& old = held_read_of(handler)->txn.tx.file();
    metas.cells.push_back(
        {.text = "open read", .detail = text("commit {}", old.meta.txid), .id = "read"});
    trees.add(old, "read", DiagramCell::Tone::Plain);
  }
  DiagramBand unused{.label = "Unused pages", .begins_group = true};
  // A commit under way has taken some of the free pages.
  backend::Backend next = memory.backend;
  if (metas.cells.size() > 1 && metas.cells[1].id == "next") next.finish_commit();
  std::vector<std::uint64_t> free;
  for (std::uint64_t id = 0; id < file.meta.high_water.value(); ++id) {
    const backend::PageId page(id);
    if (memory.backend.free_list().is_free(page) && next.free_list().is_free(page))
      free.push_back(id);
  }
  unused.cells = {
      {.text = page_numbers(free), .detail = "free"},
      {.text = page_numbers(explain::pinned_pages(memory.backend)), .detail = "kept for a read"}};
  if (trees.roots.cells.empty()) return {metas, trees.leaves, unused};
  return {metas, trees.roots, trees.leaves, unused};
}

Diagram saved_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  DiagramBand band{.label = text("On n{}'s disk", member.no())};
  raftpb::HardState state;
  for (const WalFile& file : read_segments(member.disk())) {
    for (const wal::Located& one : file.segment.records) {
      if (one.record.type == walpb::RecordType::State)
        state = raftpb::decode<raftpb::HardState>(one.record.data).value_or(state);
    }
  }
  band.cells.push_back({.text = text("{}", state.commit.value()), .above = "commit index"});
  const auto backend = backend_of(member);
  const auto bytes =
      backend ? backend::find_row(backend->committed(), backend::Bucket::Meta, "consistent_index")
              : std::nullopt;
  std::uint64_t index = 0;
  for (const char byte : bytes.value_or(BytesView()))
    index = index << 8U | static_cast<unsigned char>(byte);
  band.cells.push_back({.text = text("{}", index), .above = "consistent index"});
  return {band};
}

Diagram hash_bands(const BandSource& source) {
  DiagramBand band{.label = "Hash of the last compaction"};
  for (const std::uint32_t no : source.members()) {
    const server::VolatileState* memory = sim::find_running(source.world(), no);
    const bool has_hash = memory != nullptr && !memory->store.compaction_hashes().empty();
    band.cells.push_back(
        {.text = has_hash ? text("{:08x}", memory->store.compaction_hashes().back().hash) : "none",
         .above = text("n{}", no)});
  }
  return {band};
}

Diagram file_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  DiagramBand band{.label = text("n{}'s files", member.no()), .detail = "in member/snap"};
  for (const std::string& name : member.disk().list("member/snap")) {
    DiagramCell cell{.text = name};
    // The names of snapshots end with their index, in 16 hexadecimal digits.
    if (const std::size_t dot = name.find(".snap"); dot != std::string::npos && dot >= 16) {
      cell.text = name.substr(dot);
      cell.detail = text("entry {}", whole_number(name.substr(dot - 16, 16), 16).value_or(0));
    }
    cell.is_tentative = !name_is_durable(member.disk(), "member/snap/" + name);
    if (cell.is_tentative) cell.detail = "name not synced";
    band.cells.push_back(std::move(cell));
  }
  return {band};
}

}  // namespace orrery::scene
