#include "gui/scene/debugger/compared_revisions_view.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <set>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/fitting.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/debugger/revision_axis.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/member_release.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kComparedHeader = 24;
constexpr double kComparedFooter = 24;
constexpr double kTightComparedRow = 20;
constexpr double kRoomyComparedRow = 30;
constexpr double kLeastComparedColumn = 40;
constexpr std::size_t kComparedValueBytes = 40;

// A key's newest record on one member.
struct NewestRecord {
  std::int64_t revision = 0;
  std::optional<Blob> value = {};  // none if it is a tombstone
};

struct ComparedKey {
  Blob key;
  std::array<std::optional<NewestRecord>, 2> records = {};
};

std::optional<NewestRecord> newest_record(const server::VolatileState& memory, const Blob& key) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(key);
  if (index == nullptr) return std::nullopt;
  NewestRecord out{.revision = index->modified().main};
  const auto found = memory.store.find(memory.backend, backend::View::Batch, key, out.revision);
  if (found && *found) out.value = (*found)->value;
  return out;
}

class ComparedRevisionsPainter {
 public:
  explicit ComparedRevisionsPainter(const Scene& scene)
      : scene_(scene),
        canvas_(scene),
        members_{std::min(scene.evidence.subject, scene.evidence.compared_with),
                 std::max(scene.evidence.subject, scene.evidence.compared_with)} {}

  Picture draw() {
    canvas_.forbid_zoom();
    ViewRoom room(canvas_.height() - px(kComparedHeader + 12 + 4 * kTightComparedRow));
    const bool has_footer = room.take(px(kComparedFooter));
    const double bottom = canvas_.height() - px(has_footer ? kComparedFooter : 0) - px(4);
    const double half = std::max(px(kTightComparedRow), (bottom - px(kComparedHeader + 8)) / 2);
    member_width_ = std::clamp(canvas_.width() / 5, px(62), px(104));
    const double wide = canvas_.width() * 0.7 - member_width_;
    const auto max_columns =
        static_cast<std::size_t>(std::max(2.0, wide / px(kLeastComparedColumn)));
    choose_keys(static_cast<std::size_t>(half / px(kTightComparedRow)), max_columns);
    const double rows = std::max(1.0, static_cast<double>(keys_.size()));
    pitch_ = std::min(px(kRoomyComparedRow), half / rows);
    lay_out_columns();
    draw_header();
    const double block = std::min(half, std::max(pitch_ * rows, px(50)));
    draw_member(0, Rect(0, px(kComparedHeader), canvas_.width(), block));
    canvas_.picture().box(canvas_.line_at(px(kComparedHeader + 4) + block, 1), Color::Line);
    draw_member(1, Rect(0, px(kComparedHeader + 8) + block, canvas_.width(), block));
    const double used = px(kComparedHeader + 12) + 2 * block;
    if (used + px(2 * kTightComparedRow) <= bottom) draw_compaction_hashes(used);
    if (has_footer) draw_footer(canvas_.height() - px(kComparedFooter));
    return canvas_.finish(text("n{} and n{}", members_[0], members_[1]));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  const server::VolatileState& memory(std::size_t side) const {
    return *scene_.running(members_.at(side));
  }

  // The named keys come first, then those that only one member has, then those with different revisions.
  std::vector<Blob> telling_keys(std::size_t max_count) {
    std::vector<Blob> out;
    for (const narration::NamedItem& one : scene_.evidence.items) {
      if (one.kind == narration::NamedItem::Kind::Key) out.emplace_back(one.text);
    }
    std::vector<Blob> shifted;
    difference(memory(0).store.index().keys(), memory(1).store.index().keys(),
               [&](const mvcc::IndexKey& key, const mvcc::KeyIndex* a, const mvcc::KeyIndex* b) {
                 const bool has_both = a != nullptr && b != nullptr;
                 if (has_both && a->modified() == b->modified()) return;
                 ++differing_;
                 const bool is_shifted = has_both && a->revision_count() == b->revision_count();
                 std::vector<Blob>& list = is_shifted ? shifted : out;
                 if (list.size() < 2 * max_count) list.push_back(key.blob());
               });
    out.insert(out.end(), shifted.begin(), shifted.end());
    if (!out.empty()) return out;
    const std::int64_t newest = memory(0).store.current_revision();
    for (const mvccpb::KeyValue& one : changes_of(memory(0).backend, newest, max_count))
      out.push_back(one.key);
    return out;
  }

  void choose_keys(std::size_t max_rows, std::size_t max_columns) {
    std::set<std::int64_t> columns{memory(0).store.current_revision(),
                                   memory(1).store.current_revision()};
    for (const Blob& key : telling_keys(max_rows)) {
      if (keys_.size() == max_rows) break;
      const ComparedKey row{key, {newest_record(memory(0), key), newest_record(memory(1), key)}};
      if (std::ranges::count(keys_, key, &ComparedKey::key) > 0) continue;
      std::set<std::int64_t> wider = columns;
      for (const auto& record : row.records) {
        if (record) wider.insert(record->revision);
      }
      if (wider.size() > max_columns && !keys_.empty()) continue;
      columns = std::move(wider);
      keys_.push_back(row);
    }
    std::ranges::sort(keys_, {}, &ComparedKey::key);
    columns_.assign(columns.begin(), columns.end());
  }

  void lay_out_columns() {
    std::vector<BytesView> keys;
    keys.reserve(keys_.size());
    for (const ComparedKey& row : keys_) keys.push_back(row.key.view());
    const std::size_t prefix = shared_prefix(keys).size();
    std::vector<std::string> texts;
    double widest = px(24);
    for (const BytesView key : keys) {
      texts.push_back((prefix == 0 ? "" : "\u2026") + key_text(key.substr(prefix)));
      widest = std::max(widest, canvas_.text_width(texts.back(), Face::MonoDense) + 2);
    }
    key_width_ = std::min(widest, canvas_.width() * 0.3 - px(24));
    labels_ = distinct_labels(texts, {*scene_.metrics.measurer, Face::MonoDense, key_width_});
    left_ = px(12) + member_width_ + key_width_ + px(12);
    step_ = (canvas_.width() - px(10) - left_) / static_cast<double>(columns_.size());
  }

  double x_of(std::int64_t revision) const {
    const auto column = std::ranges::lower_bound(columns_, revision) - columns_.begin();
    return left_ + step_ * static_cast<double>(column);
  }

  void draw_header() {
    draw_axis_title(canvas_, Rect(px(12), px(3), left_ - px(18), px(20)), {});
    for (const std::int64_t revision : columns_) {
      canvas_.write(Rect(x_of(revision), px(3), step_, px(20)), std::to_string(revision),
                    Color::Muted, Face::Dense, Align::Centre);
    }
  }

  Rect around_text(const Rect& line, double end) const {
    return {line.left() - px(3), line.top(), end - line.left() + px(6), line.height()};
  }

  void draw_member(std::size_t side, const Rect& block) {
    const std::uint32_t no = members_.at(side);
    const bool is_mixed = releases_in(scene_.now).size() > 1;
    const std::string name = text("n{}{}", no, is_mixed ? " " + release_of(scene_.now, no) : "");
    const std::int64_t revision = memory(side).store.current_revision();
    const Rect title(px(12), block.top() + px(1), member_width_ - px(8), px(18));
    const double end = canvas_.write(title, name, Color::Text, Face::DenseStrong);
    canvas_.picture().item({.area = around_text(title, end),
                            .name = name,
                            .ref = {.kind = Ref::Kind::Member, .member = no}});
    const Rect below = title.translated(0, px(22));
    if (below.bottom() <= block.bottom() + px(2)) {
      const double right = canvas_.write(
          below,
          canvas_.fitting({text("revision {}", revision), text("rev {}", revision)}, below.width()),
          Color::Muted);
      canvas_.picture().item({.area = around_text(below, right),
                              .name = text("n{} is at revision {}", no, revision),
                              .ref = revision_ref(no, revision, "")});
    }
    for (std::size_t row = 0; row < keys_.size(); ++row)
      draw_key(side, row, block.top() + pitch_ * static_cast<double>(row));
  }

  void draw_key(std::size_t side, std::size_t row, double y) {
    const ComparedKey& key = keys_[row];
    const std::optional<NewestRecord>& own = key.records.at(side);
    const std::optional<NewestRecord>& other = key.records.at(1 - side);
    const double high = std::min(px(22), pitch_ - px(3));
    const Rect line(left_, y + (pitch_ - high) / 2, canvas_.width() - px(10) - left_, high);
    const Rect label(px(12) + member_width_, line.top(), key_width_ + 1, high);
    const Ref ref =
        revision_ref(members_.at(side), own ? own->revision : 0, std::string(key.key.view()));
    canvas_.write(label, labels_[row], Color::Text, Face::MonoDense);
    const std::string name = text("{} on n{}", key_text(key.key), members_.at(side));
    if (!own) return draw_missing(side, key, line, {.name = name, .ref = ref});
    const bool survives = own->value && other && !other->value;
    const Rect cell(x_of(own->revision) + px(2), line.top(), step_ - px(4), high);
    const std::string stored =
        own->value ? key_text(own->value->view().substr(0, kComparedValueBytes)) : "";
    const std::string value = own->value ? "= " + stored : "deleted";
    const std::string drawn = own->value && !own->value->empty() ? text("\"{}\"", stored) : value;
    if (own->value) draw_lifeline(from_x(line, cell.right()), survives);
    const Color pen = own->value ? Color::Text : Color::Bad;
    canvas_.outline(cell, own->value ? Color::Card : Color::RemovedTint, pen, 1, false);
    canvas_.write(
        cell, elide_middle(drawn, {*scene_.metrics.measurer, Face::SmallStrong, cell.width() - 2}),
        pen, Face::SmallStrong, Align::Centre);
    canvas_.picture().item(
        {.area = cell,
         .name =
             text("{} {} at revision {}{}", name, value, own->revision,
                  survives ? text("; it survives, but n{} deleted it", members_.at(1 - side)) : ""),
         .ref = ref});
  }

  void draw_lifeline(const Rect& rest, bool survives) {
    const double y = rest.centre().y();
    const std::string note =
        survives ? canvas_.fitting({"survives", ""}, rest.width() - px(12), Face::SmallStrong) : "";
    const double width = note.empty() ? 0 : canvas_.text_width(note, Face::SmallStrong) + px(8);
    canvas_.picture().line({rest.left(), y}, {rest.right() - width, y},
                           survives ? Color::Bad : Color::Wire, px(2));
    canvas_.write(rest, note, Color::Bad, Face::SmallStrong, Align::Right);
  }

  // Why the member lacks a key that the other one has, longest first.
  std::vector<std::string> missing_notes(std::size_t side, const ComparedKey& key) const {
    const std::optional<NewestRecord>& other = key.records.at(1 - side);
    if (!other || !other->value) return {"no record"};
    const std::uint64_t entry = entry_of_revision(memory(1 - side), other->revision);
    if (entry == 0) return {"missing"};
    if (entry > memory(side).applied.value())
      return {text("entry {} is not applied yet", entry), "not applied yet"};
    // The stores alone cannot tell whether the entry was skipped, applied in part, or undone by a compacted deletion.
    const std::uint32_t no = members_.at(side);
    const raftpb::Entry* own = entry_at(&memory(side), entry);
    const bool was_refused =
        own != nullptr && refusal_at(scene_, no, {own->term, own->index}) != nullptr;
    return {was_refused ? text("missing: n{} refused entry {}", no, entry)
                        : text("missing: n{} has it from entry {}", members_.at(1 - side), entry),
            text("missing: entry {}", entry), "missing"};
  }

  void draw_missing(std::size_t side, const ComparedKey& key, const Rect& line, Item item) {
    const std::vector<std::string> notes = missing_notes(side, key);
    const bool is_lost = notes.back() == "missing";
    const Color pen = is_lost ? Color::Bad : Color::Muted;
    item.area = line.adjusted(px(2), 0, -px(2), 0);
    canvas_.outline(item.area, is_lost ? Color::RemovedTint : Color::None, pen, 1.2, true);
    canvas_.write(item.area, canvas_.fitting(notes, item.area.width() - px(6), Face::Small), pen,
                  Face::Small, Align::Centre);
    item.name += ", " + notes.front();
    canvas_.picture().item(std::move(item));
  }

  // The hash check compares these, and they can differ although the keys do not.
  void draw_compaction_hashes(double top) {
    const std::int64_t revision = memory(0).store.compact_revision();
    if (scene_.now.settings_of(members_[0]).checks.compactions_every == Nanos(0)) return;
    std::array<std::optional<std::uint32_t>, 2> hashes;
    for (const std::size_t side : {0U, 1U}) {
      for (const mvcc::KeyValueHash& one : memory(side).store.compaction_hashes()) {
        if (one.revision == revision) hashes.at(side) = one.hash;
      }
    }
    if (!hashes[0] && !hashes[1]) return;
    const bool differ = hashes[0] && hashes[1] && hashes[0] != hashes[1];
    Rect line = canvas_.line_at(top, px(kTightComparedRow));
    for (const std::size_t side : {0U, 1U}) {
      const std::optional<std::uint32_t> hash = hashes.at(side);
      const std::string note = text("n{}'s hash of the compaction at {}: {}", members_.at(side),
                                    revision, hash ? std::to_string(*hash) : "none");
      const double end = canvas_.write(line, note, differ ? Color::Bad : Color::Muted);
      canvas_.picture().item({.area = around_text(line, end), .name = note});
      line.translate(0, line.height());
    }
  }

  void draw_footer(double top) {
    canvas_.rule(top);
    Rect line = canvas_.line_at(top + px(1), px(kComparedFooter - 2));
    canvas_.link(
        line, text("Only n{}", scene_.member),
        {.name = text("Show the whole history of n{}", scene_.member), .view_action = "row 0"});
    const std::string count =
        differing_ == 0 ? "The keys have the same revisions"
                        : counted(differing_, "key") + (differing_ == 1 ? " differs" : " differ");
    const double end =
        canvas_.write(line, count, differing_ == 0 ? Color::Muted : Color::Bad, Face::DenseStrong);
    canvas_.picture().item({.area = around_text(line, end), .name = count});
  }

  const Scene& scene_;
  Canvas canvas_;
  std::array<std::uint32_t, 2> members_;
  std::vector<ComparedKey> keys_;
  std::vector<std::string> labels_;
  std::vector<std::int64_t> columns_;  // ascending
  std::size_t differing_ = 0;
  double member_width_ = 0;
  double key_width_ = 0;
  double left_ = 0;
  double step_ = 0;
  double pitch_ = 0;
};

}  // namespace

bool compares_revisions(const Scene& scene) {
  const narration::Evidence& evidence = scene.evidence;
  if (scene.member != evidence.subject && scene.member != evidence.compared_with) return false;
  if (!scene.view.filter.empty() || scene.view.row || scene.view.column) return false;
  return sim::find_running(scene.now, evidence.subject) != nullptr &&
         sim::find_running(scene.now, evidence.compared_with) != nullptr;
}

Picture draw_compared_revisions(const Scene& scene) {
  return ComparedRevisionsPainter(scene).draw();
}

}  // namespace orrery::scene
