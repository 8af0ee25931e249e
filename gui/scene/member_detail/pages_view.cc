// The Pages view: one member's backend file, with its meta pages, buckets and open batch on the left and every page
// in file order on the right. A bucket's B+tree is folded to the pages that the last step wrote.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "datadir/paths.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/queries/backend_page_rows.h"
#include "gui/scene/queries/disk_labels.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/views/views.h"
#include "replay/open_reads.h"
#include "server/member.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kPagesRow = 18;
constexpr double kPagesFooter = 24;
constexpr double kLargestPage = 46;
constexpr double kSmallestPage = 7;
constexpr std::size_t kFoldedRows = 3;  // of a bucket's touched pages, and of the open batch

std::shared_ptr<const PageFileRows> remembered_pages(const disk::File* file) {
  static Memo<PageFileRows, 4> memo;
  return file == nullptr ? nullptr : memo.get(file->digest(), [&] { return read_pages(*file); });
}

const disk::File* backend_file(const sim::World& world, std::uint32_t no) {
  return no <= world.member_count() ? world.member(no).disk().find_file(datadir::kDbPath) : nullptr;
}

struct PagesLine {
  std::string text = {};
  std::string note = {};  // at the right end
  double indent = 0;
  Color color = Color::Text;
  bool is_heading = false;
  bool touched = false;
  Ref ref = {};
  std::string fold = {};
  const TreeRow* page = nullptr;         // its text is made only if the line is on screen
  std::optional<std::string> part = {};  // of a wrapped text
  bool is_continuation = false;
};

class PagesPainter {
 public:
  explicit PagesPainter(const Scene& scene)
      : scene_(scene),
        canvas_(scene),
        file_(backend_file(scene.now, scene.member)),
        old_file_(backend_file(scene.before, scene.member)),
        pages_(remembered_pages(file_)),
        before_(remembered_pages(old_file_)) {
    if (const server::VolatileState* memory = scene.running(scene.member))
      pinned_ = explain::pinned_pages(memory->backend);
  }

  Picture draw() {
    canvas_.forbid_zoom();
    if (file_ == nullptr) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size),
                          text("n{} has no backend file.", scene_.member),
                          "Its bbolt pages appear here when it has started.");
      return canvas_.finish({});
    }
    const double bottom = canvas_.height() - px(kPagesFooter);
    const double split = std::round(canvas_.width() * (canvas_.width() >= px(420) ? 0.58 : 0.7));
    collect_lines();
    draw_lines(Rect(px(12), px(3), split - px(22), bottom - px(4)));
    draw_map(Rect(split, px(5), canvas_.width() - split - px(8), bottom - px(8)));
    canvas_.tools_rule(bottom);
    draw_footer(canvas_.line_at(bottom + 1, px(kPagesFooter - 2)));
    std::string counts = page_counts(*pages_);
    if (!pinned_.empty()) counts += text(", {} of those pinned", pinned_.size());
    if (before_ != nullptr && page_counts(*before_) != page_counts(*pages_))
      counts += "; before: " + page_counts(*before_);
    return canvas_.finish(counts +
                          (scene_.now.member(scene_.member).up() ? "" : "; the member is down"));
  }

 private:
  using PageKind = backend::PageKind;

  double px(double pixels) const { return canvas_.px(pixels); }
  Ref page_ref(std::uint64_t page) const { return {Ref::Kind::Page, scene_.member, page}; }

  // The file has no use for it, but an open read may.
  bool is_pinned(const backend::PageInfo& info) const {
    return info.kind == PageKind::Free && std::ranges::binary_search(pinned_, info.id.value());
  }
  std::string kind_of(const backend::PageInfo& info) const {
    return std::string(is_pinned(info) ? "pinned" : to_text(info.kind));
  }

  bool is_synced(std::uint64_t id) const {
    return file_->fresh() || file_->durable().block(id) == file_->block(id);
  }

  // Whether the step allocated, freed or rewrote the page.
  bool is_touched(std::uint64_t id) const {
    if (before_ == nullptr || before_ == pages_ || id >= pages_->blocks.size()) return false;
    const auto is_used = [&](const PageFileRows& rows) {
      return id < rows.found.pages.size() && rows.found.pages[id].kind != PageKind::Free;
    };
    if (is_used(*pages_) != is_used(*before_)) return true;
    if (id >= before_->blocks.size()) return !is_synced(id);
    return before_->blocks[id] != pages_->blocks[id];
  }

  void collect_lines() {
    for (const backend::Fault& fault : pages_->found.faults) {
      lines_.push_back({.text = "fault: " + fault.text,
                        .color = Color::Bad,
                        .ref = page_ref(fault.page.value())});
    }
    for (std::uint64_t id = 0; id < 2; ++id) {
      const auto& meta = pages_->metas[id];
      const bool is_active = meta && pages_->meta_in_force() == id;
      const Color intact = is_active ? Color::Text : Color::Muted;
      lines_.push_back({.text = text("meta {}{}{}: {}", id, is_active ? ", active" : "",
                                     is_synced(id) ? "" : ", not synced",
                                     meta ? describe_meta_page(*meta) : meta.error().detail),
                        .color = meta ? intact : Color::Bad,
                        .touched = is_touched(id),
                        .ref = page_ref(id)});
    }
    collect_batch();
    collect_trees();
    const std::string restart = describe_restart(scene_.now, scene_.member);
    if (!restart.empty()) lines_.push_back({.text = restart, .color = Color::Muted});
  }

  static std::string batch_note(bool is_committing, std::size_t pending) {
    if (is_committing) return "being committed";
    if (pending == 0) return "empty";
    return counted(pending, "operation");
  }

  void collect_batch() {
    const server::VolatileState* memory = scene_.running(scene_.member);
    if (memory == nullptr) return;
    const server::VolatileState* old = scene_.running_before(scene_.member);
    const std::size_t pending = memory->backend.pending();
    lines_.push_back({.text = "open batch",
                      .note = batch_note(memory->backend.is_committing(), pending),
                      .is_heading = true,
                      .touched = old != nullptr && old->backend.pending() < pending,
                      .fold = pending > kFoldedRows ? "batch" : ""});
    collect_batch_rows(*memory);
  }

  void collect_batch_rows(const server::VolatileState& memory) {
    const std::size_t max_rows = scene_.view.opened.contains("batch") ? 200 : kFoldedRows;
    for (const backend::Bucket bucket : backend::kBuckets) {
      const std::string name(backend::bucket_name(bucket));
      const auto& rows = memory.backend.batch()[static_cast<std::size_t>(bucket)];
      std::size_t left = rows.size();
      for (const auto& [key, value] : rows) {
        if (left-- > max_rows) continue;
        lines_.push_back({.text = text("{} {}{} {}", value ? "+" : "\u2212",
                                       bucket == backend::Bucket::Key ? "" : name + " ",
                                       row_key_text(name, key.view()),
                                       value ? describe_row(name, key.view(), value->view()) : ""),
                          .indent = 10});
      }
    }
  }

  void collect_trees() {
    std::size_t listed = 0;
    for (const TreeRow& row : pages_->tree) {
      const std::string fold = "bucket " + row.bucket;
      if (row.kind == TreeRow::Kind::Branch || row.kind == TreeRow::Kind::Leaf) {
        const bool touched = is_touched(row.page.value());
        if (!scene_.view.opened.contains(fold) && (!touched || ++listed > kFoldedRows)) continue;
        lines_.push_back({.indent = 10.0 * row.depth,
                          .touched = touched,
                          .ref = page_ref(row.page.value()),
                          .page = &row});
        continue;
      }
      listed = 0;
      const bool is_bucket = row.kind == TreeRow::Kind::Bucket;
      lines_.push_back({.text = describe_tree_row(*pages_, row),
                        .note = is_bucket ? bucket_note(row) : "",
                        .color = is_bucket ? Color::Text : Color::Muted,
                        .is_heading = is_bucket,
                        .fold = is_bucket && !row.is_inline ? fold : ""});
    }
  }

  std::string bucket_note(const TreeRow& row) const {
    const std::string now = describe_bucket_row(row);
    if (before_ == nullptr || !before_->readable() || rows_of(*before_, row.bucket) == row.rows)
      return now;
    return text("{}, {} before", now, with_commas(rows_of(*before_, row.bucket)));
  }

  void wrap_lines(double width) {
    for (PagesLine& line : std::exchange(lines_, {})) {
      if (line.page != nullptr || line.is_heading) {
        lines_.push_back(std::move(line));
        continue;
      }
      for (std::string& part : wrapped(*scene_.metrics.measurer, line.text, Face::Small,
                                       width - px(line.indent + 10))) {
        line.part = std::move(part);
        lines_.push_back(line);
        if (!std::exchange(line.is_continuation, true)) line.indent += 8;
      }
    }
  }

  void draw_lines(const Rect& area) {
    wrap_lines(area.width());
    const auto max_rows = static_cast<std::size_t>(std::max(1.0, area.height() / px(kPagesRow)));
    const auto touched = std::ranges::find(lines_, true, &PagesLine::touched);
    const auto [first, end] = canvas_.row_window(
        lines_.size(), max_rows,
        touched == lines_.end() ? 0 : static_cast<std::size_t>(touched - lines_.begin()));
    Rect at(area.left(), area.top(), area.width(), px(kPagesRow));
    for (std::size_t i = first; i < end; ++i, at.translate(0, at.height()))
      draw_line(lines_[i], at);
  }

  void draw_line(const PagesLine& line, Rect at) {
    const Highlight highlight{line.touched,
                              line.ref.kind != Ref::Kind::Nothing && scene_.selected == line.ref};
    const Color plain = line.is_heading ? Color::Faint : Color::None;
    canvas_.picture().round(at.adjusted(-px(6), 0.5, px(4), -0.5),
                            highlight.tint() == Color::None ? plain : highlight.tint());
    const std::string text =
        line.page == nullptr ? line.text : describe_tree_row(*pages_, *line.page);
    if (!line.is_continuation) {
      canvas_.picture().item(
          {.area = at,
           .name = text + (line.note.empty() ? "" : ", " + line.note) + highlight.suffix(),
           .ref = line.ref,
           .view_action = line.fold.empty() ? "" : "toggle " + line.fold});
    }
    if (!line.fold.empty()) {
      canvas_.picture().icon(scene_.view.opened.contains(line.fold) ? Icon::Down : Icon::Forward,
                             {at.left() + px(3), at.centre().y()}, px(9), Color::Accent);
    }
    at = from_x(at, at.left() + px(line.is_heading ? 12 : line.indent));
    const double end = canvas_.write(at, line.part.value_or(text), line.color,
                                     line.is_heading ? Face::SmallStrong : Face::Small);
    canvas_.write(from_x(at, end + px(8)), line.note, Color::Muted, Face::Small, Align::Right);
  }

  // Cells shrink until all pages fit. Beyond the smallest size, a cell stands for several pages.
  void draw_map(const Rect& area) {
    const std::size_t count = pages_->found.pages.size();
    // A cell that is high enough to name its kind is made wide enough too.
    const double named = std::min(area.width(), canvas_.text_width("branch", Face::Small) + px(8));
    const auto width_of = [&](double side) {
      return side >= px(34) ? std::max(side, named) : side;
    };
    const auto across = [&](double side) {
      return static_cast<std::size_t>(std::max(1.0, area.width() / width_of(side)));
    };
    const auto capacity = [&](double side) {
      return across(side) * static_cast<std::size_t>(std::max(1.0, area.height() / side));
    };
    double side = std::min({px(kLargestPage), area.height(), area.width()});
    while (side > px(kSmallestPage) && capacity(side) < count) side -= 1;
    const std::size_t group = (count + capacity(side) - 1) / capacity(side);
    for (std::size_t id = 0, cell = 0; id < count; id += group, ++cell) {
      const std::size_t row = cell / across(side);
      const double gap = side > px(16) ? 3 : 1;
      const Rect at(area.left() + width_of(side) * static_cast<double>(cell % across(side)),
                    area.top() + side * static_cast<double>(row), width_of(side) - gap, side - gap);
      draw_cell(id, std::min(count, id + group), at);
    }
  }

  bool kind_label_fits(const Rect& cell) const { return cell.width() >= px(34); }

  static Color cell_background(const Highlight& highlight, bool is_free) {
    if (highlight.tint() != Color::None) return highlight.tint();
    if (is_free) return Color::None;
    return Color::Card;
  }

  // `full` is a percentage. A large cell shows it as a bar, and a small one fills up from the bottom.
  void fill_cell(const Rect& at, const Highlight& highlight, bool is_free, std::uint32_t full) {
    const bool has_label = kind_label_fits(at);
    const double filled = (has_label ? px(5) : at.height()) * (has_label ? 1 : full / 100.0);
    canvas_.picture().box(at, cell_background(highlight, is_free));
    canvas_.picture().box(
        Rect(at.left(), at.bottom() - filled, at.width() * (has_label ? full / 100.0 : 1), filled),
        highlight.touched ? Color::Accent : Color::Wire);
  }

  void label_cell(std::size_t first, const Rect& at) {
    const backend::PageInfo& info = pages_->found.pages[first];
    const Rect line(at.left(), at.top() + px(2), at.width(), px(13));
    const Color ink = info.kind == PageKind::Free ? Color::Muted : Color::Text;
    const std::string number = std::to_string(first);
    if (at.width() >= px(18) && canvas_.text_width(number, Face::Small) < at.width()) {
      canvas_.write(line, number, ink, Face::Small, Align::Centre);
    }
    if (kind_label_fits(at)) {
      canvas_.write(line.translated(0, px(13)),
                    canvas_.fitting({kind_of(info), ""}, at.width() - 2, Face::Small), Color::Muted,
                    Face::Small, Align::Centre);
    }
  }

  static Color cell_pen(Color plain, const Highlight& highlight, bool synced) {
    if (!synced) return Color::Bad;
    if (highlight.touched) return Color::Accent;
    return plain;
  }

  void draw_cell(std::size_t first, std::size_t end, const Rect& at) {
    const backend::PageInfo& info = pages_->found.pages[first];
    const bool is_free = info.kind == PageKind::Free;
    Highlight highlight;
    bool synced = true;
    for (std::size_t id = first; id < end; ++id) {
      highlight.touched = highlight.touched || is_touched(id);
      highlight.related = highlight.related || scene_.selected == page_ref(id);
      synced = synced && is_synced(id);
    }
    const bool is_tree =
        (info.kind == PageKind::Leaf || info.kind == PageKind::Branch) && pages_->readable();
    std::uint32_t full = 100;
    if (is_tree) {
      full = fill_percent(*pages_, info.id);
    } else if (is_free) {
      full = 0;
    }
    fill_cell(at, highlight, is_free, full);
    const Color plain = is_free && !is_pinned(info) ? Color::Line : Color::Frame;
    canvas_.picture().add({.kind = Shape::Kind::Box,
                           .at = at,
                           .pen = cell_pen(plain, highlight, synced),
                           .dashed = !synced});
    label_cell(first, at);
    const std::string others =
        end - first > 1 ? text("; the cell includes pages up to {}", end - 1) : "";
    canvas_.picture().item(
        {.area = at,
         .name = page_name(info, is_tree ? full : 0) + others + highlight.suffix(),
         .ref = page_ref(first)});
  }

  std::string page_name(const backend::PageInfo& info, std::uint32_t full) const {
    std::string out = text("page {}: {}", info.id.value(), kind_of(info));
    if (!info.bucket.empty()) out += " of bucket " + info.bucket;
    if (full > 0) out += text(", {}, {} % full", counted(info.count, "element"), full);
    if (info.overflow > 0) out += text(", {} follow", counted(info.overflow, "page"));
    if (is_synced(info.id.value())) return out;
    return out + (info.kind == PageKind::Free
                      ? ", written but not synced: no meta page refers to it yet"
                      : ", not synced");
  }

  void draw_footer(Rect line) {
    canvas_.controls(line);
    const auto add = [&](const char* label, Color fill, Color pen, bool dashed) {
      canvas_.legend_item(line, label, [&](const Rect& at) {
        canvas_.picture().add({.at = at, .fill = fill, .pen = pen, .dashed = dashed});
      });
    };
    add("how full", Color::Wire, Color::Frame, false);
    add("free", Color::None, Color::Line, false);
    add("not synced", Color::None, Color::Bad, true);
    add("just changed", kTouchedTint, Color::Accent, false);
  }

  const Scene& scene_;
  Canvas canvas_;
  const disk::File* file_;
  const disk::File* old_file_;
  std::shared_ptr<const PageFileRows> pages_;
  std::shared_ptr<const PageFileRows> before_;
  std::vector<std::uint64_t> pinned_;  // in order
  std::vector<PagesLine> lines_;
};

}  // namespace

Picture draw_pages(const Scene& scene) {
  return PagesPainter(scene).draw();
}

}  // namespace orrery::scene
