#include "gui/scene/debugger/revision_window.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "datadir/paths.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/entry_effects.h"
#include "mvcc/compaction_meta.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "server/member.h"
#include "sim/invariants/acknowledged_writes.h"
#include "sim/student_function.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using RecordState = KeyRecord::State;
using RecentKeys = std::vector<std::pair<mvcc::Revision, const Blob*>>;

constexpr std::int64_t kScannedPending = 1'000;  // revisions
constexpr std::size_t kSpareKeys = 64;           // that are scanned beyond those with a row
constexpr std::int64_t kScannedPerKey = 4;  // revisions, before sorting the whole index is cheaper

// The key's last record at or before a revision, as far as the index knows it.
std::optional<KeyRecord> indexed_record(const mvcc::KeyIndex& index, std::int64_t at) {
  const Sequence<mvcc::Generation>& generations = index.generations();
  for (std::size_t g = generations.size(); g > 0; --g) {
    const mvcc::Generation& generation = generations[g - 1];
    if (generation.empty() || generation.revisions.front().main > at) continue;
    std::size_t low = 0;
    for (std::size_t high = generation.revisions.size(); high - low > 1;) {
      const std::size_t middle = (low + high) / 2;
      (generation.revisions[middle].main <= at ? low : high) = middle;
    }
    const std::size_t later = generation.revisions.size() - 1 - low;
    return KeyRecord{.revision = generation.revisions[low].main,
                     .tombstone = later == 0 && g < generations.size(),
                     .version = generation.version - static_cast<std::int64_t>(later)};
  }
  return std::nullopt;
}

KeyRecord record_of(const mvccpb::KeyValue& change, RecordState state) {
  return {.revision = change.mod_revision,
          .tombstone = mvcc::is_tombstone(change),
          .version = change.version,
          .value = change.value,
          .state = state};
}

StoredRecords read_stored_records(const disk::File& file) {
  auto opened = backend::Backend::open(cached_blocks(file));
  if (!opened) return {};
  StoredRecords out{*std::move(opened)};
  const auto add = [&](BytesView key, BytesView value) {
    const auto row = mvcc::decode_bucket_key(key);
    auto change = mvccpb::decode<mvccpb::KeyValue>(value);
    if (!row || !change) return;
    out.newest = change->mod_revision = row->revision.main;  // a tombstone stores only its key
    out.by_key[change->key].push_back(record_of(*change, RecordState::Stored));
  };
  out.backend->range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({1, 0}), {},
                     0, add);
  return out;
}

// Adds the key's records in the window from `first` to `last`, and its last one before it.
void add_stored_records(KeyLine& row, const std::vector<KeyRecord>& stored, std::int64_t first,
                        std::int64_t last) {
  auto at = std::ranges::lower_bound(stored, first, {}, &KeyRecord::revision);
  if (at != stored.begin()) row.earlier = *(at - 1);
  for (; at != stored.end() && at->revision <= last; ++at)
    row.records.try_emplace(at->revision, *at);
}

const mvcc::CompactionJob* running_job(const server::VolatileState* memory) {
  return memory == nullptr || memory->compact.jobs.empty() ? nullptr
                                                           : &memory->compact.jobs.front().job;
}

// A compaction has a bar of its own.
const narration::StateChange* change_to_mark(const Scene& scene) {
  ShownChanges changes = shown_changes(scene, ChangeView::Revisions);
  std::erase_if(changes, [](const narration::StateChange* one) {
    return one->as<narration::RevisionsCompacted>() != nullptr;
  });
  return scene.view.filter.empty() ? main_change(changes) : nullptr;
}

bool has_record(const backend::Backend& backend, const mvccpb::KeyValue& record,
                std::size_t per_revision) {
  return std::ranges::count(changes_of(backend, record.mod_revision, per_revision), record.key,
                            &mvccpb::KeyValue::key) > 0;
}

void keep_newest(RecentKeys& keys, std::size_t count) {
  const auto end = keys.begin() + static_cast<std::ptrdiff_t>(std::min(count, keys.size()));
  std::partial_sort(keys.begin(), end, keys.end(),
                    [](const auto& a, const auto& b) { return a.first > b.first; });
  keys.erase(end, keys.end());
}

void add_missing_records(KeyLine& row, const std::map<std::int64_t, KeyRecord>& missing,
                         std::int64_t first, std::int64_t last) {
  for (const auto& [revision, record] : missing) {
    if (revision < first) row.earlier = record;
    if (revision >= first && revision <= last) row.records.try_emplace(revision, record);
  }
}

}  // namespace

RevisionWindow::RevisionWindow(const Scene& scene, const SelectionLinks& links)
    : scene_(scene),
      links_(links),
      memory_(sim::find_running(scene.now, scene.member)),
      before_(sim::find_running(scene.before, scene.member)),
      change_(change_to_mark(scene)),
      filter_(parse_key_text(scene.view.filter)) {
  const auto* txn = compared<TxnCompare>(scene);
  if (txn != nullptr && scene.comparison->held && filter_.empty()) passed_ = &txn->finding;
  if (memory_ != nullptr) {
    backend_ = &memory_->backend;
    newest_ = newest_revision(*memory_);
    compacted_ = std::max<std::int64_t>(0, memory_->store.compact_revision());
  } else if (scene.member <= scene.now.member_count()) {
    read_from_disk();
  }
  newest_before_ = before_ == nullptr ? newest_ : newest_revision(*before_);
  last_possible_ = newest_;
  if (memory_ != nullptr) find_missing_writes();
  if (backend_ != nullptr) {
    compaction_ =
        compaction_progress(scene, *backend_, job() != nullptr ? job()->revision : compacted_);
  }
}

void RevisionWindow::read_from_disk() {
  const disk::File* file = scene_.now.member(scene_.member).disk().find_file(datadir::kDbPath);
  if (file == nullptr) return;
  static Memo<StoredRecords, 2> memo;
  on_disk_ = memo.get(file->digest(), [&] { return read_stored_records(*file); });
  if (!on_disk_->backend) return;
  backend_ = &*on_disk_->backend;
  const auto scheduled = mvcc::read_meta_revision(*backend_, mvcc::kScheduledCompactRev);
  compacted_ = scheduled ? scheduled->value_or(0) : 0;
  newest_ = std::max(on_disk_->newest, compacted_);
}

void RevisionWindow::find_missing_writes() {
  for (const AcknowledgedWriteStatus& write : lost_writes(scene_.now, scene_.member)) {
    const mvccpb::KeyValue& kv = write.event.kv;
    missing_[kv.key][kv.mod_revision] = {.revision = kv.mod_revision,
                                         .tombstone = write.event.type == mvccpb::EventType::Delete,
                                         .value = kv.value,
                                         .state = RecordState::Missing};
    last_possible_ = std::max(last_possible_, kv.mod_revision);
  }
}

std::size_t RevisionWindow::key_count() const {
  return memory_ != nullptr ? memory_->store.index().size() : on_disk_->by_key.size();
}

const mvcc::CompactionJob* RevisionWindow::job() const {
  return running_job(memory_);
}

std::uint64_t RevisionWindow::pending_count() const {
  const std::vector<mvcc::Revision>& keep = job()->keep.sorted();
  const auto kept_ahead =
      static_cast<std::size_t>(keep.end() - std::ranges::lower_bound(keep, job()->next));
  const std::size_t ahead = backend_->range(
      backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes(job()->next),
      mvcc::BucketKeyBytes({job()->revision + 1, 0}), 0, [](BytesView, BytesView) {});
  return ahead - std::min(ahead, kept_ahead);
}

const narration::CompareFailed* RevisionWindow::compare() const {
  if (const auto* txn = compared<TxnCompare>(scene_); txn != nullptr && filter_.empty())
    return &txn->finding;
  return change_ == nullptr ? nullptr : change_->as<narration::CompareFailed>();
}

// The revision of the read or the compare; 0 if there is none. The comparison is asked first, because the headline
// states it even while the run's changes are not known, as after a long command.
std::int64_t RevisionWindow::marked_revision() const {
  if (const auto* choice = compared<RecordChoice>(scene_)) return choice->revision;
  if (const auto* bound = compared<ReadBound>(scene_)) return bound->revision;
  if (compare() != nullptr) return compare()->record ? compare()->record->mod_revision : 0;
  const auto* read = change_ == nullptr ? nullptr : change_->as<narration::RevisionRead>();
  return read == nullptr ? 0 : read->revision;
}

// The revision that the sentence names, or else the one that the step wrote or read; 0 if there is none.
std::int64_t RevisionWindow::subject_revision() const {
  if (const auto* named = scene_.evidence.find(narration::NamedItem::Kind::Revision))
    return static_cast<std::int64_t>(named->number);
  return newest_ > newest_before_ ? newest_ : marked_revision();
}

// The revision at which the window should end. It is the same for all of a compaction, whose bar shows the progress.
std::int64_t RevisionWindow::followed_revision(std::int64_t columns) const {
  if (newest_ > newest_before_) return last_possible_;
  std::int64_t changed = marked_revision();
  if (changed == 0 && compaction_) changed = compaction_->revision;
  return changed == 0 || changed + columns > last_possible_ ? last_possible_ : changed + 1;
}

// The revision that the sentence names takes precedence over the one that the step wrote.
std::int64_t RevisionWindow::window_end(std::int64_t columns) const {
  const std::int64_t end = std::min(followed_revision(columns), last_possible_);
  const narration::NamedItem* named = scene_.evidence.find(narration::NamedItem::Kind::Revision);
  if (named == nullptr) return end;
  const auto revision = static_cast<std::int64_t>(named->number);
  return revision > end - columns && revision <= end ? end : revision + (columns - 1) / 2;
}

bool RevisionWindow::keep_columns() {
  const Framing* held = scene_.held_framing();
  if (held == nullptr || held->columns.empty() || scene_.view.column || is_filtered()) return false;
  const std::int64_t first = held->columns.front();
  // One slot stands for the earlier revisions, if there are any.
  const std::int64_t last = std::min(first + held->slots - (first > 2 ? 2 : 1), last_possible_);
  const std::int64_t subject = std::min(subject_revision(), last_possible_);
  if (last < first || (subject > 1 && (subject < first || subject > last))) return false;
  first_ = first;
  last_ = last;
  return true;
}

void RevisionWindow::offer(const Blob& key) {
  if (matches_filter(key, filter_) && offered_.insert(key).second) order_.push_back(key);
}

// The key that the step wrote last comes first.
void RevisionWindow::offer_touched_keys(std::size_t max_rows) {
  if (memory_ == nullptr || before_ == nullptr || newest_ < newest_before_) return;
  RecentKeys touched;
  difference(before_->store.index().keys(), memory_->store.index().keys(),
             [&](const mvcc::IndexKey& key, const mvcc::KeyIndex* old, const mvcc::KeyIndex* now) {
               if (now == nullptr || (old != nullptr && old->modified() == now->modified())) return;
               if (now->modified().main <= last_)
                 touched.emplace_back(now->modified(), &key.blob());
             });
  keep_newest(touched, max_rows);
  if (touched.empty() || scene_.view.column) return;

  for (const auto& [revision, key] : touched) offer(*key);
}

void RevisionWindow::offer_keys_of_change(std::size_t max_rows) {
  if (memory_ == nullptr) return;
  const mvcc::TreeIndex::Map& keys = memory_->store.index().keys();
  if (compare() != nullptr) {
    if (keys.contains(mvcc::KeyQuery(compare()->key))) offer(compare()->key);
    return;
  }
  const auto* choice = compared<RecordChoice>(scene_);
  if (choice != nullptr && keys.contains(mvcc::KeyQuery(choice->key))) offer(choice->key);
  const auto* read = change_ == nullptr ? nullptr : change_->as<narration::RevisionRead>();
  if (read == nullptr) return;
  const Interval range = interval_of(read->key, read->range_end);
  auto at = keys.lower_bound(mvcc::KeyQuery(range.begin));
  for (std::size_t i = 0; i < max_rows && at != keys.end() && range.holds(at->first.view());
       ++i, ++at)
    offer(at->first.blob());
}

// It still has the records that are shown as gone. Null if no compaction is news.
const backend::Backend* RevisionWindow::backend_before_compaction() const {
  return compaction_ && compaction_->origin ? &*compaction_->origin : nullptr;
}

KeyRecord RevisionWindow::ghost_of(const mvccpb::KeyValue& change, std::size_t per_revision) const {
  KeyRecord out = record_of(change, RecordState::Gone);
  const bool began_since = before_ != nullptr && before_->store.compact_revision() < compacted_;
  out.has_just_gone =
      began_since || (before_ != nullptr && has_record(before_->backend, change, per_revision));
  return out;
}

void RevisionWindow::scan_window(std::size_t per_revision) {
  const backend::Backend* uncompacted = backend_before_compaction();
  for (const std::int64_t revision : columns_ | std::views::reverse) {
    for (const mvccpb::KeyValue& change : changes_of(*backend_, revision, per_revision)) {
      scanned_[change.key][revision] = record_of(change, state_of(change.key, revision));
      offer(change.key);
    }
    if (uncompacted == nullptr || revision > compacted_) continue;
    for (const mvccpb::KeyValue& change : changes_of(*uncompacted, revision, per_revision)) {
      const mvcc::KeyIndex* index =
          memory_ == nullptr ? nullptr : memory_->store.index().find_key(change.key);
      const auto still = index == nullptr ? std::nullopt : indexed_record(*index, revision);
      if (still && still->revision == revision) continue;
      scanned_[change.key].try_emplace(revision, ghost_of(change, per_revision));
      offer(change.key);
    }
  }
}

// After a compaction's index pass, only the bucket has the records that it has yet to delete, and only the earlier
// backend has those that it has deleted.
void RevisionWindow::scan_before_window(std::size_t per_revision) {
  if (!compaction_) return;
  const backend::Backend* earlier = backend_before_compaction();
  const std::int64_t last = std::min(first_ - 1, compaction_->revision);
  for (std::int64_t at = last; at > std::max<std::int64_t>(1, last - kScannedPending); --at) {
    for (const mvccpb::KeyValue& change :
         changes_of(earlier != nullptr ? *earlier : *backend_, at, per_revision)) {
      if (uncompacted_.size() == per_revision + kSpareKeys) return;
      if (uncompacted_.contains(change.key) || !matches_filter(change.key, filter_)) continue;
      uncompacted_.emplace(change.key, has_record(*backend_, change, per_revision)
                                           ? record_of(change, state_of(change.key, at))
                                           : ghost_of(change, per_revision));
      offer(change.key);
    }
  }
}

// The bucket is ordered by revision, so the keys that changed just before the window are cheap to
// find. Only a filter or a few very busy keys make it necessary to go through the index.
void RevisionWindow::offer_recent_keys(std::size_t max_rows) {
  const std::int64_t floor = first_ - kScannedPerKey * static_cast<std::int64_t>(max_rows);
  for (std::int64_t at = first_ - 1; at > 1 && at >= floor && order_.size() < max_rows; --at) {
    for (const mvccpb::KeyValue& change : changes_of(*backend_, at, max_rows)) offer(change.key);
  }
  if (memory_ == nullptr) return offer_stored_keys(max_rows);
  const mvcc::TreeIndex::Map& keys = memory_->store.index().keys();
  const auto is_unindexed = [&](const Blob& key) { return !keys.contains(mvcc::KeyQuery(key)); };
  row_total_ = keys.size() + static_cast<std::size_t>(std::ranges::count_if(order_, is_unindexed));
  if (filter_.empty() && order_.size() >= max_rows) return;
  RecentKeys rest;
  for (const auto& [key, index] : keys) {
    if (matches_filter(key.view(), filter_) && !offered_.contains(key.blob())) {
      rest.emplace_back(index.modified(), &key.blob());
    }
  }
  row_total_ = order_.size() + rest.size();
  keep_newest(rest, max_rows);
  for (const auto& [revision, key] : rest) offer(*key);
}

void RevisionWindow::offer_stored_keys(std::size_t max_rows) {
  row_total_ = std::max(order_.size(), on_disk_->by_key.size());
  if (filter_.empty() && order_.size() >= max_rows) return;
  RecentKeys rest;
  for (const auto& [key, records] : on_disk_->by_key) {
    if (matches_filter(key, filter_) && !offered_.contains(key)) {
      rest.emplace_back(mvcc::Revision{records.back().revision, 0}, &key);
    }
  }
  row_total_ = order_.size() + rest.size();
  keep_newest(rest, max_rows);
  for (const auto& [revision, key] : rest) offer(*key);
}

// A key's history may lie far apart among the writes of other keys.
void RevisionWindow::choose_matching_columns(std::size_t count) {
  const std::int64_t end = scene_.view.column.value_or(last_possible_);
  std::set<std::int64_t> revisions;
  for (const auto& [key, index] : memory_->store.index().keys()) {
    if (!matches_filter(key.view(), filter_)) continue;
    for (auto one = indexed_record(index, end); one;
         one = indexed_record(index, one->revision - 1)) {
      if (revisions.size() == count && one->revision <= *revisions.begin()) break;
      revisions.insert(one->revision);
      if (revisions.size() > count) revisions.erase(revisions.begin());
    }
  }
  if (revisions.empty()) return;
  columns_.assign(revisions.begin(), revisions.end());
  first_ = columns_.front();
  last_ = columns_.back();
}

void RevisionWindow::choose(std::int64_t columns, std::size_t rows) {
  const bool holds = keep_columns();
  if (!holds) {
    const std::int64_t end = scene_.view.column.value_or(window_end(columns));
    last_ = std::min(std::max(end, columns + 1), last_possible_);
    first_ = std::max<std::int64_t>(2, last_ - columns + 1);
  }
  for (std::int64_t revision = first_; revision <= last_; ++revision) columns_.push_back(revision);
  if (is_filtered()) choose_matching_columns(static_cast<std::size_t>(columns));
  const auto scrolled = static_cast<std::size_t>(scene_.view.row.value_or(0));
  const std::size_t known =
      memory_ == nullptr ? static_cast<std::size_t>(newest_) : memory_->store.index().size();
  const std::size_t max_rows = std::min(scrolled, known) + rows;
  offer_touched_keys(max_rows);
  for (const auto& [key, records] : missing_) offer(key);
  offer_keys_of_change(rows);
  scan_window(max_rows);
  scan_before_window(max_rows);
  offer_recent_keys(max_rows);
  first_row_ = std::min(scrolled, order_.size() - std::min(order_.size(), rows));
  const std::size_t end = std::min(order_.size(), first_row_ + rows);
  for (std::size_t i = first_row_; i < end; ++i) rows_.push_back(make_row(order_[i]));
  std::vector<Blob> wanted = wanted_keys();
  // The first row has the key that the step wrote or read.
  reveal_keys(wanted, rows, true);
  if (holds && !scene_.view.row) {
    for (const std::string& key : scene_.held_framing()->keys) wanted.emplace_back(key);
    reveal_keys(wanted, rows, newest_ > newest_before_ || has_mark());
  }
  if (!rows_.empty()) main_key_ = rows_.front().key;
  std::ranges::sort(rows_, {}, [](const KeyLine& row) { return row.key.view(); });
}

const KeyLine& RevisionWindow::main_row() const {
  return *std::ranges::find(rows_, main_key_, &KeyLine::key);
}

// The selected key and the named ones.
std::vector<Blob> RevisionWindow::wanted_keys() const {
  std::vector<Blob> out;
  if (!links_.keys.empty()) out.push_back(links_.keys.front());
  for (const narration::NamedItem& one : scene_.evidence.items) {
    if (one.kind == narration::NamedItem::Kind::Key && !scene_.view.row) out.emplace_back(one.text);
  }
  return out;
}

// The keys take the last rows of other keys if they would be out of sight.
void RevisionWindow::reveal_keys(const std::vector<Blob>& keys, std::size_t rows,
                                 bool keeps_first_row) {
  const auto is_spare = [&](const KeyLine& row) { return std::ranges::count(keys, row.key) == 0; };
  for (const Blob& key : keys) {
    if (!matches_filter(key, filter_) || std::ranges::count(rows_, key, &KeyLine::key) > 0)
      continue;
    KeyLine row = make_row(key);
    if (row.index == nullptr && !row.earlier && row.records.empty()) continue;
    if (rows_.size() == rows) {
      const auto end = rows_.rend() - (keeps_first_row ? 1 : 0);
      const auto spare = std::find_if(rows_.rbegin(), end, is_spare);
      if (spare == end) return;
      rows_.erase(spare.base() - 1);
    }
    rows_.push_back(std::move(row));
  }
}

RecordState RevisionWindow::state_of(const Blob& key, std::int64_t revision) const {
  if (job() == nullptr || revision > job()->revision) return RecordState::Stored;
  // Before the index pass there is no keep set, but the store can tell what it will contain.
  const sim::FunctionScope with_student_function(scene_.now);
  const mvcc::KeepSet keep = memory_->store.preview_compaction(key, job()->revision);
  const std::vector<mvcc::Revision>& kept = keep.sorted();
  const bool is_kept = std::ranges::find(kept, revision, &mvcc::Revision::main) != kept.end();
  return is_kept ? RecordState::Kept : RecordState::Pending;
}

KeyRecord RevisionWindow::record_at(const KeyLine& row, std::int64_t revision) const {
  KeyRecord out = indexed_record(*row.index, revision).value_or(KeyRecord());
  if (out.revision == 0) return out;
  out.state = state_of(row.key, out.revision);
  const auto stored = memory_->store.find(*backend_, backend::View::Batch, row.key, out.revision);
  if (stored && *stored) out.value = (*stored)->value;
  return out;
}

KeyLine RevisionWindow::make_row(const Blob& key) const {
  KeyLine row{.key = key,
              .index = memory_ == nullptr ? nullptr : memory_->store.index().find_key(key)};
  if (const auto found = scanned_.find(key); found != scanned_.end()) row.records = found->second;
  if (const auto found = missing_.find(key); found != missing_.end()) {
    add_missing_records(row, found->second, first_, last_);
  }
  row.touched =
      std::ranges::any_of(row.records, [](const auto& one) { return one.second.has_just_gone; });
  if (on_disk_ != nullptr && on_disk_->by_key.contains(key)) {
    add_stored_records(row, on_disk_->by_key.at(key), first_, last_);
  }
  const auto old_record = uncompacted_.find(key);
  const bool has_indexed = row.index != nullptr && indexed_record(*row.index, first_ - 1);
  if (old_record != uncompacted_.end() && !has_indexed && !row.earlier)
    row.earlier = old_record->second;
  if (row.index == nullptr) return row;
  const mvcc::KeyIndex* old = before_ == nullptr ? row.index : before_->store.index().find_key(key);
  row.touched = row.touched || old == nullptr || old->modified() != row.index->modified();
  for (KeyRecord one = record_at(row, last_); one.revision >= first_;
       one = record_at(row, one.revision - 1)) {
    row.records.try_emplace(one.revision, one);
  }
  const bool is_selected = links_.revision > 0 && links_.revision < first_ && links_.has_key(key);
  KeyRecord earlier = record_at(row, is_selected ? links_.revision : first_ - 1);
  if (earlier.revision == 0) earlier = record_at(row, first_ - 1);
  if (earlier.revision != 0 && !row.earlier) row.earlier = earlier;
  return row;
}

}  // namespace orrery::scene
