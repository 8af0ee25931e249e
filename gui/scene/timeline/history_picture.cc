#include "gui/scene/timeline/history_picture.h"

#include <algorithm>

#include "gui/scene/base/text_measurer.h"
#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

using linearizability::Operation;

// units: pixels at 100 %
constexpr double kLaneHeight = 32;
constexpr double kBarHeight = 22;
constexpr double kReasonHeight = 24;
constexpr double kHeadHeight = 24;
constexpr double kReadableMoment = 34;
constexpr double kLeastMoment = 1;
constexpr double kMaxReasonWidth = 560;

struct Label {
  std::string whole;
  std::string brief;
};

Label labels_for(const Operation& one) {
  const std::string value = linearizability::value_text(one.value);
  const std::string key = one.key.empty() ? std::string() : one.key + ": ";
  switch (one.kind) {
    case Operation::Kind::Read: return {key + text("read {}", value), "r " + value};
    case Operation::Kind::Write:
      if (!one.swapped) return {key + text("write {} refused", value), "\u2260 " + value};
      return {key + text("write {}", value), "w " + value};
    case Operation::Kind::Append: return {key + text("append {}", value), "+ " + value};
    case Operation::Kind::Transaction: return {linearizability::what_text(one), "\u2026"};
    case Operation::Kind::Swap: break;
  }
  const std::string change = linearizability::value_text(one.expected) + "\u2192" + value;
  if (!one.swapped) return {key + text("{} refused", change), "\u2260 " + change};
  return {key + change, change};
}

class HistoryArtist {
 public:
  HistoryArtist(const HistoryLayout& plan, const HistoryFrame& frame)
      : plan_(plan),
        measurer_(*frame.metrics.measurer),
        factor_(frame.metrics.percent / 100.0),
        seen_(frame.visible),
        top_(frame.title.empty() ? 0 : 64 * factor_) {
    for (const std::int64_t client : plan.clients) {
      names_ = std::max(names_, measurer_.width(name_of(client), Face::LabelStrong) + 24 * factor_);
    }
    const auto moments = static_cast<double>(plan.lines.size() + 1);
    const double fitting = (frame.viewport_size.width() - names_ - 16 * factor_) / moments;
    moment_ = std::max(frame.moment == 0 ? fitting : frame.moment, kLeastMoment);
    right_ = names_ + moments * moment_ + 8 * factor_;
    place_reasons();
    place_lanes(frame.viewport_size.height());
    picture_.size = Size(right_ + 8 * factor_, lanes_.back() + 8 * factor_);
    if (frame.title.empty()) return;
    const double title = std::max(measurer_.width(title_text(frame.title), Face::BodyStrong),
                                  measurer_.width(history_legend(), Face::Label));
    picture_.size.set_width(std::max(picture_.size.width(), title + 24 * factor_));
  }

  Picture draw(const HistoryFrame& frame) {
    for (std::size_t lane = 1; lane < plan_.clients.size(); ++lane) {
      picture_.line({seen_.left(), lanes_[lane]}, {seen_.right(), lanes_[lane]}, Color::Line);
    }
    for (std::size_t i = 0; i < plan_.operations.size(); ++i) draw_operation(i);
    for (const Reason& one : reasons_) draw_reason(one);
    draw_names();
    draw_lines();
    if (!frame.title.empty()) draw_title(frame.title);
    return std::move(picture_);
  }

 private:
  struct Reason {
    std::size_t operation = 0;
    std::size_t row = 0;  // below the lane's bars
    double left = 0;
    double width = 0;
    std::string text;
  };

  static std::string name_of(std::int64_t client) { return text("process {}", client); }

  double x_of(std::size_t moment) const {
    return names_ + (static_cast<double>(moment) + 0.5) * moment_;
  }

  // Explanations in the same row must not overlap.
  void place_reasons() {
    std::vector<std::vector<double>> ends(plan_.clients.size());  // by lane and row
    for (std::size_t i = 0; i < plan_.operations.size(); ++i) {
      const PlacedOperation& one = plan_.operations[i];
      if (one.order_violation < 0) continue;
      Reason reason{.operation = i,
                    .text = linearizability::reason_text(
                        plan_.order_violations[static_cast<std::size_t>(one.order_violation)])};
      const double whole = measurer_.width(reason.text, Face::Label) + 16 * factor_;
      reason.width = std::min({whole, kMaxReasonWidth * factor_, right_ - names_});
      reason.left = std::max(names_, std::min(x_of(one.from), right_ - reason.width));
      std::vector<double>& rows = ends[one.lane];
      const auto row =
          std::ranges::find_if(rows, [&](double end) { return end + 8 <= reason.left; });
      reason.row = static_cast<std::size_t>(row - rows.begin());
      if (row == rows.end()) rows.push_back(0);
      rows[reason.row] = reason.left + reason.width;
      reasons_.push_back(reason);
    }
    for (const auto& rows : ends) reason_rows_.push_back(rows.size());
  }

  // Where there is room, lanes stand farther apart.
  void place_lanes(double available_height) {
    double least = top_ + kHeadHeight * factor_ + 8 * factor_;
    for (const std::size_t rows : reason_rows_) least += lane_height(rows);
    const auto count = static_cast<double>(std::max<std::size_t>(plan_.clients.size(), 1));
    const double more = std::clamp((available_height - least) / count, 0.0, 12 * factor_);
    lanes_.push_back(top_ + kHeadHeight * factor_);
    for (const std::size_t rows : reason_rows_) {
      lanes_.push_back(lanes_.back() + lane_height(rows) + more);
    }
    bar_top_ = (kLaneHeight - kBarHeight) / 2 * factor_ + more / 2;
  }

  double lane_height(std::size_t reasons) const {
    return (kLaneHeight + kReasonHeight * static_cast<double>(reasons)) * factor_;
  }

  Rect bar_of(const PlacedOperation& one) const {
    const double left = x_of(one.from);
    const double right = one.to == plan_.lines.size() ? right_ : x_of(one.to);
    return {left, lanes_[one.lane] + bar_top_, std::max(3.0, right - left), kBarHeight * factor_};
  }

  void draw_operation(std::size_t at) {
    const PlacedOperation& one = plan_.operations[at];
    const Rect bar = bar_of(one);
    picture_.item({.area = bar, .name = describe_operation(plan_, one)});
    if (!seen_.intersects(bar)) return;
    const bool is_answered = one.operation.returned != 0;
    const Color client = term_color(one.lane + 1);
    const bool fits = one.order_violation < 0;
    const Color frame = is_answered ? Color::None : Color::Frame;
    picture_.add({.kind = Shape::Kind::Round,
                  .at = bar,
                  .fill = is_answered ? client : Color::None,
                  .pen = fits ? frame : Color::Bad,
                  .width = fits ? 1.0 : 3.0,
                  .dashed = !is_answered});
    const Label labels = labels_for(one.operation);
    // A long bar's label stays in view.
    const Rect inside = bar.intersected(seen_.adjusted(names_, 0, 0, 0)).adjusted(2, 0, -2, 0);
    for (const std::string& some :
         {labels.whole, labels.brief, std::string(until(labels.brief, " "))}) {
      if (measurer_.width(some, Face::Label) > inside.width()) continue;
      picture_.text(inside, some, is_answered ? Color::OnTerm : Color::Muted, Face::Label,
                    is_answered ? Align::Centre : Align::Left);
      break;
    }
  }

  void draw_reason(const Reason& reason) {
    const PlacedOperation& one = plan_.operations[reason.operation];
    const Rect bar = bar_of(one);
    const double top =
        bar.bottom() + (3 + kReasonHeight * static_cast<double>(reason.row)) * factor_;
    const Rect area(reason.left, top, reason.width, (kReasonHeight - 4) * factor_);
    if (!seen_.intersects(area)) return;
    const double tie = std::clamp(bar.left() + 2, area.left(), area.right());
    picture_.line({tie, bar.bottom()}, {tie, area.top()}, Color::Bad, 2);
    picture_.round(area, Color::RemovedTint, Color::Bad);
    picture_.text(area.adjusted(7 * factor_, 0, -7 * factor_, 0), reason.text, Color::Text,
                  Face::Label);
  }

  void draw_names() {
    picture_.box(Rect(seen_.left(), seen_.top(), names_ - 4 * factor_, seen_.height()),
                 Color::Card);
    for (std::size_t lane = 0; lane < plan_.clients.size(); ++lane) {
      const Rect area(seen_.left() + 8 * factor_, lanes_[lane] + bar_top_, names_,
                      kBarHeight * factor_);
      picture_.text(area, name_of(plan_.clients[lane]), Color::Text, Face::LabelStrong);
    }
  }

  // Draws as many line numbers as fit, so that operations can be found in the file.
  void draw_lines() {
    const Rect head(seen_.left(), std::max(top_, seen_.top()), seen_.width(),
                    kHeadHeight * factor_);
    picture_.box(head, Color::Card);
    picture_.line(head.bottom_left(), head.bottom_right(), Color::Line);
    const double available_height =
        measurer_.width(text("line {}", 99'999), Face::Label) + 24 * factor_;
    double next = seen_.left() + names_;
    for (std::size_t at = 0; at < plan_.lines.size(); ++at) {
      const double x = x_of(at);
      if (x < next || x + available_height > std::min(seen_.right(), right_)) continue;
      picture_.line({x, head.bottom() - 4 * factor_},
                    head.bottom_left() + Point(x - head.left(), 0), Color::Frame);
      picture_.text(Rect(x, head.top(), available_height, head.height() - 4 * factor_),
                    text("line {}", plan_.lines[at]), Color::Muted, Face::Label);
      next = x + available_height;
    }
  }

  std::string title_text(const std::string& title) const {
    return title + ": " + linearizability::to_text(plan_.verdict);
  }

  void draw_title(const std::string& title) {
    const Rect area(8 * factor_, 0, picture_.size.width() - 16 * factor_, 32 * factor_);
    picture_.text(area, title_text(title), Color::Text, Face::BodyStrong);
    picture_.text(area.translated(0, 28 * factor_), history_legend(), Color::Muted, Face::Label);
  }

  const HistoryLayout& plan_;
  Picture picture_;
  const TextMeasurer& measurer_;
  double factor_;
  Rect seen_;
  double top_;
  double names_ = 0;  // how wide they are
  double moment_ = 0;
  double right_ = 0;
  double bar_top_ = 0;  // in its lane
  std::vector<Reason> reasons_;
  std::vector<std::size_t> reason_rows_;  // by lane
  std::vector<double> lanes_;             // their upper edges, and the last one's lower edge
};

}  // namespace

Picture draw_history(const HistoryLayout& plan, const HistoryFrame& frame) {
  return HistoryArtist(plan, frame).draw(frame);
}

double readable_moment(const Metrics& metrics) {
  return kReadableMoment * metrics.percent / 100.0;
}

std::string history_legend() {
  return "r read, w write, + append, 1\u21922 compare-and-swap, \u2260 comparison failed; dashed: "
         "no response, so it may take effect at any later time, or never";
}

std::string describe_operation(const HistoryLayout& plan, const PlacedOperation& one) {
  if (one.order_violation < 0) return linearizability::to_text(one.operation);
  return linearizability::to_text(
      plan.order_violations[static_cast<std::size_t>(one.order_violation)]);
}

}  // namespace orrery::scene
