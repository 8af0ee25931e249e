#include "gui/scene/timeline/key_events_line.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>
#include <span>
#include <tuple>

#include "gui/scene/base/text_measurer.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/timeline/key_events.h"
#include "gui/scene/why/why_model.h"
#include "gui/scene/why/why_view.h"
#include "script/language/text/command_tokens.h"

namespace orrery::scene {
namespace {

constexpr double kEdge = 32;  // units: pixels, as on every page
constexpr double kMinMarkerGap = 5;
constexpr std::size_t kMaxLabels = 12;
constexpr std::size_t kMaxBranches = 2;
constexpr double kMinHeightForLabels = 60;  // a lower strip has marks alone
constexpr double kTwoRowsFrom = 84;         // a lower strip has one row of labels on each side
constexpr double kPointWidth = 28;          // the average room for a position that is told apart

std::size_t length_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

void keep_nearest(std::vector<std::size_t>& points, std::size_t cursor, std::size_t count) {
  std::ranges::sort(points);
  if (points.size() <= count) return;
  const auto near = std::ranges::lower_bound(points, cursor) - points.begin();
  const auto kept = static_cast<std::ptrdiff_t>(count);
  const auto first = std::clamp<std::ptrdiff_t>(near - kept / 2, 0, std::ssize(points) - kept);
  points = {points.begin() + first, points.begin() + first + kept};
}

// Faults too close to have an icon each. They share one, with their count.
struct FaultGroup {
  double x = 0;
  std::span<const narration::Landmark> faults;
  std::size_t item = 0;  // its index in the picture

  // A crash must not hide behind its restart.
  const narration::Landmark& worst() const {
    const auto lost = std::ranges::find(faults, narration::Tone::Lost, &narration::Landmark::tone);
    return lost == faults.end() ? faults.front() : *lost;
  }
  // The count stands beside that fault's icon and label, so it must not include others, such as the restart.
  std::size_t count() const {
    return static_cast<std::size_t>(
        std::ranges::count(faults, worst().kind, &narration::Landmark::kind));
  }
};

// Faults, and the other positions around the center, get room of their own. What lies farther away shares one stretch.
LandmarkScale scale_for(const sim::Timeline& timeline, const KeyEvents& events, double width,
                        std::size_t center) {
  std::vector<std::size_t> points;
  const auto add_ends = [&](const narration::Bar& bar) {
    points.push_back(bar.from);
    if (bar.to != 0) points.push_back(bar.to);
  };
  for (const narration::Bar& bar : events.calls) add_ends(bar);
  for (const ConcurrentCalls& group : events.concurrent) add_ends(group.bar);
  for (const WorkloadSpan& span : events.workloads) {
    // The point in the middle makes room for the long label.
    points.insert(points.end(), {span.from, (span.from + span.to) / 2, span.to});
  }
  for (const narration::Landmark& mark : events.marks) points.push_back(mark.position);
  for (const narration::Landmark& change : events.changes) {
    if (!change.label.empty()) points.push_back(change.position);
  }
  const std::size_t max_points =
      std::max(kTimelinePoints, static_cast<std::size_t>(std::max(0.0, width) / kPointWidth));
  std::vector<std::size_t> faults;
  faults.reserve(events.faults.size());
  for (const narration::Landmark& fault : events.faults) faults.push_back(fault.position);
  keep_nearest(faults, center, max_points / 2);
  keep_nearest(points, center, max_points - faults.size());
  points.insert(points.end(), faults.begin(), faults.end());
  return {std::move(points), length_of_branch(timeline), kEdge, std::max(50.0, width - 2 * kEdge)};
}

struct LandmarkLabel {
  double x = 0;
  std::string text;
  std::size_t position = 0;  // where a click on it goes
  int priority = 0;
  bool is_mark = false;
  double raised_end = 0;  // of a bar in the lower row of labels; 0 for all others
};

// The occupied spans of one row of labels.
class LandmarkRow {
 public:
  bool is_free(double from, double to) const {
    return std::ranges::none_of(spans_, [&](const std::pair<double, double>& one) {
      return from < one.second && one.first < to;
    });
  }
  void take(double from, double to) { spans_.emplace_back(from, to); }

 private:
  std::vector<std::pair<double, double>> spans_;
};

class LandmarkPainter {
 public:
  LandmarkPainter(const sim::Timeline& timeline, KeyEvents events, const Scene& scene,
                  std::size_t center)
      : timeline_(timeline),
        events_(std::move(events)),
        scene_(scene),
        measurer_(*scene.metrics.measurer),
        scale_(scale_for(timeline, events_, scene.viewport_size.width(), center)),
        factor_(scene.metrics.percent / 100.0),
        middle_(scene.viewport_size.height() / 2),
        has_labels_(scene.viewport_size.height() >= kMinHeightForLabels * factor_),
        has_two_rows_(scene.viewport_size.height() >= kTwoRowsFrom * factor_) {
    picture_.size = scene.viewport_size;
    // They leave only now, because the scale must stay that of scale_of().
    std::erase_if(events_.faults, [&](const narration::Landmark& fault) {
      return fault.position <= scene.hidden_faults.until;
    });
  }

  Picture draw(std::span<const TimelineFlag> flags) {
    draw_line();
    for (const WorkloadSpan& span : events_.workloads) draw_workload(span);
    for (const narration::Bar& bar : events_.calls) draw_call(bar);
    // Concurrent calls and flags are in the row that the links' labels need.
    const bool has_links = scene_.why != nullptr && !scene_.why->answer.links.empty();
    if (has_links) events_.concurrent.clear();
    for (const ConcurrentCalls& group : events_.concurrent) draw_concurrent(group);
    draw_snapshots();
    for (const narration::Landmark& change : events_.changes) draw_change(change);
    for (const narration::Landmark& mark : events_.marks) draw_mark(mark);
    if (!has_links) draw_flags(flags);
    // All faults get their icons before a label can take the room.
    std::vector<FaultGroup> groups = group_faults();
    for (FaultGroup& group : groups) draw_faults(group);
    for (const FaultGroup& group : groups | std::views::reverse) label_faults(group);
    draw_cursor();
    draw_branches();
    if (scene_.why != nullptr) draw_links(*scene_.why);
    if (has_labels_) draw_labels();
    if (!scene_.is_at_rest) draw_legend();
    return std::move(picture_);
  }

 private:
  void draw_line() {
    const double end = scale_.x_of(length_of_branch(timeline_));
    picture_.line({kEdge, middle_}, {end, middle_}, Color::Frame, 2.5);
    picture_.add(
        {.kind = Shape::Kind::Line,
         .at = Rect(Point(end, middle_), Point(scene_.viewport_size.width() - kEdge, middle_)),
         .pen = Color::Wire,
         .width = 3,
         .dotted = true});
  }

  // Labels go above the line: those of workloads and errors first, and then the others, newest first. With two rows,
  // marks come before calls and take the upper one, because a bare circle says less than a bare bar. A label that
  // would overlap another is omitted.
  void draw_labels() {
    std::ranges::stable_sort(labels_, std::ranges::greater(), [&](const LandmarkLabel& one) {
      return std::tuple(one.priority, has_two_rows_ && one.is_mark, one.x);
    });
    std::size_t placed = 0;
    for (const LandmarkLabel& one : labels_) {
      if (placed < (scene_.is_at_rest ? kMaxLabels / 2 : kMaxLabels) && draw_label(one)) ++placed;
    }
  }

  bool draw_label(const LandmarkLabel& one) {
    const double width = measurer_.width(one.text, Face::Label) + 2;
    const double after = one.x + 4;
    const double before = one.x - 2 - width;
    if (one.raised_end != 0) {
      if (!has_two_rows_) return place_label(one, before - 8, false);
      return place_label(one, std::max(after, (one.x + one.raised_end - width) / 2), true) ||
             place_label(one, one.raised_end - 16 - width, true);
    }
    if (place_label(one, after, one.is_mark) || place_label(one, after, !one.is_mark)) return true;
    const bool may_end_there = one.is_mark || after + width > scene_.viewport_size.width();
    if (may_end_there && (place_label(one, before, false) || place_label(one, before, true)))
      return true;
    return one.priority < 0 && (place_below(one, after, width) || place_below(one, before, width));
  }

  // A change within a workload finds the room above taken.
  bool place_below(const LandmarkLabel& one, double left, double width) {
    if (!take_below(left - 4, left + width + 2)) return false;
    const double height = measurer_.height(Face::Label);
    const Rect at(left, fault_row() - height / 2, width, height);
    picture_.text(at, one.text, Color::Muted, Face::Label);
    picture_.line({one.x, middle_ + 6}, {one.x, at.bottom() - 3}, Color::Wire);
    item(at, text("Go to step {}", one.position), one.position);
    return true;
  }

  // A label hangs on a pole that rises from its mark, since it may also reach over other marks.
  bool place_label(const LandmarkLabel& one, double left, bool is_high) {
    const double width = measurer_.width(one.text, Face::Label) + 2;
    const double height = measurer_.height(Face::Label);
    LandmarkRow& row = is_high ? high_ : above_;
    if (left < 0 || left + width > scene_.viewport_size.width() || (is_high && !has_two_rows_))
      return false;
    if (!row.is_free(left - 6, left + width + 4)) return false;
    if (!is_high && !raised_.is_free(left - 4, left + width)) return false;
    if (is_high && one.raised_end == 0 && !above_.is_free(one.x - 1, one.x + 1)) return false;
    const double top = middle_ - (is_high ? 26 : 11) * factor_ - height;
    picture_.text(Rect(left, top, width, height), one.text, Color::Muted, Face::Label);
    item(Rect(left, top, width, height), text("Go to step {}", one.position), one.position);
    row.take(left - 4, left + width);
    if (one.raised_end != 0) return true;
    picture_.line({one.x, top + 3}, {one.x, middle_ - (one.is_mark ? 6 : 3)}, Color::Wire);
    above_.take(one.x - 1, one.x + 1);
    return true;
  }

  // Marks that fall on the same spot would only hide each other.
  static bool is_apart(double x, double& last) {
    if (std::abs(x - last) < kMinMarkerGap) return false;
    last = x;
    return true;
  }

  void draw_workload(const WorkloadSpan& span) {
    const double from = scale_.x_of(span.from);
    const double to = std::max(from + 4, scale_.x_of(span.to));
    if (!is_apart(to, last_workload_)) return;
    picture_.line({from, middle_}, {to, middle_}, Color::Frame, 6);
    // The label may reach a little past the span, since the marks next to it are mostly faults, labeled below.
    for (const std::string& label : span.labels) {
      if (measurer_.width(label, Face::Label) > to - from + 40) continue;
      labels_.push_back({.x = from - 3, .text = label, .position = span.from, .priority = 1});
      break;
    }
    // Without a command, dragging inside the span moves the cursor.
    picture_.item({.area = Rect(from, middle_ - 10, to - from, 20),
                   .name = text("{}; steps {} to {}", span.labels.front(), span.from, span.to)});
  }

  void item(const Rect& area, const std::string& name, std::size_t position) {
    picture_.item({.area = area, .name = name, .command = "jump " + std::to_string(position)});
  }

  // Returns the area of the bar. A check or a cross at its end is the outcome.
  Rect draw_bar(const narration::Bar& bar, double y, double thickness, double radius) {
    const double from = scale_.x_of(bar.from);
    const double to = std::max(from + 4, scale_.x_of(end_of(bar)));
    const bool lost = bar.tone == narration::Tone::Lost;
    picture_.line({from, y}, {to, y}, lost ? Color::Bad : Color::Frame, thickness);
    if (bar.tone != narration::Tone::Neutral) {
      picture_.circle({to, y}, radius, lost ? Color::Bad : Color::Frame);
      picture_.icon(lost ? Icon::Cross : Icon::Check, {to, y}, radius + 2, Color::Card, radius / 4);
    }
    return {from, y - radius - 1, to - from + radius + 1, 2 * radius + 2};
  }

  std::size_t end_of(const narration::Bar& bar) const {
    return bar.to == 0 ? length_of_branch(timeline_) : bar.to;
  }

  void draw_call(const narration::Bar& bar) {
    if (!is_apart(scale_.x_of(bar.from), last_call_)) return;
    const Rect area = draw_bar(bar, middle_, 5, 6);
    labels_.push_back({area.left() - 3, bar.label, bar.from});
    // A click on the rest of a long bar goes to the step under the pointer.
    item(area.adjusted(std::max(0.0, area.width() - 24), 0, 0, 0),
         text("c{}: {}", bar.client, bar.label), end_of(bar));
  }

  void draw_concurrent(const ConcurrentCalls& group) {
    const narration::Bar& bar = group.bar;
    if (!is_apart(scale_.x_of(bar.from), last_concurrent_)) return;
    const Rect area = draw_bar(bar, middle_ - (has_labels_ ? 19 : 14) * factor_, 6, 6);
    raised_.take(area.left() - 2, area.right());
    labels_.push_back({.x = area.left() - 7,
                       .text = bar.label,
                       .position = end_of(bar),
                       .raised_end = area.right()});
    item(area, group.count == 1 ? text("c{}: {}", bar.client, bar.label) : bar.label, end_of(bar));
  }

  void draw_mark(const narration::Landmark& mark) {
    const Point centre(scale_.x_of(mark.position), middle_);
    if (!is_apart(centre.x(), last_mark_)) return;
    picture_.circle(centre, 5, Color::Card,
                    mark.tone == narration::Tone::Lost ? Color::Bad : Color::Frame, 2);
    // Each write to a watched key has such a mark, and the write has the label.
    if (!scene_.is_at_rest || mark.kind != "hears-events") {
      labels_.push_back({.x = centre.x(),
                         .text = mark.label,
                         .position = mark.position,
                         .priority = mark.tone == narration::Tone::Lost ? 1 : 0,
                         .is_mark = true});
    }
    item(Rect(centre.x() - 10, middle_ - 10, 20, 20), mark.text, mark.position);
  }

  // A state change is a dot, and its label takes only the room that the others leave.
  void draw_change(const narration::Landmark& change) {
    const Point centre(scale_.x_of(change.position), middle_);
    if (change.position <= scene_.hidden_faults.until || !is_apart(centre.x(), last_change_))
      return;
    picture_.circle(centre, 4.5, change.tone == narration::Tone::Lost ? Color::Bad : Color::Frame,
                    Color::Card, 1.5);
    if (!change.label.empty())
      labels_.push_back({centre.x(), change.label, change.position, -1, true});
    item(Rect::around(centre, 5), change.text, change.position);
  }

  // Snapshots are squares, as in Raft logs. One square stands for those that follow closely.
  void draw_snapshots() {
    const auto& all = events_.snapshots;
    for (auto first = all.begin(); first != all.end();) {
      const narration::Landmark& mark = **first;
      const Point centre(scale_.x_of(mark.position), middle_);
      const auto end = std::ranges::upper_bound(first + 1, all.end(),
                                                scale_.position_at(centre.x() + kPointWidth), {},
                                                &narration::Landmark::position);
      const std::string count = end - first == 1 ? "" : text(" \u00d7{}", end - first);
      picture_.box(Rect::around(centre, 4), Color::Frame, Color::Card);
      item(Rect::around(centre, 5), text("Snapshot{}: {}", count, mark.text), mark.position);
      if (first == all.begin() || end == all.end())
        labels_.push_back({centre.x(), mark.label + count, mark.position, -1, true});
      first = end;
    }
  }

  // All icons are placed before any label, and close ones move apart.
  void draw_flags(std::span<const TimelineFlag> flags) {
    const double radius = 7 * factor_;
    const double y = middle_ - (has_labels_ ? 19 : 14) * factor_;
    const std::size_t first_item = picture_.items.size();
    double x = -radius;
    for (const TimelineFlag& flag : flags) {
      const double foot = scale_.x_of(flag.position);
      x = std::min(std::max(foot, x + 2 * radius), scene_.viewport_size.width() - radius);
      const Color color = flag.is_violation ? Color::Bad : Color::Accent;
      picture_.line({foot, middle_}, {x, y + radius}, color, 2);
      picture_.circle({x, y}, radius, Color::Card);
      picture_.icon(flag.is_violation ? Icon::Warn : Icon::Flag, {x, y}, 2 * radius, color);
      above_.take(std::min(foot, x - radius), x + radius);
      item(Rect::around({x, y}, radius),
           text("{} at step {}: {}", flag.is_violation ? "Invariant violated" : "Mark",
                flag.position, flag.name),
           flag.position);
      if (!flag.command.empty()) picture_.items.back().command = flag.command;
    }
    for (std::size_t i = 0; has_labels_ && i < flags.size(); ++i)
      label_flag(flags[i], picture_.items[first_item + i].area);
  }

  // Extends `area`, which holds the flag's icon, over the label.
  void label_flag(const TimelineFlag& flag, Rect& area) {
    const std::string label = flag.is_violation ? "violation" : flag.name;
    const double width = measurer_.width(label, Face::LabelStrong) + 2;
    for (const double left : {area.right() + 2, area.left() - 2 - width}) {
      const Rect at(left, area.top(), width, area.height());
      if (left < 0 || at.right() > scene_.viewport_size.width()) continue;
      if (!above_.is_free(left, at.right()) || !raised_.is_free(left, at.right())) continue;
      above_.take(left - 2, at.right() + 2);
      picture_.text(at, label, flag.is_violation ? Color::Bad : Color::Accent, Face::LabelStrong);
      area = area.united(at);
      return;
    }
  }

  // Reserves a span in the row below the line. Returns false if it is taken or out of bounds.
  bool take_below(double from, double to, double margin = 6) {
    if (from < 0 || to > scene_.viewport_size.width() || !below_.is_free(from, to)) return false;
    below_.take(from - margin, to + margin);
    return true;
  }

  // A recovery is not colored as a fault.
  static Color color_of(const narration::Landmark& fault) {
    return fault.tone == narration::Tone::Lost ? Color::Bad : Color::Muted;
  }

  static Icon icon_of(const narration::Landmark& fault) {
    if (fault.kind.starts_with("cut")) return Icon::Scissors;
    if (fault.kind == "stops-reading") return Icon::Pause;
    if (fault.kind == "reads-on") return Icon::Play;
    if (fault.kind.starts_with("mended")) return Icon::Hand;
    return fault.tone == narration::Tone::Lost ? Icon::Bolt : Icon::Restart;
  }

  static std::string count_of(const FaultGroup& group) {
    return group.count() == 1 ? "" : text("\u00d7{}", group.count());
  }

  // From the center of the group's icon to the end of its count.
  double reach_of(const FaultGroup& group) const {
    return 7 * factor_ +
           (group.count() == 1 ? 0 : measurer_.width(count_of(group), Face::SmallStrong) + 2);
  }

  std::vector<FaultGroup> group_faults() const {
    std::vector<FaultGroup> out;
    for (const narration::Landmark& fault : events_.faults) {
      const double x = scale_.x_of(fault.position);
      if (out.empty() || x - 8 * factor_ > out.back().x + reach_of(out.back())) {
        out.push_back({x, {&fault, 1}});
      } else {
        out.back().faults = {out.back().faults.data(), out.back().faults.size() + 1};
      }
    }
    return out;
  }

  void draw_faults(FaultGroup& group) {
    const Color color = color_of(group.worst());
    const double x = group.x;
    const double sign = 7 * factor_;
    std::vector<std::string> sentences;
    for (const narration::Landmark& fault : group.faults) sentences.push_back(fault.text);
    group.item = picture_.items.size();
    // The item will include its label, and must not cover the line above that.
    const double top = middle_ + (has_labels_ ? 11 * factor_ : 0);
    item(Rect(x - sign, top, sign + reach_of(group), 21 * factor_), joined(sentences, " "),
         group.worst().position);
    if (!has_labels_) return picture_.line({x, middle_}, {x, middle_ + 12 * factor_}, color, 3);
    below_.take(x - sign, x + reach_of(group));
    picture_.line({x, middle_}, {x, fault_row() - sign - 1}, color, 2);
    picture_.icon(icon_of(group.worst()), {x, fault_row()}, 14 * factor_, color);
    picture_.text(Rect(x + sign, fault_row() - sign, reach_of(group) - sign, 2 * sign),
                  count_of(group), color, Face::SmallStrong);
  }

  double fault_row() const { return middle_ + 22 * factor_; }

  // Where the label does not fit, its first word says whose fault it is, and the legend explains the icon.
  void label_faults(const FaultGroup& group) {
    if (!has_labels_) return;
    const narration::Landmark& fault = group.worst();
    const double x = group.x;
    const double gap = reach_of(group) + 3;
    const auto write = [&](double left, double y, const std::string& label, Face face) {
      const double height = measurer_.height(face);
      const Rect at(left, y - height / 2, measurer_.width(label, face) + 2, height);
      picture_.text(at, label, color_of(fault), face);
      Rect& area = picture_.items[group.item].area;
      area = area.united(at);
    };
    const double width = measurer_.width(fault.label, Face::Label) + 2;
    if (take_below(x + gap, x + gap + width + 4))
      return write(x + gap, fault_row(), fault.label, Face::Label);
    // On the left, the label keeps its distance from the previous icon, whose label it would seem to be.
    if (take_below(x - gap - width - 24, x - gap, 0)) {
      return write(x - gap - width, fault_row(), fault.label, Face::Label);
    }
    if (const char* label = legend_label(fault)) legend_.try_emplace(label, &fault);
    const std::string name = fault.label.substr(0, fault.label.find(' '));
    const double half = measurer_.width(name, Face::Small) / 2;
    if (has_two_rows_ && x > half && names_.is_free(x - half, x + half)) {
      names_.take(x - half - 2, x + half + 2);
      write(x - half, fault_row() + 14 * factor_, name, Face::Small);
    } else if (take_below(x + gap - 2, x + gap + 2 * half, 0)) {
      write(x + gap - 2, fault_row(), name, Face::Small);
    }
  }

  // Null for a rare fault, which shares its icon with a common one.
  static const char* legend_label(const narration::Landmark& fault) {
    if (course::is_one_of(fault.kind,
                          {"crashes", "crash-loses", "crash-keeps-log", "program-crashes"}))
      return "crash";
    if (course::is_one_of(fault.kind, {"starts-again", "starts-forced", "starts-with-defects",
                                       "program-starts-again"}))
      return "restart";
    if (icon_of(fault) == Icon::Scissors) return "cut";
    if (icon_of(fault) == Icon::Hand) return "heal";
    return icon_of(fault) == Icon::Pause ? "pause" : nullptr;
  }

  // The legend is at the right end, which the scale leaves free for later steps.
  void draw_legend() {
    const double height = measurer_.height(Face::Small);
    const double y = has_two_rows_ ? fault_row() + 14 * factor_ : fault_row();
    const LandmarkRow& row = has_two_rows_ ? names_ : below_;
    double right = scene_.viewport_size.width() - 8;
    for (const auto& [label, fault] : legend_ | std::views::reverse) {
      const double width = measurer_.width(label, Face::Small) + 2;
      const double left = right - width - 15 * factor_;
      if (left < 0 || !row.is_free(left - 8, right)) return;
      picture_.icon(icon_of(*fault), {left + 6 * factor_, y}, 11 * factor_, color_of(*fault));
      picture_.text(Rect(right - width, y - height / 2, width, height), label, Color::Muted,
                    Face::Small);
      right = left - 8;
    }
  }

  // Draws the child branches and the parent branch as named lines below this one.
  void draw_branches() {
    std::size_t shown = 0;
    const auto& branches = timeline_.branches();
    const sim::BranchId own = timeline_.branch();
    for (sim::BranchId no = branches.size(); no > 0 && shown < kMaxBranches; --no) {
      const sim::Branch& other = branches[no - 1];
      const bool leaves = no - 1 != own && other.parent == own;
      const bool is_parent = no - 1 != own && branches[own].parent == no - 1;
      if (!leaves && !is_parent) continue;
      draw_branch(scale_.x_of(leaves ? other.fork : branches[own].fork), other.name);
      ++shown;
    }
  }

  // Reserves the free span below the line that is nearest to `x`, and returns its left end.
  std::optional<double> take_nearest_below(double x, double width) {
    for (int away = 0; away < scene_.viewport_size.width(); away += 8) {
      for (const double left : {x + away, x - away}) {
        if (take_below(left, left + width)) return left;
      }
    }
    return std::nullopt;
  }

  // The line to the branch's name runs between the timeline and the row of labels, so that it crosses none of them.
  void draw_branch(double x, const std::string& name) {
    const double side = 14 * factor_;
    const bool has_name = has_labels_ && (!scene_.is_at_rest || !is_numbered_branch(name));
    const double width = side + (has_name ? measurer_.width(name, Face::Label) + 4 : 0);
    const std::optional<double> left = take_nearest_below(x - side / 2, width);
    if (!left) return;
    const double y = std::min(fault_row(), scene_.viewport_size.height() - side / 2);
    const Rect label_rect(*left, y - side / 2, width, side);
    const Point corner(*left + side / 2, middle_ + 12 * factor_);
    picture_.line({x, middle_ + 4}, {x, corner.y()}, Color::Accent);
    picture_.line({x, corner.y()}, corner, Color::Accent);
    picture_.icon(Icon::Branch, {corner.x(), y}, side, Color::Accent);
    if (has_name)
      picture_.text(label_rect.adjusted(side + 2, 0, 0, 0), name, Color::Accent, Face::Label);
    picture_.item({.area = label_rect.adjusted(0, -2, 0, 2),
                   .name = text("the branch {}: where it diverges from this one", name),
                   .command = "switch " + name});
  }

  // The start of a sentence says less than a role such as "Trigger". Other roles say nothing by themselves.
  static std::string link_label(const explain::WhyLink& link) {
    const bool is_cut =
        link.label.empty() || link.label.ends_with("...") || link.label.ends_with("\u2026");
    if (!is_cut) return link.label;
    return is_alarming(link) ? role_label(link.role) : "";
  }

  // Close links move apart.
  std::vector<double> link_places(const std::vector<explain::WhyLink>& links) const {
    const double radius = 9 * factor_;
    std::vector<double> out;
    out.reserve(links.size());
    for (const explain::WhyLink& link : links) {
      out.push_back(
          std::max(scale_.x_of(link.step), (out.empty() ? -radius : out.back()) + 2 * radius + 1));
    }
    return out;
  }

  // The cursor stays behind the links that it has reached, even if they have moved.
  double cursor_x() const {
    double x = scale_.x_of(timeline_.position());
    if (scene_.why == nullptr) return x;
    const std::vector<explain::WhyLink>& links = scene_.why->answer.links;
    const std::vector<double> places = link_places(links);
    for (std::size_t i = 0; i < links.size() && links[i].step <= timeline_.position(); ++i)
      x = std::max(x, places[i] + (links[i].step < timeline_.position() ? 9 * factor_ : 0));
    return std::min(x, scene_.viewport_size.width() - 10);
  }

  // Where a link's label may start, best first. Above a neighbor's number, it would seem to belong to that.
  std::array<double, 2> label_lefts(const std::vector<double>& places, std::size_t i,
                                    double width) const {
    const double radius = 9 * factor_;
    std::array lefts{places[i] + radius - width, places[i] - radius};
    const bool is_right_clear = i + 1 == places.size() || places[i + 1] > lefts[1] + width;
    if (i > 0 && places[i - 1] > lefts[0] && is_right_clear) std::ranges::reverse(lefts);
    return lefts;
  }

  // The links of Why? are numbered as in its list, and take the row of labels.
  void draw_links(const WhyModel& why) {
    const std::vector<explain::WhyLink>& links = why.answer.links;
    if (!links.empty()) labels_.clear();
    const double radius = 9 * factor_;
    const double height = measurer_.height(Face::Label);
    const std::vector<double> places = link_places(links);
    for (std::size_t i = 0; i < links.size(); ++i) {
      const double x = places[i];
      if (x + radius > scene_.viewport_size.width()) return;
      draw_link_number(picture_, why, i, {x, middle_}, radius);
      picture_.item({.area = Rect::around({x, middle_}, radius + 1),
                     .name = text("link {} of Why?: {}", i + 1, links[i].sentence),
                     .view_action = text("why link {}", i + 1)});
      const std::string label = text("{} {}", i + 1, link_label(links[i]));
      const double width = measurer_.width(label, Face::Label) + 2;
      if (!has_labels_ || link_label(links[i]).empty()) continue;
      for (const double left : label_lefts(places, i, width)) {
        const bool fits = left >= 0 && left + width <= scene_.viewport_size.width();
        if (!fits || !above_.is_free(left - 6, left + width)) continue;
        above_.take(left, left + width);
        picture_.text(Rect(left, middle_ - 11 * factor_ - height, width, height), label,
                      is_alarming(links[i]) ? Color::Bad : Color::Text, Face::Label);
        picture_.item({.area = picture_.shapes.back().at,
                       .name = label,
                       .view_action = text("why link {}", i + 1)});
        break;
      }
    }
  }

  void draw_cursor() {
    const Point now(cursor_x(), middle_);
    picture_.circle(now, 10, Color::Accent);
    // The cursor covers the check mark of a call that has just succeeded, so it shows the mark itself.
    const bool covers_check = std::ranges::any_of(events_.calls, [&](const narration::Bar& bar) {
      return bar.tone == narration::Tone::Safe && bar.to == timeline_.position();
    });
    if (covers_check) {
      picture_.icon(Icon::Check, now, 11, Color::OnAccent, 2.2);
    } else {
      picture_.circle(now, 3.6, Color::OnAccent);
    }
    const std::string label = "now";
    const double width = measurer_.width(label, Face::LabelStrong) + 2;
    const double height = measurer_.height(Face::LabelStrong);
    const double left = std::max(0.0, now.x() - width / 2);
    if (has_labels_ && take_below(left, left + width)) {
      picture_.text(Rect(left, middle_ + 13 * factor_, width, height), label, Color::Accent,
                    Face::LabelStrong, Align::Centre);
    }
    picture_.item(
        {.area = Rect(now.x() - 12, middle_ - 12, 24, 24),
         .name = text("now: step {} of {}", timeline_.position(), length_of_branch(timeline_))});
  }

  const sim::Timeline& timeline_;
  KeyEvents events_;
  const Scene& scene_;
  Picture picture_;
  const TextMeasurer& measurer_;
  LandmarkScale scale_;
  double factor_;
  double middle_;
  bool has_labels_;
  bool has_two_rows_;
  // The rows of labels, from the top. The line is between the second and the third.
  LandmarkRow high_;
  LandmarkRow above_;
  LandmarkRow below_;
  LandmarkRow names_;
  LandmarkRow raised_;  // the bars of concurrent calls, which poles may cross
  std::map<std::string, const narration::Landmark*> legend_;  // an example of each icon
  std::vector<LandmarkLabel> labels_;
  // Where the last one of each sort was drawn.
  double last_workload_ = 0;
  double last_call_ = 0;
  double last_concurrent_ = 0;
  double last_mark_ = 0;
  double last_change_ = 0;
};

}  // namespace

LandmarkScale::LandmarkScale(std::vector<std::size_t> points, std::size_t length, double left,
                             double width) {
  points.push_back(0);
  points.push_back(length);
  std::ranges::sort(points);
  const auto same = std::ranges::unique(points);
  points.erase(same.begin(), same.end());
  double whole = 0;
  std::vector<double> stretches;
  for (std::size_t i = 1; i < points.size(); ++i) {
    stretches.push_back(1 + std::log2(1 + static_cast<double>(points[i] - points[i - 1])) / 4);
    whole += stretches.back();
  }
  // A short run leaves room for later steps.
  const double used = width * std::min(0.84, 0.1 * whole);
  knots_.emplace_back(0, left);
  for (std::size_t i = 1; i < points.size(); ++i) {
    knots_.emplace_back(points[i], knots_.back().second + used * stretches[i - 1] / whole);
  }
}

double LandmarkScale::x_of(std::size_t position) const {
  const auto next =
      std::ranges::lower_bound(knots_, position, {}, &decltype(knots_)::value_type::first);
  if (next == knots_.end()) return knots_.back().second;
  if (next == knots_.begin()) return knots_.front().second;
  const auto before = next - 1;
  const double share = static_cast<double>(position - before->first) /
                       static_cast<double>(next->first - before->first);
  return before->second + share * (next->second - before->second);
}

std::size_t LandmarkScale::position_at(double x) const {
  const auto next = std::ranges::lower_bound(knots_, x, {}, &decltype(knots_)::value_type::second);
  if (next == knots_.end()) return knots_.back().first;
  if (next == knots_.begin()) return knots_.front().first;
  const auto before = next - 1;
  const double share = (x - before->second) / (next->second - before->second);
  return before->first + static_cast<std::size_t>(
                             std::lround(share * static_cast<double>(next->first - before->first)));
}

bool is_numbered_branch(std::string_view name) {
  return name.starts_with("at-") &&
         name.find_first_not_of("0123456789.", 3) == std::string_view::npos;
}

LandmarkScale scale_of(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, const StepIndex& steps,
                       double width, std::size_t center) {
  return scale_for(timeline, key_events_of(branch_summary, steps), width, center);
}

Picture draw_landmarks(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, const StepIndex& steps,
                       const Scene& scene, std::span<const TimelineFlag> flags,
                       std::optional<std::size_t> center) {
  return LandmarkPainter(timeline, key_events_of(branch_summary, steps), scene,
                         center.value_or(timeline.position()))
      .draw(flags);
}

}  // namespace orrery::scene
