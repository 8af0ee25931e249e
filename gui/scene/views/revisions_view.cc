// Keys down, revisions across: every put and every deletion that the store still knows.
#include <algorithm>
#include <set>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/queries/look_up.h"
#include "gui/scene/views/key_summary.h"
#include "gui/scene/views/views.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::scene {
namespace {

using Keys = mvcc::TreeIndex::Map;

constexpr std::size_t kNewestWrites = 24;  // the newest, looked for

struct RevisionCell {
  mvcc::Revision revision;
  bool tombstone = false;
};

std::vector<RevisionCell> cells_of(const mvcc::Generation& generation, bool closed) {
  std::vector<RevisionCell> out;
  for (const mvcc::Revision& revision : generation.revisions) out.push_back({revision, false});
  if (closed && !out.empty()) out.back().tombstone = true;
  return out;
}

class RevisionPainter {
 public:
  explicit RevisionPainter(const Scene& scene) : scene_(scene) {
    const double scale = scene.metrics.percent / 100.0;
    row_ = 34 * scale;
    left_ = 130 * scale;
    pace_ = 74 * scale;
    head_ = 40 * scale;
    if (const auto* run = scene.running(scene.member)) {
      run_ = run;
      store_ = &run->store;
      columns_ = run->store.current_revision();
      collect_missing();
      notes_ = notes();
      if (!notes_.empty()) head_ += scene.metrics.line;
    }
    const double keys =
        store_ == nullptr ? 0 : static_cast<double>(store_->index().size() + strange_.size());
    picture_.size = Size(left_ + pace_ * static_cast<double>(columns_) + scene.metrics.gap * 2,
                         head_ + row_ * std::max(keys, 1.0));
  }

  Picture draw() {
    if (store_ == nullptr) {
      say(0, text("n{} is down: its index is memory, and lost", scene_.member));
      return std::move(picture_);
    }
    if (store_->index().size() + strange_.size() == 0) {
      say(head_, "No key yet. A client puts one: C");
    }
    draw_compaction();
    draw_keys();
    draw_leftovers();
    draw_missing();
    const double end = draw_key_facts(scene_, picture_, picture_.size.height() + row_ / 2);
    picture_.size.set_height(end + scene_.metrics.gap);
    draw_head();
    return std::move(picture_);
  }

 private:
  void say(double top, const std::string& words) {
    const Metrics& m = scene_.metrics;
    const Rect at(m.gap, top, scene_.room.width() - m.gap, row_);
    picture_.size = picture_.size.expanded_to(Size(at.right(), at.bottom()));
    picture_.words(at, words, Color::Muted);
  }

  // Acknowledged writes of which this member has no row, though it has come as far as the member that answered.
  void collect_missing() {
    for (const PromisedWrite& write : newest_writes(scene_.now, kNewestWrites)) {
      if (find_write(scene_.now, scene_.member, write).kept != WriteState::Missing) continue;
      columns_ = std::max(columns_, write.event.kv.mod_revision);
      const Blob& key = write.event.kv.key;
      if (!store_->index().keys().contains(mvcc::KeyQuery(key)) &&
          std::ranges::find(strange_, key) == strange_.end()) {
        strange_.push_back(key);
      }
      missing_.push_back(write);
    }
  }

  double y_of(const Blob& key) const {
    const Keys& keys = store_->index().keys();
    const auto at = std::ranges::find(strange_, key);
    const std::size_t row = at == strange_.end()
                                ? keys.rank(mvcc::KeyQuery(key))
                                : keys.size() + static_cast<std::size_t>(at - strange_.begin());
    return head_ + row_ * static_cast<double>(row);
  }

  void draw_missing() {
    const Metrics& m = scene_.metrics;
    for (const Blob& key : strange_) {
      picture_.words(Rect(m.gap, y_of(key), left_ - 2 * m.gap, row_ - 2), bytes_words(key),
                     Color::Bad, Face::Mono);
    }
    for (const PromisedWrite& write : missing_) {
      const std::int64_t revision = write.event.kv.mod_revision;
      const bool deleted = write.event.type == mvccpb::EventType::Delete;
      const Rect at(x_of(revision) + 3, y_of(write.event.kv.key) + 2, pace_ - 6, row_ - 6);
      picture_.add({.kind = Shape::Kind::Round,
                    .at = at,
                    .fill = Color::RemovedTint,
                    .pen = Color::Bad,
                    .width = 1.3,
                    .dashed = true});
      picture_.words(at, deleted ? "no del" : "no put", Color::Bad, Face::Small, Align::Centre);
      picture_.item({.area = at,
                     .name = text("{} at revision {}, {}: acknowledged, and n{} has no row of it",
                                  bytes_words(write.event.kv.key), revision,
                                  deleted ? "deleted" : "put", scene_.member)});
    }
  }

  double x_of(std::int64_t revision) const {
    return left_ + pace_ * (static_cast<double>(revision) - 1);
  }

  void draw_head() {
    const Metrics& m = scene_.metrics;
    const Rect band(scene_.visible.left(), scene_.visible.top(),
                    std::max(scene_.visible.width(), scene_.room.width()), head_);
    picture_.box(band, Color::Card);
    const std::int64_t compacted = store_->compact_revision();
    const double beside = m.gap * 2.4;
    const Rect numbers(band.left(), band.top() + m.gap, band.width(), m.line + 4);
    picture_.words(Rect(band.left() + beside, numbers.bottom(), band.width() - beside, m.line),
                   notes_, Color::Muted, Face::Label);
    const auto [from, to] = seen_columns();
    for (std::int64_t revision = from; revision <= to; ++revision) {
      picture_.words(Rect(x_of(revision), numbers.top(), pace_, numbers.height()),
                     std::to_string(revision), revision <= compacted ? Color::Muted : Color::Text,
                     revision <= compacted ? Face::Label : Face::LabelStrong, Align::Centre);
    }
    picture_.box(Rect(band.left(), numbers.top(), left_ - 4, numbers.height()), Color::Card);
    picture_.words(Rect(band.left() + beside, numbers.top(), left_ - beside, numbers.height()),
                   "revision", Color::Muted, Face::Label);
  }

  // What is under way, and members whose index is another one.
  std::string notes() const {
    std::vector<std::string> out;
    if (job() != nullptr) out.push_back(text("deleting rows: {} so far", job()->rows_deleted));
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) {
      const auto* run = scene_.running(no);
      if (run == nullptr || no == scene_.member ||
          run->store.index().keys() == store_->index().keys())
        continue;
      out.push_back(text("n{} is at {}", no, run->store.current_revision()));
    }
    return joined(out, "   ");
  }

  std::pair<std::int64_t, std::int64_t> seen_columns() const {
    const auto from = static_cast<std::int64_t>((scene_.visible.left() - left_) / pace_);
    const auto to = static_cast<std::int64_t>((scene_.visible.right() - left_) / pace_) + 2;
    return {std::max<std::int64_t>(1, from), std::min(columns_, to)};
  }

  void draw_compaction() {
    const std::int64_t compacted = store_->compact_revision();
    if (compacted <= 0) return;
    const double x = x_of(compacted + 1);
    const double high = std::max(picture_.size.height(), scene_.visible.bottom());
    picture_.box(Rect(left_, head_, x - left_, high - head_), Color::Faint);
    picture_.line({x, head_}, {x, high}, Color::Bad, 2);
    picture_.item({.area = Rect(left_, head_, x - left_, high - head_),
                   .name = "compacted: reads at or below this side of the line are refused, "
                           "at revision " +
                           std::to_string(compacted)});
  }

  void draw_keys() {
    const Keys& keys = store_->index().keys();
    const auto first = static_cast<std::size_t>(std::max(0.0, scene_.visible.top() / row_ - 1));
    if (first >= keys.size()) return;
    double y = head_ + static_cast<double>(first) * row_;
    for (auto at = keys.nth(first); at != keys.end() && y <= scene_.visible.bottom(); ++at) {
      draw_key(at->first.blob(), at->second, y);
      y += row_;
    }
  }

  // The compaction whose batches are under way; null = none.
  const mvcc::CompactionJob* job() const {
    const auto& jobs = run_->compact.jobs;
    return jobs.empty() || !jobs.front().job.index_done ? nullptr : &jobs.front().job;
  }

  // Rows that the index has forgotten and that a batch to come deletes, and the place of the next batch.
  void draw_leftovers() {
    if (job() == nullptr) return;
    const auto [from, to] = seen_columns();
    run_->backend.range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({from, 0}),
                        mvcc::BucketKeyBytes({std::min(to, job()->revision) + 1, 0}), 0,
                        [&](BytesView row, BytesView bytes) {
                          const auto place = mvcc::decode_bucket_key(row);
                          const auto kv = mvccpb::decode<mvccpb::KeyValue>(bytes);
                          if (!place || !kv || job()->keep.contains(place->revision)) return;
                          draw_leftover(kv->key, place->revision);
                        });
    if (job()->next.main == 0) return;
    const double x = x_of(job()->next.main) + (job()->next.sub > 0 ? pace_ : 0);
    const double high = std::max(picture_.size.height(), scene_.visible.bottom());
    picture_.line({x, head_}, {x, high}, Color::Accent, 2.5, true);
    picture_.item({.area = Rect(x - 4, head_, 8, high - head_),
                   .name = "the batches so far have read the rows on the left; deleted: " +
                           std::to_string(job()->rows_deleted)});
  }

  void draw_leftover(const Blob& key, mvcc::Revision revision) {
    const Keys& keys = store_->index().keys();
    const double y = head_ + row_ * static_cast<double>(keys.rank(mvcc::KeyQuery(key)));
    if (!keys.contains(mvcc::KeyQuery(key)) || y > scene_.visible.bottom()) return;
    const Rect at(x_of(revision.main) + 3, y + 2, pace_ - 6, row_ - 6);
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .fill = Color::RemovedTint,
                  .pen = Color::Muted,
                  .dashed = true,
                  .hatched = true});
    picture_.words(at, "row", Color::Text, Face::Small, Align::Centre);
    picture_.item(
        {.area = at,
         .name =
             text("{} at revision {}, forgotten by the index; the row goes with a batch to come",
                  bytes_words(key), revision.main)});
  }

  void draw_key(const Blob& key, const mvcc::KeyIndex& index, double y) {
    const auto* before = scene_.running_before(scene_.member);
    const mvcc::KeyIndex* old = before == nullptr ? &index : before->store.index().find_key(key);
    const Change change = change_of(old, &index);
    const double beside = scene_.metrics.gap * 2.4;
    const Rect name(beside, y, left_ - beside - scene_.metrics.gap, row_ - 4);
    if (change != Change::Same) picture_.box(name, tint(change));
    picture_.words(name, with_glyph(change, bytes_words(key)), Color::Text, Face::BodyMedium);
    const std::set<mvcc::Revision> known = revisions_of(old);
    const auto& generations = index.generations();
    for (std::size_t g = 0; g < generations.size(); ++g) {
      draw_generation(key, cells_of(generations[g], g + 1 < generations.size()), known, y);
    }
  }

  static std::set<mvcc::Revision> revisions_of(const mvcc::KeyIndex* index) {
    std::set<mvcc::Revision> out;
    if (index == nullptr) return out;
    for (const mvcc::Generation& generation : index->generations()) {
      for (const mvcc::Revision& revision : generation.revisions) out.insert(revision);
    }
    return out;
  }

  // A life of the key: a bar from its first row to its tombstone, or on to the right while it lives.
  void draw_generation(const Blob& key, const std::vector<RevisionCell>& cells,
                       const std::set<mvcc::Revision>& known, double y) {
    if (cells.empty()) return;
    const double from = x_of(cells.front().revision.main) + pace_ / 2;
    const double to = cells.back().tombstone ? x_of(cells.back().revision.main) + pace_ / 2
                                             : x_of(store_->current_revision()) + pace_;
    picture_.line({from, y + row_ / 2}, {to, y + row_ / 2}, Color::Frame, 4);
    for (const RevisionCell& cell : cells) draw_cell(key, cell, !known.contains(cell.revision), y);
  }

  // Where a compaction has taken the row, that something was put is all there is to say.
  std::string value_at(const Blob& key, mvcc::Revision revision) const {
    const auto row = store_->find(run_->backend, mvcc::View::Read, key, revision.main);
    return row && *row ? bytes_words((*row)->value, 12) : "put";
  }

  void draw_cell(const Blob& key, const RevisionCell& cell, bool fresh, double y) {
    const double x = x_of(cell.revision.main);
    if (x > scene_.visible.right() || x + pace_ < scene_.visible.left()) return;
    const Rect at(x + 3, y + 2, pace_ - 6, row_ - 6);
    picture_.add({.kind = Shape::Kind::Round,
                  .at = at,
                  .fill = fresh ? Color::AddedTint : Color::Card,
                  .pen = Color::Text,
                  .width = 1.3,
                  .dashed = cell.tombstone});
    const std::string sub =
        cell.revision.sub == 0 ? std::string() : "." + std::to_string(cell.revision.sub);
    const std::string words = (fresh ? "+" : std::string()) +
                              (cell.tombstone ? "\u2715 del" : value_at(key, cell.revision)) + sub;
    picture_.words(at, words, Color::Text, Face::Label, Align::Centre);
    picture_.item(
        {.area = at,
         .name = text("{} at revision {}, {}", bytes_words(key),
                      std::to_string(cell.revision.main) + sub, cell.tombstone ? "deleted" : "put"),
         .ref = revision_ref(scene_.member, cell.revision.main, bytes_words(key))});
  }

  const Scene& scene_;
  Picture picture_;
  const server::VolatileState* run_ = nullptr;
  const mvcc::Store* store_ = nullptr;
  std::int64_t columns_ = 0;
  std::string notes_;
  std::vector<PromisedWrite> missing_;
  std::vector<Blob> strange_;  // keys of theirs that the index does not know, below the others
  double row_ = 0;
  double left_ = 0;
  double head_ = 0;
  double pace_ = 0;
};

}  // namespace

Picture draw_revisions(const Scene& scene) {
  return RevisionPainter(scene).draw();
}

}  // namespace orrery::scene
