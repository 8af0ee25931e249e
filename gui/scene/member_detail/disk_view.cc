// The Disk view: the files on one member's disk, the WAL records in them, and the bytes that a crash would lose.
// Older records fold into a count, so that the files and the newest records are on screen together.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "datadir/paths.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/disk_labels.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/views/views.h"
#include "server/member.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kDiskRow = 19;
constexpr double kDiskFooter = 24;

struct DiskRow {
  enum class Kind : std::uint8_t {
    File,
    Pending,  // the pieces of an unsynced file that a crash may lose
    Summary,  // what a snapshot or the backend's meta pages say
    Fold,     // stands for `record` earlier records
    Record,
    Ending,
    Removed,
  };
  Kind kind = Kind::File;
  const std::string* path = nullptr;
  const WalFile* segment = nullptr;
  std::size_t record = 0;
};

class DiskPainter {
 public:
  DiskPainter(const Scene& scene, const std::vector<WalFile>& segments)
      : scene_(scene),
        canvas_(scene),
        member_(scene.now.member(scene.member)),
        disk_(member_.disk()),
        before_(scene.member <= scene.before.member_count()
                    ? scene.before.member(scene.member).disk()
                    : disk_),
        segments_(segments) {
    for (const auto* names :
         {&disk_.names().cached(), &disk_.names().durable(), &before_.names().cached()}) {
      for (const auto& [path, inode] : *names) paths_.insert(path);
    }
  }

  Picture draw() {
    canvas_.forbid_zoom();
    if (paths_.empty()) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size),
                          text("n{}'s disk is empty.", scene_.member),
                          "Its WAL and its backend file appear here when it starts.");
      return canvas_.finish({});
    }
    const double bottom = canvas_.height() - px(kDiskFooter);
    const auto max_rows = static_cast<std::size_t>(std::max(1.0, (bottom - px(4)) / px(kDiskRow)));
    collect_rows(0);
    collect_rows(std::max<std::size_t>(3, max_rows - std::min(max_rows, rows_.size())));
    const auto [first, end] = canvas_.row_window(rows_.size(), max_rows, followed_row());
    for (std::size_t i = first; i < end; ++i) {
      draw_row(rows_[i], canvas_.line_at(px(3) + px(kDiskRow) * static_cast<double>(i - first),
                                         px(kDiskRow)));
    }
    canvas_.rule(bottom);
    draw_footer(canvas_.line_at(bottom + 1, px(kDiskFooter - 2)));
    return canvas_.finish(text("{}, {}{}", counted(disk_.paths().size(), "file"),
                               bytes_short(disk_.used_bytes()),
                               member_.up() ? "" : "; the member is down"));
  }

 private:
  using Kind = DiskRow::Kind;

  double px(double pixels) const { return canvas_.px(pixels); }

  // The newest segment shows its last `records` records.
  void collect_rows(std::size_t records) {
    rows_.clear();
    for (const std::string& path : paths_) {
      const disk::File* file = disk_.find_file(path);
      rows_.push_back({file == nullptr ? Kind::Removed : Kind::File, &path});
      if (file == nullptr) continue;
      if (path == datadir::kDbPath || path.ends_with(".snap"))
        rows_.push_back({Kind::Summary, &path});
      const auto segment = std::ranges::find(segments_, path, &WalFile::path);
      if (segment != segments_.end()) {
        collect_records(path, *segment, &*segment == &segments_.back() ? records : 0);
      }
      if (!file->synced() && !is_spare_segment(path)) rows_.push_back({Kind::Pending, &path});
    }
  }

  void collect_records(const std::string& path, const WalFile& file, std::size_t max_records) {
    const std::size_t count = file.segment.records.size();
    const std::size_t folded = count - std::min(count, max_records);
    if (folded > 0) rows_.push_back({Kind::Fold, &path, &file, folded});
    for (std::size_t i = scene_.view.opened.contains(path) ? 0 : folded; i < count; ++i) {
      rows_.push_back({Kind::Record, &path, &file, i});
    }
    rows_.push_back({Kind::Ending, &path, &file});
  }

  bool is_touched(const std::string& path) const {
    const disk::File* now = disk_.find_file(path);
    const disk::File* old = before_.find_file(path);
    return now != old && change_of(old, now) != ItemChange::Same;
  }

  // The last row of the last file that the step touched, or else the end of the WAL.
  std::size_t followed_row() const {
    const auto path = std::ranges::find_if(paths_.rbegin(), paths_.rend(),
                                           [&](const std::string& one) { return is_touched(one); });
    std::size_t at = rows_.size() - 1;
    while (path != paths_.rend() && rows_[at].path != &*path) --at;
    return at;
  }

  Ref file_ref(const DiskRow& row) const {
    return {.kind = Ref::Kind::File, .member = scene_.member, .text = *row.path};
  }

  void draw_band(const Rect& line, const Highlight& highlight, Color plain = Color::None) {
    const Color fill = highlight.tint() == Color::None ? plain : highlight.tint();
    if (fill != Color::None) canvas_.picture().round(line.adjusted(-px(6), 0.5, px(6), -0.5), fill);
  }

  void draw_row(const DiskRow& row, const Rect& line) {
    const Rect inner = from_x(line, line.left() + px(10));
    switch (row.kind) {
      case Kind::File:
      case Kind::Removed: return draw_file(row, line);
      case Kind::Pending: return draw_pending(row, inner);
      case Kind::Record: return draw_record(row, line);
      case Kind::Fold: return draw_fold(row, inner);
      case Kind::Ending: {
        const wal::Segment& segment = row.segment->segment;
        return draw_note(row, inner, text("offset {}", segment.end),
                         {ending_text(segment, row.segment->size), !segment.ends_well()});
      }
      case Kind::Summary: {
        const disk::File& file = *disk_.find_file(*row.path);
        return draw_note(row, inner, *row.path,
                         *row.path == datadir::kDbPath ? describe_meta_page(file)
                                                       : describe_snapshot_file(file));
      }
    }
  }

  void draw_note(const DiskRow& row, const Rect& line, const std::string& where, const Note& note) {
    canvas_.write(line, note.text, note.bad ? Color::Bad : Color::Muted, Face::Small);
    canvas_.picture().item({.area = line, .name = where + ": " + note.text, .ref = file_ref(row)});
  }

  void draw_fold(const DiskRow& row, const Rect& line) {
    const std::string label = scene_.view.opened.contains(*row.path)
                                  ? "Hide the earlier records"
                                  : counted(row.record, "earlier record");
    canvas_.write(line, label, Color::Accent, Face::SmallStrong);
    canvas_.picture().item({.area = line, .name = label, .view_action = "toggle " + *row.path});
  }

  // etcd preallocates the next WAL segment without an fsync. It holds nothing that a crash could lose.
  bool is_spare_segment(const std::string& path) const {
    const disk::File* file = disk_.find_file(path);
    return file != nullptr && path.starts_with(datadir::kWalDir) && path.ends_with(".tmp") &&
           file->stored_size() == 0;
  }

  bool has_data_at_risk() const {
    return std::ranges::any_of(paths_, [&](const std::string& path) {
      const bool is_gone =
          disk_.find_file(path) == nullptr && !disk_.names().durable().contains(path);
      return !is_gone && !risk_of(path).empty();
    });
  }

  // What a crash would do to the file; empty if nothing.
  std::string risk_of(const std::string& path) const {
    const disk::File* file = disk_.find_file(path);
    if (file == nullptr) {
      return disk_.names().durable().contains(path) ? "removed, but a crash restores it"
                                                    : "removed";
    }
    if (is_spare_segment(path)) return {};
    if (!file->synced()) return counted(file->pending().size(), "write") + " not synced";
    return name_is_durable(disk_, path) ? "" : "name not synced";
  }

  void draw_file(const DiskRow& row, Rect line) {
    const std::string& path = *row.path;
    const disk::File* file = disk_.find_file(path);
    const disk::File* old = before_.find_file(path);
    const Highlight highlight{is_touched(path), scene_.selected == file_ref(row)};
    const std::string risk = risk_of(path);
    std::string size = file == nullptr ? "" : bytes_grouped(file->size());
    if (file != nullptr && old != nullptr && old->size() != file->size()) {
      size += text(", {} before", with_commas(old->size()));
    }
    std::string state = risk.empty() ? "synced" : risk;
    if (is_spare_segment(path)) state = "empty spare segment";
    const std::string whole = size.empty() ? state : size + ", " + state;
    draw_band(line, highlight, Color::Faint);
    canvas_.picture().item({.area = line,
                            .name = text("{}, {}{}", path, whole, highlight.suffix()),
                            .ref = file == nullptr ? Ref() : file_ref(row)});
    const std::string right = canvas_.fitting({whole, state}, line.width() * 0.45, Face::Small);
    canvas_.write(line, right, risk.empty() ? Color::Muted : Color::Bad, Face::Small, Align::Right);
    line.set_width(line.width() - canvas_.text_width(right, Face::Small) - px(10));
    canvas_.write(
        line, elide_middle(path, {*scene_.metrics.measurer, Face::MonoStrong, line.width() - 2}),
        Color::Text, Face::MonoStrong);
  }

  // One box for each unsynced piece, in write order. A crash can tear the writes after any of them.
  void draw_pending(const DiskRow& row, Rect line) {
    const std::uint32_t pieces = disk_.find_file(*row.path)->pieces();
    const std::string lead = canvas_.fitting(
        {text("{} unsynced. Crash, keeping the first", counted(pieces, "disk operation")),
         "Crash, keeping"},
        line.width() * 0.7, Face::Small);
    line = from_x(line, canvas_.write(line, lead, Color::Bad, Face::Small) + px(6));
    const double pitch =
        std::max(px(20), canvas_.text_width(std::to_string(pieces), Face::Small) + px(8));
    const auto shown = static_cast<std::uint32_t>(
        std::clamp(line.width() / pitch, 0.0, static_cast<double>(pieces)));
    for (std::uint32_t i = 1; i <= shown; ++i) {
      // If they do not all fit, the boxes are spread evenly over the pieces.
      const std::uint32_t piece = i * pieces / shown;
      const Rect at(line.left() + pitch * (i - 1), line.top() + 1, pitch - px(2),
                    line.height() - 2);
      canvas_.outline(at, Color::Card, Color::Bad, 1, true);
      canvas_.write(at, std::to_string(piece), Color::Text, Face::Small, Align::Centre);
      canvas_.picture().item({.area = at,
                              .name = text("crash n{}: in {}, only the first {} of {} unsynced "
                                           "sector writes and size changes survive",
                                           scene_.member, *row.path, piece, pieces),
                              .command = member_.up()
                                             ? text("perform crash n{} keep none {}=torn:{}",
                                                    scene_.member, *row.path, piece)
                                             : std::string()});
    }
  }

  void draw_record(const DiskRow& row, Rect line) {
    const wal::Located& one = row.segment->segment.records[row.record];
    const disk::File& file = *disk_.find_file(*row.path);
    const BytesView stored(row.segment->stored);
    const BytesView bytes =
        stored.substr(std::min<std::size_t>(one.offset, stored.size()), one.size);
    const bool durable = is_durable(file, one.offset, bytes);
    const Ref ref{Ref::Kind::Record, scene_.member, one.offset, *row.path};
    const Highlight highlight{
        change_of_bytes(before_.find_file(*row.path), file, one.offset, bytes) != ItemChange::Same,
        scene_.selected == ref};
    const RecordLabels labels = describe_record(one.record, member_.plan());
    draw_band(line, highlight);
    canvas_.picture().item(
        {.area = line,
         .name = text("offset {}, {} bytes: {} {} {}, CRC {:08x} matches, {}{}", one.offset,
                      one.size, labels.type, labels.index, labels.says, one.record.crc,
                      durable ? "durable" : "cached only", highlight.suffix()),
         .ref = ref});
    const auto take = [&](double width) {
      const Rect cell(line.left(), line.top(), width, line.height());
      line = from_x(line, cell.right() + px(6));
      return cell;
    };
    if (canvas_.width() >= px(380)) {
      const double digits = canvas_.text_width(std::to_string(stored.size()), Face::MonoSmall);
      canvas_.write(take(digits + px(12)), std::to_string(one.offset), Color::Muted,
                    Face::MonoSmall, Align::Right);
    }
    canvas_.write(take(px(88)), labels.type + " " + labels.index, Color::Text, Face::SmallStrong);
    const Rect term = take(px(26)).adjusted(0, px(2), 0, -px(2));
    if (labels.term) {
      canvas_.picture().round(term, term_color(*labels.term));
      canvas_.write(term, text("t{}", *labels.term), Color::OnTerm, Face::Small, Align::Centre);
    }
    if (!durable) {
      canvas_.write(line, "may be lost", Color::Bad, Face::Small, Align::Right);
      line.set_width(line.width() - canvas_.text_width("may be lost", Face::Small) - px(8));
    }
    canvas_.write(line,
                  elide_middle(labels.says, {*scene_.metrics.measurer, Face::Small, line.width()}),
                  Color::Text, Face::Small);
  }

  void draw_footer(Rect line) {
    canvas_.controls(line);
    if (!member_.up()) {
      canvas_.restart_link(line);
      canvas_.write(line,
                    canvas_.fitting({"A restart finds only what is left here.", ""}, line.width()),
                    Color::Muted);
      return;
    }
    if (has_data_at_risk()) {
      for (const char* keep : {"all", "none"}) {
        canvas_.link(
            line, keep,
            {.name = text("crash n{}, keeping {} of its unsynced data", scene_.member, keep),
             .command = text("perform crash n{} keep {}", scene_.member, keep)});
      }
      canvas_.write(
          line, canvas_.fitting({"Crash now. Unsynced data kept:", "Crash, keep"}, line.width()),
          Color::Bad, Face::Dense, Align::Right);
      return;
    }
    canvas_.write(
        line,
        canvas_.fitting({"All data is synced and survives a crash.", "All synced"}, line.width()),
        Color::Muted);
  }

  const Scene& scene_;
  Canvas canvas_;
  const server::Member& member_;
  const disk::Disk& disk_;
  const disk::Disk& before_;
  const std::vector<WalFile>& segments_;
  std::set<std::string> paths_;  // including those that are gone since the last step
  std::vector<DiskRow> rows_;
};

}  // namespace

Picture draw_disk(const Scene& scene) {
  static WalReader reader;  // see base/memo.h
  return DiskPainter(scene, reader.read(scene.now.member(scene.member).disk())).draw();
}

}  // namespace orrery::scene
