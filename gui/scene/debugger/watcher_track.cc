#include "gui/scene/debugger/watcher_track.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kEventDot = 4.5;
constexpr double kBufferGauge = 46;
constexpr double kLeastBufferGauge = 14;
constexpr double kBufferArrow = 14;

void draw_event_dot(Canvas& canvas, Point at, EventProgress progress, Color owed) {
  const double radius = canvas.px(kEventDot);
  if (progress == EventProgress::Owed)
    return canvas.picture().circle(at, radius, Color::Card, owed, 1.6);
  canvas.picture().circle(at, radius,
                          progress == EventProgress::Received ? Color::Frame : Color::Accent);
}

void draw_bookmark(Canvas& canvas, Point tip, Color color) {
  canvas.picture().add({.kind = Shape::Kind::Icon,
                        .at = Rect::around(tip, canvas.px(7)),
                        .pen = color,
                        .icon = Icon::Arrow});
}

void draw_buffer_gauge(Canvas& canvas, Rect bar, double share) {
  canvas.picture().round(bar, Color::Line, Color::None, 1, canvas.px(2));
  bar.set_width(share > 0 ? std::max(canvas.px(2), bar.width() * share) : 0);
  canvas.picture().round(bar, share >= 1 ? Color::Bad : Color::Accent, Color::None, 1,
                         canvas.px(2));
}

std::string buffer_label(const WatchBuffer& buffer, bool has_amount) {
  const bool is_full = buffer.share >= 1;
  if (!has_amount && buffer.share >= 0) return buffer.name;
  return text("{} {}{}", buffer.name, buffer.amount, is_full ? ", full" : "");
}

}  // namespace

void draw_watcher_track(Canvas& canvas, const RevisionAxis& axis, const Rect& line,
                        const ShownWatcher& one, std::int64_t compacted) {
  if (axis.columns().empty()) return;
  Picture& picture = canvas.picture();
  const std::string id = watch::to_text(one.line.watcher_key);
  const double y = line.centre().y();
  const std::int64_t needed = one.events.first_needed();
  const bool is_current = one.section == 0 && one.events.owed_count() == 0U;
  const bool is_lost = one.section != 0 && needed < compacted;
  const double from = is_current ? axis.now() : axis.x_of(needed);
  const double high = std::min(line.height() - 2, canvas.px(15));
  picture.line({axis.left(), y}, {axis.now(), y}, Color::Line, 1);
  picture.add({.kind = Shape::Kind::Round,
               .at = Rect(from, y - high / 2, axis.now() - from, high),
               .fill = is_lost ? Color::RemovedTint : Color::SelectedTint,
               .radius = canvas.px(4),
               .alpha = 0.85});
  if (one.line.relevance != WatcherRelevance::Removed)
    draw_bookmark(canvas, {from + canvas.px(2), y}, is_lost ? Color::Bad : Color::Accent);
  for (const auto& [revision, x] : axis.columns()) {
    const std::optional<EventProgress> progress = one.events.at(revision);
    if (!progress) continue;
    picture.begin({.name = text("event {} of {}", revision, id), .quiet = true});
    draw_event_dot(canvas, {x + axis.step() / 2, y}, *progress,
                   revision < compacted ? Color::Bad : Color::Accent);
  }
}

void draw_watch_buffers(Canvas& canvas, Rect line, const std::vector<WatchBuffer>& buffers) {
  const auto width_of_labels = [&](bool has_amounts) {
    double out = -canvas.px(kBufferArrow);
    for (const WatchBuffer& one : buffers) {
      out += canvas.text_width(buffer_label(one, has_amounts), Face::Small) +
             canvas.px(kBufferArrow + 5);
    }
    return out;
  };
  const double count = std::max(1.0, static_cast<double>(std::ranges::count_if(
                                         buffers, [](const auto& one) { return one.share >= 0; })));
  const bool has_amounts =
      width_of_labels(true) + count * canvas.px(kLeastBufferGauge) <= line.width();
  const double gauge = std::clamp((line.width() - width_of_labels(has_amounts)) / count,
                                  canvas.px(kLeastBufferGauge), canvas.px(kBufferGauge));
  // The lines of the axis pass behind the words.
  const double used = std::min(line.width(), width_of_labels(has_amounts) + count * gauge);
  canvas.picture().box(Rect(line.left() - 2, line.top(), used + 2, line.height()), Color::Card);
  for (const WatchBuffer& one : buffers) {
    const std::string label = buffer_label(one, has_amounts);
    const double wide = one.share < 0 ? 0 : gauge;
    if (canvas.text_width(label, Face::Small) + wide + canvas.px(3) > line.width()) return;
    // An event passes them from left to right, and they fill from the right.
    if (&one != &buffers.front()) {
      const Point between(line.left() - canvas.px(kBufferArrow / 2), line.centre().y());
      canvas.picture().add({.kind = Shape::Kind::Icon,
                            .at = Rect::around(between, canvas.px(4)),
                            .pen = Color::Muted,
                            .icon = Icon::Arrow});
    }
    const double end =
        canvas.write(line, label, one.share >= 1 ? Color::Bad : Color::Muted, Face::Small);
    const Rect bar(end + canvas.px(3), line.centre().y() - canvas.px(3.5), wide, canvas.px(7));
    line = from_x(line, bar.right() + canvas.px(kBufferArrow));
    if (one.share >= 0) draw_buffer_gauge(canvas, bar, one.share);
  }
}

void draw_track_legend(Canvas& canvas, Rect line) {
  const auto add_dot = [&](const char* label, EventProgress progress) {
    canvas.legend_item(line, label, [&](const Rect& at) {
      draw_event_dot(canvas, at.centre(), progress, Color::Accent);
    });
  };
  const bool is_wide = line.width() >= canvas.px(480);
  add_dot("received", EventProgress::Received);
  add_dot(is_wide ? "in a buffer" : "buffered", EventProgress::UnderWay);
  add_dot(is_wide ? "still owed" : "owed", EventProgress::Owed);
  canvas.legend_item(line, is_wide ? "the first revision that it needs" : "minRev",
                     [&](const Rect& at) { draw_bookmark(canvas, at.centre(), Color::Accent); });
}

}  // namespace orrery::scene
