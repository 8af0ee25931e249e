#include "gui/scene/real_etcd/report_picture.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/text.h"

namespace orrery::scene {
namespace {

using robustness::RecordedOperation;
using robustness::ReportEvent;

class ReportArtist {
 public:
  ReportArtist(const robustness::CheckedReport& report, const ReportFrame& frame)
      : report_(report),
        history_(report.history),
        measurer_(*frame.metrics.measurer),
        factor_(frame.metrics.percent / 100.0),
        seen_(frame.visible) {
    name_rows();
    for (const std::string& name : rows_) {
      names_ = std::max(names_, measurer_.width(name, Face::LabelStrong) + 24 * factor_);
    }
    const double fitting = std::max(frame.viewport_size.width() - names_ - 16 * factor_, 1.0);
    scale_ =
        std::max(fitting, frame.length) / static_cast<double>(std::max<std::int64_t>(end(), 1));
    picture_.size = Size(x_of(end()) + 16 * factor_, top_of(rows_.size()) + 4 * factor_);
    drawn_to_.assign(rows_.size(), -kPixelsApart);
  }

  Picture draw() {
    for (std::size_t row = 1; row < rows_.size(); ++row) {
      picture_.line({seen_.left(), top_of(row)}, {seen_.right(), top_of(row)}, Color::Line);
    }
    const std::vector<Item> violations = violation_items();
    picture_.items = violations;
    draw_events();
    draw_first_violations();
    for (const RecordedOperation& one : history_.operations) draw_operation(one);
    for (const robustness::RecordedWatch& one : history_.watches) draw_watch(one);
    for (const Item& one : violations) frame_violation(one.area);
    // A click selects the last item under the pointer, which would hide a violation under its own response.
    std::for_each(picture_.items.begin() + std::ssize(violations), picture_.items.end(),
                  [&](Item& one) { yield_to(violations, one); });
    draw_names();
    draw_axis();
    return std::move(picture_);
  }

 private:
  static constexpr std::size_t kLeaderRow = 0;
  static constexpr std::size_t kEventRow = 1;
  // units: pixels at 100 %
  static constexpr double kRow = 22;
  static constexpr double kAxis = 24;
  static constexpr double kPixelsApart = 3;

  std::int64_t end() const { return report_.timeline.end; }
  double x_of(std::int64_t time) const {
    return names_ + static_cast<double>(std::min(time, end())) * scale_;
  }
  double top_of(std::size_t row) const {
    return (kAxis + kRow * static_cast<double>(row)) * factor_;
  }

  Rect bar_at(std::size_t row, std::int64_t from, std::int64_t to) const {
    return {x_of(from), top_of(row) + 3 * factor_, std::max(x_of(to) - x_of(from), 2.0),
            (kRow - 6) * factor_};
  }

  void name_rows() {
    rows_ = {"leader", "events"};
    for (const ReportEvent& one : report_.timeline.events) {
      if (one.kind == ReportEvent::Kind::DataDirectory) rows_.push_back(one.member);
    }
    for (const RecordedOperation& one : history_.operations) client_rows_[{one.client, false}] = 0;
    for (const auto& one : history_.watches) client_rows_[{one.client, true}] = 0;
    for (auto& [client, row] : client_rows_) {
      row = rows_.size();
      rows_.push_back(text("client {}{}", client.first, client.second ? " watch" : ""));
    }
  }

  Rect area_of(const robustness::ReportViolation& one) const {
    const std::size_t row = client_rows_.at({one.client, !one.operation});
    const std::int64_t from = one.operation ? history_.operations[*one.operation].called : one.time;
    return bar_at(row, from, one.time).adjusted(-3, -2, 3, 2);
  }

  // One bug can cause hundreds of violations of one check, which must not bury those of the others.
  std::vector<Item> violation_items() const {
    std::vector<Item> firsts;
    std::vector<Item> rest;
    for (const robustness::ReportCheck& check : report_.checks) {
      for (const robustness::ReportViolation& one : check.violations) {
        std::vector<Item>& items = &one == &check.violations.front() ? firsts : rest;
        items.push_back({.area = area_of(one),
                         .name = text("Violates \"{}\" at {}: {}\nReason: {}", check.name,
                                      robustness::time_text(one.time), one.subject, one.reason)});
      }
    }
    firsts.insert(firsts.end(), rest.begin(), rest.end());
    return firsts;
  }

  static void yield_to(const std::vector<Item>& violations, Item& item) {
    const auto covering = std::ranges::find_if(
        violations, [&](const Item& one) { return one.area.contains(item.area); });
    if (covering != violations.end()) item.name = covering->name;
  }

  // A line through all rows shows what else happened at that moment.
  void draw_first_violations() {
    for (const robustness::ReportCheck& check : report_.checks) {
      if (check.violations.empty()) continue;
      const double x = x_of(check.violations.front().time);
      picture_.line({x, top_of(0)}, {x, top_of(rows_.size())}, Color::Bad, 2);
    }
  }

  void frame_violation(const Rect& area) {
    if (!seen_.intersects(area)) return;
    picture_.add({.kind = Shape::Kind::Round, .at = area, .pen = Color::Bad, .width = 3});
  }

  // Keeps a long bar's label in view. A label that does not fit is elided, or omitted if little would be left.
  void label(const Rect& bar, const std::string& label, Color color) {
    const Rect inside = bar.intersected(seen_.adjusted(names_, 0, 0, 0)).adjusted(4, 0, -4, 0);
    if (inside.width() < std::min(measurer_.width(label, Face::Label), 100 * factor_)) return;
    picture_.text(inside, label, color, Face::Label);
  }

  // Painting is slow for a shape that is far larger than the viewport.
  Rect clipped(const Rect& bar) const { return bar.intersected(seen_.adjusted(-8, -8, 8, 8)); }

  void add_event(const Rect& bar, Color fill, const ReportEvent& event,
                 const std::string& label_text) {
    if (!seen_.intersects(bar)) return;
    const bool is_term = event.kind == ReportEvent::Kind::Leader;
    picture_.round(clipped(bar), fill, is_term ? Color::None : Color::Frame);
    label(bar, label_text, is_term ? Color::OnTerm : Color::Text);
    picture_.item({.area = bar,
                   .name = text("{} to {}: {}", robustness::time_text(event.from),
                                robustness::time_text(event.to), event.description)});
  }

  // The bar of a term is dashed while its start is uncertain, and ends with the last write of its leader.
  void draw_leader(const ReportEvent& event) {
    std::int64_t until = end();
    for (const ReportEvent& other : report_.timeline.events) {
      if (other.term > event.term) until = std::min(until, std::max(other.from, event.to));
    }
    const Rect uncertain = bar_at(kLeaderRow, event.from, event.to);
    if (seen_.intersects(uncertain)) {
      picture_.add({.kind = Shape::Kind::Round,
                    .at = clipped(uncertain),
                    .pen = Color::Frame,
                    .dashed = true});
    }
    add_event(bar_at(kLeaderRow, event.to, until), term_color(event.term), event,
              text("{}{}term {}", event.member, event.member.empty() ? "" : ", ", event.term));
    if (event.from == 0) return;
    picture_.line({x_of(event.to), top_of(kEventRow)}, {x_of(event.to), top_of(rows_.size())},
                  Color::Frame, 1, true);
  }

  void draw_events() {
    std::size_t member_row = kEventRow;
    for (const ReportEvent& one : report_.timeline.events) {
      if (one.kind == ReportEvent::Kind::Leader) {
        draw_leader(one);
        continue;
      }
      const bool is_directory = one.kind == ReportEvent::Kind::DataDirectory;
      add_event(bar_at(is_directory ? ++member_row : kEventRow, one.from, one.to),
                is_directory ? Color::Faint : Color::ChangedTint, one, one.description);
    }
  }

  // False if the bar is out of view, or would hardly show beside the last one in its row.
  bool reserve(std::size_t row, const Rect& bar) {
    const bool is_covered = std::abs(bar.right() - drawn_to_[row]) < kPixelsApart;
    if (is_covered || !seen_.intersects(bar)) return false;
    drawn_to_[row] = bar.right();
    return true;
  }

  void draw_operation(const RecordedOperation& one) {
    const std::size_t row = client_rows_.at({one.client, false});
    const Rect bar = bar_at(row, one.called, one.returned);
    if (!reserve(row, bar)) return;
    const bool has_failed = !one.error.empty();
    const bool is_write = robustness::creates_revision(one);
    const Color fill = is_write ? Color::Accent : Color::SelectedTint;
    picture_.add({.at = clipped(bar),
                  .fill = has_failed ? Color::None : fill,
                  .pen = has_failed ? Color::Warn : Color::Accent,
                  .dashed = has_failed});
    picture_.item({.area = bar, .name = to_text(history_, one)});
    if (bar.width() < 24 * factor_) return;
    const std::string request = to_text(one.request);
    const std::string revision =
        robustness::reports_revision(one) ? text("rev {}", one.response.revision) : "";
    const std::string whole = revision.empty() ? request : text("{}, {}", request, revision);
    const bool fits = measurer_.width(whole, Face::Label) + 8 <= bar.width();
    if (fits || !revision.empty()) {
      label(bar, fits ? whole : revision, is_write ? Color::OnAccent : Color::Text);
    }
  }

  static std::string describe_response(const robustness::RecordedWatchResponse& one) {
    if (!one.error.empty()) return "error " + excerpt(one.error);
    if (one.is_progress) return text("progress notification for revision {}", one.revision);
    if (one.events.empty()) return "no events";
    if (one.events.size() == 1) return to_text(one.events.front());
    return text("{} events, revisions {} to {}", one.events.size(), one.events.front().revision,
                one.events.back().revision);
  }

  void draw_watch(const robustness::RecordedWatch& watch) {
    const std::size_t row = client_rows_.at({watch.client, true});
    for (const robustness::RecordedWatchResponse& one : watch.responses) {
      const Rect bar = bar_at(row, one.time, one.time);
      if (!reserve(row, bar)) continue;
      const double inset = one.events.empty() ? 5 * factor_ : 0;
      picture_.box(bar.adjusted(0, inset, 0, -inset),
                   one.error.empty() ? Color::Muted : Color::Warn);
      picture_.item({.area = bar.adjusted(-1, 0, 1, 0),
                     .name = text("{} receives at {}: {}", to_text(history_, watch),
                                  robustness::time_text(one.time), describe_response(one))});
    }
  }

  void draw_names() {
    picture_.box(Rect(seen_.left(), seen_.top(), names_ - 4 * factor_, seen_.height()),
                 Color::Card);
    for (std::size_t row = 0; row < rows_.size(); ++row) {
      const Rect area(seen_.left() + 8 * factor_, top_of(row), names_, kRow * factor_);
      if (seen_.intersects(area)) picture_.text(area, rows_[row], Color::Text, Face::LabelStrong);
    }
  }

  // Ticks are 1, 2 or 5 times a power of ten apart, and at least a microsecond.
  void draw_axis() {
    const Rect head(seen_.left(), seen_.top(), seen_.width(), kAxis * factor_);
    picture_.box(head, Color::Card);
    picture_.line(head.bottom_left(), head.bottom_right(), Color::Line);
    const double label_width = measurer_.width("00.000000 s", Face::Label) + 16 * factor_;
    double step = 1000;
    int decimals = 6;
    for (int i = 0; step * scale_ < label_width; ++i) {
      step *= i % 3 == 1 ? 2.5 : 2;
      if (i % 3 == 2) decimals = std::max(decimals - 1, 0);
    }
    const double right = std::min(seen_.right(), picture_.size.width());
    for (auto tick = static_cast<std::int64_t>(std::ceil(seen_.left() / scale_ / step));; ++tick) {
      const double time = static_cast<double>(tick) * step;
      const double x = names_ + time * scale_;
      if (x + label_width > right) break;
      picture_.line({x, head.bottom() - 6 * factor_}, {x, head.bottom()}, Color::Frame);
      picture_.text(Rect(x, head.top(), label_width, head.height() - 4 * factor_),
                    text("{:.{}f} s", time / 1e9, decimals), Color::Muted, Face::Label);
    }
  }

  const robustness::CheckedReport& report_;
  const robustness::RecordedHistory& history_;
  const TextMeasurer& measurer_;
  double factor_;
  Rect seen_;
  Picture picture_;
  std::vector<std::string> rows_;
  std::map<std::pair<std::int64_t, bool>, std::size_t> client_rows_;  // by client and "is a watch"
  std::vector<double> drawn_to_;                                      // by row
  double names_ = 0;                                                  // their width
  double scale_ = 1;                                                  // pixels per nanosecond
};

}  // namespace

Picture draw_report(const robustness::CheckedReport& report, const ReportFrame& frame) {
  return ReportArtist(report, frame).draw();
}

std::size_t violation_count(const robustness::CheckedReport& report) {
  std::size_t out = 0;
  for (const robustness::ReportCheck& check : report.checks) out += check.violations.size();
  return out;
}

std::string report_legend() {
  return "Solid bars are writes, tinted bars are other requests, and dashed bars failed. A tall "
         "tick is a watch response with events, and a short one has none. Violations have a thick "
         "frame.";
}

}  // namespace orrery::scene
