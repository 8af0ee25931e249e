// Draws the files on one member's disk, the WAL records in them, and the bytes that a crash would lose.
#include <algorithm>
#include <array>
#include <map>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/disk_labels.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

constexpr std::uint32_t kShownPieces = 48;
constexpr double kTarget = 24;  // the minimum size of a touch target
constexpr double kNarrow = 12;  // the minimum size of a mouse target
constexpr double kWide = 92;    // characters: with room for every column

// Columns of a record's row, from the left edge, in pixels.
struct Columns {
  double glyph = 0;
  double offset = 0;
  double bytes = 0;
  double record = 0;
  double term = 0;
  double index = 0;
  double words = 0;
  double chain = 0;
  double state = 0;
  double right = 0;
  bool wide = false;
};

Columns lay_out(double width, const Metrics& m) {
  Columns out;
  out.wide = width >= m.ch * kWide;
  const double ch = m.ch;
  out.glyph = m.gap;
  out.offset = out.glyph + ch * 2;
  out.bytes = out.offset + ch * 7;
  out.record = out.bytes + (out.wide ? ch * 7 : ch * 2);
  out.term = out.record + ch * 10;
  out.index = out.term + ch * 4;
  out.words = out.index + ch * 7;
  out.right = std::max(width, ch * 62) - m.gap;
  out.state = out.right - ch * 12;
  out.chain = out.wide ? out.state - ch * 11 : out.state - ch * 2;
  return out;
}

class DiskPainter {
 public:
  explicit DiskPainter(const Scene& scene)
      : scene_(scene),
        member_(scene.now.member(scene.member)),
        disk_(member_.disk()),
        before_(scene.member <= scene.before.member_count()
                    ? scene.before.member(scene.member).disk()
                    : disk_),
        rows_(read_disk(disk_, before_)),
        at_(lay_out(scene.room.width(), scene.metrics)) {
    const Metrics& m = scene.metrics;
    row_ = m.line + 4;
    unsynced_ = disk_.unsynced();
    can_crash_ = member_.up() && (!unsynced_.empty() || disk_.unsynced_names() > 0);
    head_ = m.line + m.small + 8 + (can_crash_ ? kTarget + 4 : 0);
    picture_.size =
        Size(at_.right + m.gap, head_ + static_cast<double>(rows_.rows.size()) * row_ + m.gap);
  }

  Picture draw() {
    const auto first =
        static_cast<std::size_t>(std::max(0.0, (scene_.visible.top() - head_) / row_));
    for (std::size_t i = first; i < rows_.rows.size(); ++i) {
      const double y = head_ + static_cast<double>(i) * row_;
      if (y > scene_.visible.bottom()) break;
      draw_row(rows_.rows[i], y);
    }
    draw_head();
    return std::move(picture_);
  }

 private:
  // -- the head stays in sight
  void draw_head() {
    const Metrics& m = scene_.metrics;
    const double top = scene_.visible.top();
    picture_.box(Rect(0, top, std::max(picture_.size.width(), scene_.room.width()), head_),
                 Color::Card);
    Rect line(m.gap, top + 2, at_.right - m.gap, m.line);
    picture_.words(line, title(), member_.up() ? Color::Text : Color::Bad, Face::Bold);
    double y = line.bottom() + 2;
    if (can_crash_) {
      draw_choices(y);
      y += kTarget + 4;
    }
    draw_captions(y);
    picture_.line({0, top + head_ - 1}, {at_.right + m.gap, top + head_ - 1}, Color::Faint, 1);
  }

  std::string title() const {
    std::string out = text("n{}: {}, {}", scene_.member, counted(disk_.paths().size(), "file"),
                           bytes_short(disk_.used_bytes()));
    if (!member_.up()) out = out + " \u2014 the member is down";
    if (unsynced_.empty() && disk_.unsynced_names() == 0) return out + ", all of it synced";
    if (unsynced_.size() == 1) {
      out = out + ", " + unsynced_.front().first + " not synced";
    } else if (!unsynced_.empty()) {
      out = out + ", " + counted(unsynced_.size(), "file") + " not synced";
    }
    if (disk_.unsynced_names() > 0) {
      out = out + ", " + counted(disk_.unsynced_names(), "name") + " not synced";
    }
    return out;
  }

  // Offers the choices of what a crash keeps, activated by Enter or a double click.
  void draw_choices(double y) {
    const Metrics& m = scene_.metrics;
    const std::string lead = "crash now; unsynced data kept:";
    const double wide = m.ch * static_cast<double>(letters(lead)) * 0.95;
    picture_.words(Rect(m.gap, y, wide, kTarget), lead, Color::Muted, Face::Small);
    double x = m.gap + wide + m.gap;
    x = draw_choice("nothing", "none", x, y);
    draw_choice("everything", "all", x, y);
  }

  double draw_choice(const std::string& words, const std::string& keep, double x, double y) {
    const Metrics& m = scene_.metrics;
    const Rect at(x, y, m.ch * (static_cast<double>(letters(words)) + 3), kTarget);
    picture_.round(at, Color::Card, Color::Accent, 1.2);
    picture_.words(at, words, Color::Accent, Face::Small, Align::Centre);
    picture_.item({.area = at,
                   .name = text("crash n{}: {}", scene_.member, words),
                   .command = text("perform crash n{} keep {}", scene_.member, keep)});
    return at.right() + m.gap;
  }

  void draw_captions(double y) {
    const Metrics& m = scene_.metrics;
    const auto caption = [&](double from, double to, const char* words, Align align) {
      picture_.words(Rect(from, y, to - from, m.small), words, Color::Muted, Face::Small, align);
    };
    caption(at_.offset, at_.bytes - m.ch, "offset", Align::Right);
    if (at_.wide) caption(at_.bytes, at_.record - m.ch * 2, "bytes", Align::Right);
    caption(at_.record, at_.term, "record", Align::Left);
    caption(at_.term, at_.index, "term", Align::Left);
    caption(at_.index, at_.words - m.ch, "index", Align::Right);
    caption(at_.words, at_.chain, "contents", Align::Left);
    if (at_.wide) caption(at_.chain, at_.state, "chain CRC", Align::Left);
    caption(at_.state, at_.right, "after a crash", Align::Left);
  }

  // -- rows
  void draw_row(const DiskRow& row, double y) {
    using Kind = DiskRow::Kind;
    switch (row.kind) {
      case Kind::File: return draw_file(row, y);
      case Kind::Pending: return draw_pending(row, y);
      case Kind::Record: return draw_record(row, y);
      case Kind::Ending: return draw_ending(row, y);
      case Kind::Snapshot: return draw_note(row, y, snap_words(*disk_.find_file(row.path)));
      case Kind::Database: return draw_note(row, y, meta_words(*disk_.find_file(row.path)));
      case Kind::Returns:
        return draw_lost(row, y, "removed, but directory not synced: a crash restores the file");
      case Kind::Gone: return draw_lost(row, y, "gone");
    }
  }

  Rect band(double y) const {
    return {scene_.metrics.gap / 2, y + 1, at_.right - scene_.metrics.gap / 2, row_ - 2};
  }

  Ref file_ref(const DiskRow& row) const {
    return {.kind = Ref::Kind::File, .member = scene_.member, .text = row.path};
  }

  void mark(const Rect& at, Change change, bool selected) {
    if (change != Change::Same) {
      picture_.box(at, tint(change));
      picture_.words(Rect(at_.glyph, at.top(), scene_.metrics.ch * 2, at.height()), glyph(change),
                     Color::Text, Face::Bold);
    }
    if (selected) picture_.box(at, Color::None, Color::Accent);
  }

  void draw_file(const DiskRow& row, double y) {
    const Metrics& m = scene_.metrics;
    const disk::File& file = *disk_.find_file(row.path);
    const disk::File* old = before_.find_file(row.path);
    const Change change = old == &file ? Change::Same : change_of(old, &file);
    const bool named = name_is_durable(disk_, row.path);
    const Ref ref = file_ref(row);
    const Rect at = band(y);
    picture_.box(at, Color::Card);
    mark(at, change, scene_.selected == ref);
    const std::string size = size_words(file, old);
    const std::string state = file_state(file, named);
    const double side = m.ch * (static_cast<double>(letters(size + state)) + 3);
    picture_.add({.kind = Shape::Kind::Words,
                  .at = Rect(at_.offset, y, at_.right - side - at_.offset, row_),
                  .pen = Color::Text,
                  .words = row.path,
                  .face = Face::Mono,
                  .cut = Elision::Middle});
    picture_.words(Rect(at.left(), y, at.width() - m.gap, row_), size + "   " + state,
                   file.synced() && named ? Color::Muted : Color::Bad, Face::Small, Align::Right);
    picture_.item({.area = at, .name = text("{}, {}, {}", row.path, size, state), .ref = ref});
  }

  static std::string size_words(const disk::File& file, const disk::File* old) {
    const std::string now = bytes_grouped(file.size());
    if (old == nullptr || old->size() == file.size()) return now;
    return now + text(", {} before", grouped(old->size()));
  }

  static std::string file_state(const disk::File& file, bool named) {
    if (!file.synced()) return counted(file.pending().size(), "write") + " not synced";
    return named ? "synced" : "name not synced";
  }

  // Draws one box per unsynced piece, in write order. A crash can tear the writes at any of them.
  void draw_pending(const DiskRow& row, double y) {
    const Metrics& m = scene_.metrics;
    const std::uint32_t pieces = disk_.find_file(row.path)->pieces();
    const std::string lead = text("{} unsynced; crash, keeping first", counted(pieces, "piece"));
    const double lead_wide = m.ch * static_cast<double>(letters(lead)) * 0.95;
    picture_.words(Rect(at_.offset, y, lead_wide, row_), lead, Color::Bad, Face::Small);
    const double x = at_.offset + lead_wide + m.gap;
    // All of them where they fit; else the first ones with their numbers.
    const double room = at_.right - x;
    const bool all = pieces <= kShownPieces && room >= pieces * kNarrow;
    const double wide = all ? std::clamp(room / pieces, kNarrow, kTarget) : kTarget;
    const auto shown = all ? pieces : static_cast<std::uint32_t>((room - m.ch * 2) / kTarget);
    for (std::uint32_t piece = 1; piece <= shown; ++piece) {
      draw_piece(row, piece, pieces, Rect(x + wide * (piece - 1), y + 2, wide - 2, row_ - 4));
    }
    if (!all) cell(x + wide * shown, at_.right, y, "\u2026", Color::Muted);
  }

  void draw_piece(const DiskRow& row, std::uint32_t piece, std::uint32_t pieces, const Rect& at) {
    picture_.add({.kind = Shape::Kind::Box, .at = at, .pen = Color::Frame, .hatched = true});
    if (at.width() > kNarrow + 4) {
      picture_.words(at, std::to_string(piece), Color::Text, Face::Small, Align::Centre);
    }
    picture_.item(
        {.area = at,
         .name = text("crash n{}: in {}, only the first {} of {} unsynced pieces of data survive",
                      scene_.member, row.path, piece, pieces),
         .command = member_.up() ? text("perform crash n{} keep none {}=torn:{}", scene_.member,
                                        row.path, piece)
                                 : std::string()});
  }

  void draw_record(const DiskRow& row, double y) {
    const WalFile& wal = rows_.segments[row.segment];
    const wal::Located& one = wal.segment.records[row.record];
    const disk::File& file = *disk_.find_file(row.path);
    const BytesView bytes =
        BytesView(wal.stored)
            .substr(std::min<std::size_t>(one.offset, wal.stored.size()), one.size);
    const bool durable = is_durable(file, one.offset, bytes);
    const Ref ref{
        .kind = Ref::Kind::Record, .member = scene_.member, .number = one.offset, .text = row.path};
    const Rect at = band(y);
    mark(at, change_of_bytes(before_.find_file(row.path), file, one.offset, bytes),
         scene_.selected == ref);
    const RecordWords words = record_words(one.record, member_.plan());
    cell(at_.offset, at_.bytes - scene_.metrics.ch, y, std::to_string(one.offset), Color::Muted,
         Align::Right);
    if (at_.wide) {
      cell(at_.bytes, at_.record - scene_.metrics.ch * 2, y, std::to_string(one.size), Color::Muted,
           Align::Right);
    }
    cell(at_.record, at_.term, y, words.type, Color::Text);
    draw_term(words, y);
    cell(at_.index, at_.words - scene_.metrics.ch, y, words.index, Color::Text, Align::Right);
    cell(at_.words, at_.chain - scene_.metrics.ch, y, words.says, Color::Text);
    cell(at_.chain, at_.state, y, at_.wide ? text("{:08x} \u2713", one.record.crc) : std::string(),
         Color::Muted);
    draw_state(durable, y);
    picture_.item({.area = at,
                   .name = text("offset {}, {} bytes: {} {} {}, CRC {:08x} matches, {}", one.offset,
                                one.size, words.type, words.index, words.says, one.record.crc,
                                durable ? "durable" : "cached only"),
                   .ref = ref});
  }

  void cell(double from, double to, double y, const std::string& words, Color color,
            Align align = Align::Left) {
    picture_.words(Rect(from, y, std::max(0.0, to - from), row_), words, color, Face::Small, align);
  }

  // Color shows the term, as in the Raft logs view, with the number inside.
  void draw_term(const RecordWords& words, double y) {
    if (!words.term) return;
    const Rect at(at_.term, y + 3, scene_.metrics.ch * 3.6, row_ - 6);
    picture_.box(at, term_color(*words.term));
    picture_.words(at, "t" + std::to_string(*words.term), Color::OnTerm, Face::Small,
                   Align::Centre);
  }

  void draw_state(bool durable, double y) {
    const Rect at(at_.state, y + 3, at_.right - at_.state, row_ - 6);
    if (!durable) {
      picture_.add({.kind = Shape::Kind::Box,
                    .at = Rect(at.left(), at.top(), scene_.metrics.ch * 2, at.height()),
                    .pen = Color::Frame,
                    .hatched = true});
    }
    const double shift = durable ? 0 : scene_.metrics.ch * 2.6;
    picture_.words(at.adjusted(shift, 0, 0, 0), durable ? "\u2713 stays" : "may be lost",
                   durable ? Color::Good : Color::Bad, Face::Small);
  }

  void draw_ending(const DiskRow& row, double y) {
    const WalFile& wal = rows_.segments[row.segment];
    const wal::Segment& segment = wal.segment;
    const bool bad = segment.ending == wal::Ending::Torn || segment.ending == wal::Ending::Damaged;
    if (bad) picture_.box(band(y), Color::RemovedTint);
    cell(at_.offset, at_.bytes - scene_.metrics.ch, y, std::to_string(segment.end), Color::Muted,
         Align::Right);
    const std::string words = ending_words(segment, wal.size);
    cell(at_.record, at_.right, y, words, bad ? Color::Bad : Color::Muted);
    picture_.item(
        {.area = band(y), .name = text("offset {}: {}", segment.end, words), .ref = file_ref(row)});
  }

  void draw_note(const DiskRow& row, double y, const Note& note) {
    cell(at_.offset, at_.right, y, note.words, note.bad ? Color::Bad : Color::Text);
    picture_.item({.area = band(y), .name = row.path + ": " + note.words, .ref = file_ref(row)});
  }

  void draw_lost(const DiskRow& row, double y, const std::string& why) {
    const Rect at = band(y);
    mark(at, Change::Removed, false);
    picture_.words(Rect(at_.offset, y, at_.right - at_.offset, row_), row.path, Color::Muted,
                   Face::Mono);
    picture_.words(at.adjusted(0, 0, -scene_.metrics.gap, 0), why, Color::Text, Face::Small,
                   Align::Right);
    picture_.item({.area = at, .name = row.path + ": " + why});
  }

  const Scene& scene_;
  Picture picture_;
  const server::Member& member_;
  const disk::Disk& disk_;
  const disk::Disk& before_;
  DiskRows rows_;
  Columns at_;
  std::vector<std::pair<std::string, std::uint32_t>> unsynced_;
  bool can_crash_ = false;
  double row_ = 0;
  double head_ = 0;
};

}  // namespace

Picture draw_disk(const Scene& scene) {
  return DiskPainter(scene).draw();
}

}  // namespace orrery::scene
