#include "gui/scene/debugger/log_marks.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/view_footer.h"

namespace orrery::scene {
namespace {

struct LogPlace {
  std::uint32_t member = 0;
  std::uint64_t index = 0;
};

struct LogMessage {
  LogPlace from;
  LogPlace to;
  std::vector<std::string> labels;  // longest first
};

std::optional<LogMessage> message_of(const Comparison& on, const LogWindow& window) {
  if (const auto* check = on.as<ConsistencyCheck>()) {
    const std::uint64_t index = check->previous.index.value();
    return LogMessage{
        {check->leader, index},
        {on.member, index},
        {text("AppendEntries after entry {} of term {}", index, check->previous.term.value()),
         text("AppendEntries after {}", index), "AppendEntries"}};
  }
  if (const auto* last = on.as<LastEntries>()) {
    return LogMessage{{last->candidate, last->theirs.index.value()},
                      {on.member, last->own.index.value()},
                      {text("n{} asks for a vote", last->candidate), "vote?"}};
  }
  if (const auto* spent = on.as<SpentVote>()) {
    return LogMessage{{spent->candidate, window.rows()[spent->candidate - 1].log.last()},
                      {on.member, window.rows()[on.member - 1].log.last()},
                      {text("n{} asks for a vote", spent->candidate), "vote?"}};
  }
  const auto* need = on.as<SnapshotNeed>();
  if (need == nullptr || need->snapshot == Index(0)) return std::nullopt;
  // It runs in the last column that the snapshot covers.
  const auto after = std::ranges::upper_bound(window.columns(), need->snapshot.value());
  if (after == window.columns().begin()) return std::nullopt;
  return LogMessage{{need->leader, *std::prev(after)},
                    {need->follower, *std::prev(after)},
                    {text("snapshot through entry {}{}", need->snapshot.value(),
                          on.held && on.member == need->leader ? " or later" : ""),
                     "snapshot"}};
}

class LogMarker {
 public:
  LogMarker(Canvas& canvas, const LogWindow& window, const LogGrid& grid, const Comparison& on)
      : canvas_(canvas),
        window_(window),
        grid_(grid),
        on_(on),
        color_(comparison_color(on)),
        message_(message_of(on, window)) {
    if (message_ && grid.has_lanes) route_ = route_of(*message_);
  }

  void draw_behind() {
    canvas_.picture().begin({.name = "message", .quiet = true});
    for (std::size_t i = 1; i < route_.size(); ++i)
      canvas_.picture().line(route_[i - 1], route_[i], color_, px(1.6));
  }

  void draw_on_top() {
    canvas_.picture().begin({.name = "compared", .quiet = true});
    if (!route_.empty()) draw_arrival();
    if (const auto* count = on_.as<CommitCount>()) return draw_copies(*count);
    if (const auto* need = on_.as<SnapshotNeed>()) return draw_snapshot_to_come(*need);
    if (const auto* wait = on_.as<ReadIndexWait>(); wait != nullptr && draw_unapplied(*wait))
      return;
    if (const std::uint64_t index = compared_column(on_); index != 0)
      label_below({on_.member, index}, {text("read index {}", index)});
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  std::optional<Rect> cell(LogPlace place) const {
    return grid_.cell(window_, place.member, place.index);
  }
  // A lane lies below the commit bar.
  double lane_depth() const { return (grid_.pitch - grid_.cell_height - px(6)) / 2; }
  double lane_above(const Rect& at) const { return at.top() - lane_depth(); }
  double lane_below(const Rect& at) const { return at.top() + grid_.pitch - lane_depth(); }

  // It passes the rows in between beside a column, so that it crosses no cell.
  std::vector<Point> route_of(const LogMessage& message) const {
    const std::optional<Rect> from = cell(message.from);
    const std::optional<Rect> to = cell(message.to);
    if (!from || !to) return {};
    const bool is_down = to->top() > from->top();
    const double first = is_down ? lane_below(*from) : lane_above(*from);
    const double last = is_down ? lane_above(*to) : lane_below(*to);
    const double gutter =
        std::abs(first - last) < 1 ? to->centre().x() : to->right() + px(kLogGutter / 2);
    return {{from->centre().x(), is_down ? from->bottom() : from->top()},
            {from->centre().x(), first},
            {gutter, first},
            {gutter, last},
            {to->centre().x(), last},
            {to->centre().x(), is_down ? to->top() - px(4) : to->bottom() + px(4)}};
  }

  Rect lane_at(double y, double from, double to) const {
    return {from, y - px(kLogLane / 2), to - from, px(kLogLane - 2)};
  }

  void draw_arrival() {
    const Point end = route_.back();
    const double y = route_[route_.size() - 2].y();
    canvas_.picture().add({.kind = Shape::Kind::Icon,
                           .at = Rect::around(end, px(5.5)),
                           .pen = color_,
                           .icon = Icon::Arrow,
                           .angle = end.y() > y ? 90.0 : -90.0});
    double low = end.x();
    double high = end.x();
    for (const Point corner : route_) {
      if (std::abs(corner.y() - y) >= 1) continue;
      low = std::min(low, corner.x());
      high = std::max(high, corner.x());
    }
    const Rect left = lane_at(y, grid_.left, low - px(9));
    const Rect right = lane_at(y, high + px(9), canvas_.width() - px(4));
    const Rect side = left.width() > right.width() ? left : right;
    if (tag_size(canvas_, message_->labels.back()).width() <= side.width())
      draw_tag_near(canvas_, side, end.x(), message_->labels, color_);
  }

  void label_below(LogPlace place, const std::vector<std::string>& labels) {
    const std::optional<Rect> at = cell(place);
    if (!at || !grid_.has_lanes) return;
    draw_tag_near(canvas_, lane_at(lane_below(*at), grid_.left, canvas_.width() - px(4)),
                  at->centre().x(), labels, color_);
  }

  // The member's cells from `first` to `last`, as far as they are in sight. Null if none is.
  Rect span_of(std::uint32_t member, Index first, Index last) const {
    Rect out;
    for (const std::uint64_t index : window_.columns()) {
      if (Index(index) >= first && Index(index) <= last)
        out = out.united(cell({member, index}).value_or(Rect()));
    }
    return out;
  }

  void draw_snapshot_to_come(const SnapshotNeed& need) {
    if (window_.rows()[need.follower - 1].log.last() >= need.needed.value()) return;
    const Rect span = span_of(need.follower, need.needed, need.snapshot);
    if (!span.is_null()) canvas_.outline(span, Color::None, color_, px(1.4), true);
  }

  // Frames the entries that the read waits for. Returns whether it has named the read index.
  bool draw_unapplied(const ReadIndexWait& wait) {
    const Rect span = span_of(on_.member, wait.applied + 1, wait.read_index);
    if (span.is_null() || !grid_.has_lanes) return false;
    canvas_.outline(span.adjusted(-px(2), -px(2), px(2), px(1)), Color::None, color_, px(1.4),
                    true);
    const std::string index = text("read index {}", wait.read_index.value());
    const std::vector<std::string> labels{"not yet applied, up to " + index,
                                          "not applied; " + index};
    if (tag_size(canvas_, labels.back()).width() > span.width()) return false;
    draw_tag_near(canvas_, lane_at(lane_below(span), span.left(), span.right()), span.right(),
                  labels, color_);
    return true;
  }

  void draw_copies(const CommitCount& count) {
    const raft::ProgressMap& all = *window_.rows()[on_.member - 1].log.running()->raft.progress();
    const std::uint64_t index = count.entry.index.value();
    for (const LogRow& row : window_.rows()) {
      const raft::Progress* progress = all.find(row.id);
      const std::optional<Rect> at = cell({row.no, index});
      if (!at || progress == nullptr || progress->match < count.entry.index) continue;
      if (progress->is_learner) {
        label_below({row.no, index}, {"a learner's copy does not count", "does not count"});
      } else if (grid_.has_lanes) {
        draw_check_badge(canvas_, at->top_right() + Point(-px(1), 0));
      }
    }
  }

  Canvas& canvas_;
  const LogWindow& window_;
  const LogGrid& grid_;
  const Comparison& on_;
  Color color_;
  std::optional<LogMessage> message_;
  std::vector<Point> route_;  // empty if the message is not drawn
};

}  // namespace

std::optional<Rect> LogGrid::cell(const LogWindow& window, std::uint32_t member,
                                  std::uint64_t index) const {
  const auto column = std::ranges::find(window.columns(), index);
  if (column == window.columns().end() || !tops.contains(member)) return std::nullopt;
  return Rect(x_of(static_cast<std::size_t>(column - window.columns().begin())), tops.at(member),
              cell_width, cell_height);
}

std::uint64_t compared_column(const Comparison& comparison) {
  if (const auto* count = comparison.as<CommitCount>()) return count->entry.index.value();
  if (const auto* acks = comparison.as<ReadConfirmations>()) return acks->read_index.value();
  const auto* wait = comparison.as<ReadIndexWait>();
  return wait == nullptr ? 0 : wait->read_index.value();
}

void draw_log_marks_behind(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                           const Comparison& comparison) {
  LogMarker(canvas, window, grid, comparison).draw_behind();
}

void draw_log_marks_on_top(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                           const Comparison& comparison) {
  LogMarker(canvas, window, grid, comparison).draw_on_top();
}

}  // namespace orrery::scene
