#include "gui/scene/debugger/watcher_track.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kTrackLabel = 14;
constexpr double kTrackBand = 22;

struct EventLook {
  Color fill;
  Color pen;
  bool is_dashed;
  const char* label;
};

// In the order of EventProgress.
constexpr std::array<EventLook, 6> kEventLooks{{
    {Color::Wire, Color::None, false, "read by a get"},
    {Color::Muted, Color::None, false, "received"},
    {Color::Accent, Color::None, false, "in a buffer"},
    {Color::Card, Color::Bad, true, "kept for a retry"},
    {Color::Card, Color::Accent, false, "owed"},
    {Color::Card, Color::Bad, false, "never seen"},
}};

void draw_event_dot(Canvas& canvas, const Rect& at, EventProgress progress) {
  const EventLook& look = kEventLooks.at(static_cast<std::size_t>(progress));
  canvas.picture().add({.kind = Shape::Kind::Ellipse,
                        .at = at,
                        .fill = look.fill,
                        .pen = look.pen,
                        .width = canvas.px(1.6),
                        .dashed = look.is_dashed});
}

void draw_bookmark(Canvas& canvas, Point tip) {
  canvas.picture().add({.kind = Shape::Kind::Icon,
                        .at = Rect::around(tip, canvas.px(7)),
                        .pen = Color::Text,
                        .icon = Icon::Arrow});
}

class TrackPainter {
 public:
  TrackPainter(Canvas& canvas, const RevisionAxis& axis, const Rect& row, const ShownWatcher& one)
      : canvas_(canvas),
        axis_(axis),
        row_(row),
        one_(one),
        known_(one.events.knowledge()),
        y_(row.centre().y()),
        high_(std::min(row.height() - px(3), px(kTrackBand))) {}

  void draw(std::int64_t compacted, TrackLegend& legend) {
    canvas_.picture().line({known_.read > 0 ? axis_.left() : axis_.x_of(known_.began), y_},
                           {axis_.now(), y_}, Color::Line, px(1.4));
    boundary_ = compacted > 0 ? axis_.x_of(compacted) : 0;
    draw_knowledge();
    // A synced watcher's minRev only tells when it last had an event.
    if (one_.section != 0 && one_.line.relevance != WatcherRelevance::Removed) {
      const std::int64_t next = one_.line.watcher->min_revision;
      const bool is_lost = next < compacted;
      draw_band(axis_.x_of(next), axis_.now(), is_lost ? Color::RemovedTint : Color::SelectedTint);
      // It stops short of the post at which the watcher began.
      draw_bookmark(canvas_, {axis_.x_of(next) + px(next == known_.began ? -6 : 1), y_});
      legend.has_bookmark = true;
    }
    const double radius = std::clamp(std::min(high_, axis_.step()) * 0.27, px(4.5), px(6.5));
    for (const auto& [revision, x] : axis_.columns()) {
      const std::optional<EventProgress> progress = one_.events.at(revision);
      if (!progress) continue;
      legend.events.insert(*progress);
      canvas_.picture().begin(
          {.name = text("event {} of {}", revision, watch::to_text(one_.line.watcher_key)),
           .quiet = true});
      draw_event_dot(canvas_, Rect::around({x + axis_.step() / 2, y_}, radius), *progress);
    }
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool has_labels() const { return row_.height() >= px(kLabeledTrack) - 1e-6; }

  void draw_band(double from, double to, Color fill) {
    canvas_.picture().add({.kind = Shape::Kind::Round,
                           .at = Rect(from, y_ - high_ / 2, std::max(0.0, to - from), high_),
                           .fill = fill,
                           .radius = px(4),
                           .alpha = 0.85});
  }

  // The line of a compaction passes behind the words.
  void write_label(const Rect& line, std::vector<std::string> labels, Color color, Align align) {
    labels.emplace_back();
    const Face face = color == Color::Bad ? Face::SmallStrong : Face::Small;
    const std::string label = canvas_.fitting(labels, line.width() - 2, face);
    if (label.empty()) return;
    const double wide = canvas_.text_width(label, face) + 2;
    const Rect at(line.left() + (line.width() - wide) * static_cast<int>(align) / 2, line.top(),
                  wide, line.height());
    const Rect ground = at.adjusted(-px(2), 0, px(2), 0);
    if (ground.left() < boundary_ && boundary_ < ground.right())
      canvas_.picture().box(ground, Color::Card);
    canvas_.write(at, label, color, face, Align::Centre);
  }

  // A post on the track, with its label to the left or the right of its top.
  void draw_post(double x, const std::vector<std::string>& labels, bool is_left) {
    const double top = y_ - high_ / 2 - (has_labels() ? px(kTrackLabel - 2) : 0);
    if (has_labels()) {
      const double from = is_left ? row_.left() + px(4) : x + px(5);
      const double to = is_left ? x - px(5) : row_.right() - px(4);
      write_label(Rect(from, top - px(1), to - from, px(kTrackLabel - 2)), labels, Color::Accent,
                  is_left ? Align::Right : Align::Left);
    }
    canvas_.picture().line({x, top}, {x, y_ + high_ / 2}, Color::Accent, px(1.5));
  }

  void draw_knowledge() {
    if (known_.began == 0 || (known_.read == 0 && !has_labels())) return;
    const double read = axis_.x_of(known_.read + 1);
    const double began = axis_.x_of(known_.began);
    const bool is_read_first = known_.read < known_.began;
    if (known_.read > 0) {
      if (is_read_first) draw_band(axis_.left(), read, Color::SelectedTint);
      if (!known_.missed.empty()) draw_band(read, began, Color::RemovedTint);
      draw_post(read,
                {text("c{}'s get read up to {}", known_.client, known_.read),
                 text("get up to {}", known_.read)},
                is_read_first);
    }
    const bool is_ahead = one_.line.watcher->min_revision == known_.began && began >= axis_.now() &&
                          one_.line.watcher->start_revision > 0;
    const std::string start = text("{} {}", is_ahead ? "starts at" : "began at", known_.began);
    // The status stands to the right of the axis.
    const double end = boundary_ > began ? boundary_ : axis_.now();
    const bool is_left = known_.read > 0 ? !is_read_first : began > end - px(110);
    // Beside a client's get, it matters that the watch is that client's too.
    const std::string who = known_.read > 0 ? text("c{}'s watch", known_.client) : one_.name;
    draw_post(began, {text("{} {}", who, start), start}, is_left);
    if (known_.missed.empty() || !has_labels()) return;
    const double middle =
        (axis_.x_of(known_.missed.front()) + axis_.x_of(known_.missed.back() + 1)) / 2;
    write_label(Rect(middle - px(50), y_ + high_ / 2 + px(1), px(100), px(kTrackLabel - 2)),
                {"never seen"}, Color::Bad, Align::Centre);
  }

  Canvas& canvas_;
  const RevisionAxis& axis_;
  Rect row_;
  const ShownWatcher& one_;
  const WatchKnowledge& known_;
  double y_;
  double high_;
  double boundary_ = 0;  // where the history begins; 0 if nothing is compacted
};

}  // namespace

void draw_watcher_track(Canvas& canvas, const RevisionAxis& axis, const Rect& row,
                        const ShownWatcher& one, std::int64_t compacted, TrackLegend& legend) {
  if (!axis.columns().empty()) TrackPainter(canvas, axis, row, one).draw(compacted, legend);
}

void draw_track_legend(Canvas& canvas, Rect line, const TrackLegend& legend) {
  if (legend.has_bookmark) {
    canvas.legend_item(line, line.width() > canvas.px(380) ? "minRev: needed next" : "minRev",
                       [&](const Rect& at) { draw_bookmark(canvas, at.centre()); });
  }
  // The rarest first, since the line may not hold them all.
  for (const auto one : legend.events | std::views::reverse) {
    canvas.legend_item(line, kEventLooks.at(static_cast<std::size_t>(one)).label,
                       [&](const Rect& at) {
                         draw_event_dot(canvas, Rect::around(at.centre(), canvas.px(4.5)), one);
                       });
  }
}

}  // namespace orrery::scene
