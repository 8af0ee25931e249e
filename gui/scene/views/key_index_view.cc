// Draws one member's key index: every key with its generations, each as a box of revisions.
#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using mvcc::Generation;
using mvcc::KeyIndex;

std::string revision_words(const mvcc::Revision& revision) {
  const std::string main = std::to_string(revision.main);
  return revision.sub == 0 ? main : main + "." + std::to_string(revision.sub);
}

class KeyIndexPainter {
 public:
  explicit KeyIndexPainter(const Scene& scene) : scene_(scene), writer_(picture_, scene.metrics) {
    const Metrics& m = scene.metrics;
    row_ = m.line + m.small + 12;
    left_ = m.ch * 18;
    head_ = m.line + writer_.height(meaning(), Face::Small, wide_head()) + 8;
    cell_ = m.ch * 6;
    if (const auto* run = scene.running(scene.member)) store_ = &run->store;
    if (store_ == nullptr) return;
    const auto& keys = store_->index().keys();
    std::size_t widest = 1;
    for (const auto& [key, index] : keys) {
      widest = std::max(widest, index.revision_count() + index.generations().size());
    }
    picture_.size = Size(left_ + (cell_ + m.gap) * static_cast<double>(widest) + m.ch * 20,
                         head_ + row_ * std::max<double>(1, static_cast<double>(keys.size())));
  }

  Picture draw() {
    const Metrics& m = scene_.metrics;
    if (store_ == nullptr) {
      const double high = writer_.write(
          {m.gap, m.gap}, wide_head(),
          text("n{} is down: its in-memory index is lost", scene_.member), Color::Muted);
      picture_.size = Size(wide_head(), high + 2 * m.gap);
      return std::move(picture_);
    }
    const auto& keys = store_->index().keys();
    const double top = std::max(0.0, scene_.visible.top());
    const auto first = static_cast<std::size_t>(top / row_);
    double y = head_ + static_cast<double>(first) * row_;
    for (auto at = first < keys.size() ? keys.nth(first) : keys.end();
         at != keys.end() && y <= scene_.visible.bottom(); ++at) {
      draw_key(at->first.blob(), at->second, y);
      y += row_;
    }
    if (keys.empty()) {
      picture_.words(Rect(m.gap, head_, scene_.room.width() - m.gap, m.line),
                     "No keys yet. Press C to put one.", Color::Muted);
    }
    draw_head();
    return std::move(picture_);
  }

 private:
  static std::string meaning() {
    return "A box is one generation of a key, from its creation to its tombstone. The index holds "
           "only revisions; the values are in the backend.";
  }

  double wide_head() const {
    return std::max(scene_.room.width() - 2 * scene_.metrics.gap, scene_.metrics.ch * 24);
  }

  void draw_head() {
    const Metrics& m = scene_.metrics;
    const Rect band(scene_.visible.left(), scene_.visible.top(),
                    std::max(scene_.visible.width(), scene_.room.width()), head_);
    picture_.box(band, Color::Card);
    std::size_t revisions = 0;
    for (const auto& [key, index] : store_->index().keys()) revisions += index.revision_count();
    picture_.words(Rect(band.left() + m.gap, band.top(), band.width(), m.line),
                   text("n{}: {} keys, {} revisions in their histories", scene_.member,
                        store_->index().size(), revisions),
                   Color::Text, Face::Bold);
    writer_.write({band.left() + m.gap, band.top() + m.line + 2}, wide_head(), meaning(),
                  Color::Muted, Face::Small);
  }

  void draw_key(const Blob& key, const KeyIndex& index, double y) {
    const Metrics& m = scene_.metrics;
    const auto* before = scene_.running_before(scene_.member);
    const KeyIndex* old = before == nullptr ? &index : before->store.index().find_key(key);
    const Change change = change_of(old, &index);
    const Rect name(m.gap, y + 2, left_ - 2 * m.gap, m.line);
    if (change != Change::Same) picture_.box(name, tint(change));
    picture_.words(name, with_glyph(change, bytes_words(key, 16)), Color::Text, Face::Mono);
    picture_.words(Rect(m.gap, y + 2 + m.line, left_ - 2 * m.gap, m.small),
                   text("changed at {}", revision_words(index.modified())), Color::Muted,
                   Face::Small);
    double x = left_;
    const auto& generations = index.generations();
    for (std::size_t g = 0; g < generations.size(); ++g) {
      x = draw_generation(key, generations[g], g + 1 == generations.size(), Point(x, y)) + m.gap;
    }
  }

  std::string life(const Generation& generation) const {
    return generation.created.main == 0
               ? "first put compacted away"
               : text("created {}, version {}", revision_words(generation.created),
                      generation.version);
  }

  // Returns the box's right edge.
  double draw_generation(const Blob& key, const Generation& generation, bool last, Point at) {
    const Metrics& m = scene_.metrics;
    if (generation.empty()) {
      const Rect box(at.x(), at.y() + 2, cell_, row_ - 6);
      picture_.add({.kind = Shape::Kind::Round, .at = box, .pen = Color::Frame, .dashed = true});
      picture_.words(box, "\u2205", Color::Muted, Face::Small, Align::Centre);
      picture_.item(
          {.area = box,
           .name = bytes_words(key) + ": " + "an empty generation: the key does not exist now"});
      return box.right();
    }
    const double width =
        std::max(cell_ * static_cast<double>(generation.revisions.size()), m.ch * 20);
    const Rect box(at.x(), at.y() + 2, width, row_ - 6);
    picture_.round(box, Color::Card, Color::Text, last ? 2 : 1);
    picture_.words(Rect(box.left() + 4, box.top() + m.line, box.width() - 8, m.small),
                   life(generation), Color::Muted, Face::Small);
    double x = box.left() + 3;
    std::size_t place = 0;
    for (const mvcc::Revision& revision : generation.revisions) {
      const bool tombstone = !last && ++place == generation.revisions.size();
      draw_revision(key, revision, tombstone, Rect(x, box.top() + 2, cell_ - 3, m.line));
      x += cell_;
    }
    return box.right();
  }

  void draw_revision(const Blob& key, const mvcc::Revision& revision, bool tombstone,
                     const Rect& at) {
    if (!at.intersects(scene_.visible)) return;
    const std::int64_t compacted = store_->compact_revision();
    picture_.words(at, revision_words(revision) + (tombstone ? " \u2715" : std::string()),
                   revision.main <= compacted ? Color::Muted : Color::Text, Face::MonoSmall);
    picture_.item({.area = at,
                   .name = text("{} at revision {}, {}", bytes_words(key), revision_words(revision),
                                tombstone ? "deleted" : "put"),
                   .ref = revision_ref(scene_.member, revision.main, bytes_words(key))});
  }

  const Scene& scene_;
  Picture picture_;
  WordWrapper writer_;
  const mvcc::Store* store_ = nullptr;
  double row_ = 0;
  double left_ = 0;
  double head_ = 0;
  double cell_ = 0;
};

}  // namespace

Picture draw_key_index(const Scene& scene) {
  return KeyIndexPainter(scene).draw();
}

}  // namespace orrery::scene
