#include "gui/scene/debugger/compaction_bar.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kNarrowestBatch = 40;
constexpr double kLabeledBatch = 62;  // has room for "50 deleted"
constexpr double kCrashMark = 44;

// One batch, or several in a row.
struct BarSegment {
  ShownBatch batch;
  std::size_t first_number = 0;
  std::size_t last_number = 0;
};

std::vector<BarSegment> bar_segments(const std::vector<ShownBatch>& batches, bool merges) {
  std::vector<BarSegment> out;
  std::size_t number = 0;
  for (const ShownBatch& one : batches) {
    ++number;
    if (!merges || out.empty() || out.back().batch.state != one.state || one.crashes_before > 0) {
      out.push_back({one, number, number});
      continue;
    }
    out.back().last_number = number;
    out.back().batch.last_revision = one.last_revision;
    out.back().batch.deleted += one.deleted;
  }
  return out;
}

// Longest first.
std::vector<std::string> segment_labels(const BarSegment& segment) {
  using enum ShownBatch::State;
  const bool is_one = segment.first_number == segment.last_number;
  const std::string numbers = is_one ? std::to_string(segment.first_number)
                                     : text("{} to {}", segment.first_number, segment.last_number);
  const std::string name = (is_one ? "batch " : "batches ") + numbers;
  const ShownBatch& batch = segment.batch;
  if (batch.state == AwaitsRestart)
    return {"the rest waits for a restart", "after a restart", "the rest", ""};
  if (batch.state == Next) return {name + ": next to run", name + ": next", "next", ""};
  if (batch.state == Later) return {name, numbers, ""};
  const std::string count = with_commas(batch.deleted);
  const std::string done = text("{}: {} deleted", name, count);
  const char* const where = batch.state == Committing ? ", not yet on disk" : ", on disk";
  return {batch.deleted == 0 ? name + ": nothing to delete" : done + where, done,
          count + " deleted", "\u2212" + count, ""};
}

class CompactionBar {
 public:
  CompactionBar(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                const Rect& line)
      : canvas_(canvas),
        window_(window),
        grid_(grid),
        line_(line),
        segments_(bar_segments(window.compaction()->batches, false)) {}

  void draw() {
    const std::int64_t revision = window_.compaction()->revision;
    const Rect title(line_.left(), line_.top(), grid_.left - line_.left() - px(4), line_.height());
    canvas_.picture().begin({.name = "compaction", .quiet = true});
    canvas_.write(title,
                  canvas_.fitting({text("Compact at {}", revision), "Batches", ""}, title.width(),
                                  Face::DenseStrong),
                  Color::Text, Face::DenseStrong);
    std::vector<double> ends = ends_below_columns();
    if (ends.empty() && even_width() < px(kLabeledBatch))
      segments_ = bar_segments(window_.compaction()->batches, true);
    if (ends.empty()) ends = even_ends();
    double x = grid_.left;
    for (std::size_t i = 0; i < segments_.size(); x = ends[i++]) {
      const double begin = std::min(x + crash_width(segments_[i]), ends[i]);
      if (begin > x) draw_crash(segments_[i], box(x, begin));
      draw_segment(segments_[i], box(begin, ends[i]));
    }
    canvas_.picture().end_part();
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  double crash_width(const BarSegment& segment) const {
    return segment.batch.crashes_before > 0 ? px(kCrashMark) : 0;
  }
  Rect box(double left, double right) const {
    return {left + px(1), line_.top() + px(2), right - left - px(2), line_.height() - px(4)};
  }

  // Empty if a batch would be out of sight or too narrow.
  std::vector<double> ends_below_columns() const {
    std::vector<double> out;
    for (const BarSegment& one : segments_) {
      const std::int64_t revision = one.batch.last_revision;
      if (window_.is_filtered() || revision < window_.first() || revision > window_.last())
        return {};
      const double end =
          grid_.first_left + grid_.step * static_cast<double>(revision - window_.first() + 1);
      const double begin = (out.empty() ? grid_.left : out.back()) + crash_width(one);
      if (end - begin < px(kNarrowestBatch)) return {};
      out.push_back(end);
    }
    return out;
  }

  double even_width() const {
    double free = line_.right() - grid_.left;
    for (const BarSegment& one : segments_) free -= crash_width(one);
    return std::max(0.0, free) / static_cast<double>(segments_.size());
  }

  std::vector<double> even_ends() const {
    const double width = even_width();
    std::vector<double> out;
    out.reserve(segments_.size());
    for (const BarSegment& one : segments_) {
      const double begin = out.empty() ? grid_.left : out.back();
      out.push_back(std::min(begin + crash_width(one) + width, line_.right()));
    }
    return out;
  }

  void draw_box(const Rect& at, const std::vector<std::string>& labels, Color fill, Color ink) {
    canvas_.outline(at, fill, Color::None, 1, false);
    canvas_.write(at, canvas_.fitting(labels, at.width() - px(4), Face::Small), ink, Face::Small,
                  Align::Centre);
  }

  void draw_crash(const BarSegment& next, const Rect& at) {
    if (at.empty()) return;
    const std::size_t count = next.batch.crashes_before;
    canvas_.picture().begin({.name = text("crash before {}", next.first_number), .quiet = true});
    draw_box(at, {"crash", ""}, Color::Bad, Color::OnAccent);
    canvas_.picture().item(
        {.area = at,
         .name = text("{} interrupted the compaction here. A restart reads the remaining records "
                      "again from the first one.",
                      count == 1 ? "A crash" : text("{} crashes", count))});
  }

  void draw_segment(const BarSegment& segment, const Rect& at) {
    using enum ShownBatch::State;
    if (at.empty()) return;
    const std::vector<std::string> labels = segment_labels(segment);
    canvas_.picture().begin({.name = text("batch {}", segment.first_number), .quiet = true});
    if (segment.batch.state == Done) {
      draw_box(at, labels, Color::AddedTint, Color::Good);
    } else if (segment.batch.state == Committing) {
      draw_box(at, labels, Color::Accent, Color::OnAccent);
    } else {
      draw_box(at, labels, Color::Faint, Color::Muted);
    }
    const std::int64_t last = segment.batch.last_revision;
    Item item{.area = at, .name = text("Compaction, {}; up to revision {}", labels.front(), last)};
    if (const CompactionProgress& progress = *window_.compaction();
        segment.batch.state != AwaitsRestart) {
      item.name += text(". Click to crash n{} right after it.", progress.member);
      item.view_action = text("{} {} {} {}", kCrashInBatch, progress.member, progress.begin, last);
    }
    canvas_.picture().item(std::move(item));
  }

  Canvas& canvas_;
  const RevisionWindow& window_;
  const RevisionGrid& grid_;
  Rect line_;
  std::vector<BarSegment> segments_;
};

}  // namespace

void draw_compaction_bar(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                         const Rect& line) {
  CompactionBar(canvas, window, grid, line).draw();
}

}  // namespace orrery::scene
