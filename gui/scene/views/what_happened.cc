#include "gui/scene/views/what_happened.h"

#include <algorithm>
#include <utility>

#include "base/containers/counting.h"
#include "base/text.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kHappenedHeading = 24;

constexpr const char* kEqualRows = "equal-rows";  // the fold that shows them all

// In a narrow panel, an event needs a third line.
double happened_row(const Scene& scene) {
  return scene.viewport_size.width() * 100 < 620.0 * scene.metrics.percent ? 41 : 28;
}

// The outcome follows the quoted command, and matters more than the command's flags.
std::string without_quoted_flags(std::string event) {
  const std::size_t flags = event.find(" --");
  const std::size_t end = event.find('"', flags);
  if (end != std::string::npos) event.replace(flags, end - flags, " \u2026");
  return event;
}

// How many rows away the nearest difference is. Without any, the last row counts as one.
std::vector<std::size_t> distances_to_differences(const std::vector<ComparedRow>& rows) {
  std::vector<std::size_t> out(rows.size());
  std::size_t distance = rows.size();
  for (std::size_t i = 0; i < rows.size(); ++i)
    out[i] = distance = rows[i].differs() ? 0 : distance + 1;
  distance = std::ranges::any_of(rows, &ComparedRow::differs) ? rows.size() : 0;
  for (std::size_t i = rows.size(); i-- > 0;) out[i] = distance = std::min(out[i], distance + 1);
  return out;
}

// Every row that differs, and then as many equal ones as fit: faults first, and those near a difference.
std::vector<std::size_t> unfolded_rows(const std::vector<ComparedRow>& rows, std::size_t room) {
  std::vector<std::size_t> out = counting(rows.size());
  if (rows.size() <= room) return out;
  const std::vector<std::size_t> distances = distances_to_differences(rows);
  std::ranges::stable_sort(out, {}, [&](std::size_t i) {
    return std::pair(distances[i] != 0 && rows[i].own.kind != RunEvent::Kind::Fault, distances[i]);
  });
  out.resize(std::max(room, static_cast<std::size_t>(std::ranges::count(distances, 0U))));
  std::ranges::sort(out);
  return out;
}

class WhatHappenedPainter {
 public:
  WhatHappenedPainter(Canvas& canvas, const Scene& scene, bool is_alone)
      : canvas_(canvas), scene_(scene), other_(*scene.other_run), is_alone_(is_alone) {}

  void draw(const Rect& area) {
    const double pitch = canvas_.px(happened_row(scene_));
    const bool has_heading = is_alone_ || area.height() >= what_happened_height(scene_, 2);
    const double top = area.top() + canvas_.px(has_heading ? kHappenedHeading : 2);
    const auto room = static_cast<std::size_t>(std::max(0.0, (area.bottom() - top) / pitch + 1e-6));
    if (room == 0) return;
    const std::vector<std::size_t> shown =
        unfolded_rows(other_.rows, shows_all() ? SIZE_MAX : room);
    const auto followed = static_cast<std::size_t>(
        std::ranges::lower_bound(shown, other_.outcome_row.value_or(0)) - shown.begin());
    // The outcome has what follows it in sight too.
    const std::size_t last = std::min(shown.size(), std::max(room, followed + 1 + room / 4));
    const auto [first, end] = is_alone_ && last > 0
                                  ? canvas_.row_window(shown.size(), room, last - 1)
                                  : std::pair(last - std::min(last, room), last);
    canvas_.picture().begin({.name = "what happened", .quiet = true});
    if (has_heading) draw_heading(canvas_.line_at(area.top(), top - area.top()), shown, first, end);
    for (std::size_t at = first; at < end; ++at) {
      const double y = top + pitch * static_cast<double>(at - first);
      draw_row(shown[at], Rect(canvas_.px(5), y, canvas_.width() - canvas_.px(10), pitch - 2));
    }
  }

 private:
  bool shows_all() const { return is_alone_ && scene_.view.opened.contains(kEqualRows); }

  void draw_heading(Rect line, const std::vector<std::size_t>& shown, std::size_t first,
                    std::size_t end) {
    const std::size_t folded = other_.rows.size() - shown.size();
    std::size_t unseen = 0;
    for (std::size_t at = 0; at < shown.size(); ++at) {
      if ((at < first || at >= end) && other_.rows[shown[at]].differs()) ++unseen;
    }
    if (is_alone_) canvas_.controls(line);
    if (!is_alone_ && end - first < other_.rows.size()) {
      canvas_.link(line, "Show all",
                   {.name = "Show all that happened", .view_action = "why view events"});
    } else if (folded > 0 || shows_all()) {
      canvas_.link(line, shows_all() ? "Fold" : "Unfold",
                   {.name = shows_all() ? "Fold the equal events" : "Unfold the equal events",
                    .view_action = text("toggle {}", kEqualRows)});
    }
    std::vector<std::string> counts;
    if (unseen > 0) counts.push_back(counted(unseen, "more difference"));
    if (folded > 0) counts.push_back(counted(folded, "equal event") + " folded");
    const std::string note = counts.empty() ? "equal events share a row" : joined(counts, "; ");
    const double x = canvas_.write(line, "What happened", Color::Text, Face::DenseStrong);
    const Rect rest = from_x(line, std::min(line.right(), x + canvas_.px(12)));
    canvas_.write(rest, canvas_.fitting({note, ""}, rest.width(), Face::Small), Color::Muted,
                  Face::Small);
    canvas_.picture().item({.area = line, .name = "What happened: " + note});
  }

  void draw_row(std::size_t index, const Rect& band) {
    const ComparedRow& row = other_.rows[index];
    const bool is_outcome = other_.outcome_row == index;
    canvas_.picture().begin({.name = text("happened {}", index), .quiet = true});
    const Color pen = is_outcome ? Color::Accent : Color::None;
    if (row.differs()) canvas_.outline(band, Color::Faint, pen, 1.5, false);
    const double half = band.width() / 2;
    const Rect left(band.left(), band.top(), half, band.height());
    const Rect right = left.translated(half, 0);
    write_cell(left, row.own, row.differs());
    write_cell(right, row.other, row.differs());
    const std::string jump = row.own.text.empty() ? "" : text("jump {}", row.own.result_step);
    if (!row.differs()) {
      canvas_.picture().item(
          {.area = band, .name = "Both runs: " + with_quotes(row.own.text), .command = jump});
      return;
    }
    canvas_.picture().item(
        {.area = left, .name = name_of(other_.own_title, row.own, row.other), .command = jump});
    canvas_.picture().item({.area = right, .name = name_of(other_.title, row.other, row.own)});
  }

  static std::string name_of(const std::string& title, const RunEvent& event,
                             const RunEvent& counterpart) {
    const std::string words =
        event.text.empty() ? "does not happen: " + counterpart.text : event.text;
    return text("{}: {}{}", title, with_quotes(words), kDiffersSuffix);
  }

  void write_cell(const Rect& cell, const RunEvent& event, bool differs) {
    const Rect line = cell.adjusted(canvas_.px(7), 0, -canvas_.px(7), 0);
    if (event.text.empty()) {
      canvas_.write(line, "does not happen", Color::Muted);
      return;
    }
    const std::string whole = with_quotes(event.text);
    canvas_.write_compactly(
        line, canvas_.fitting({whole, without_quoted_flags(whole)}, 2 * line.width(), Face::Small),
        differs ? Color::Text : Color::Muted, differs ? Face::DenseStrong : Face::Dense);
  }

  Canvas& canvas_;
  const Scene& scene_;
  const OtherRun& other_;
  bool is_alone_;
};

}  // namespace

double what_happened_height(const Scene& scene, std::size_t rows) {
  const double heading = rows > 1 ? kHappenedHeading : 2;
  return (heading + happened_row(scene) * static_cast<double>(rows)) * scene.metrics.percent / 100;
}

void draw_what_happened(Canvas& canvas, const Scene& scene, const Rect& area, bool is_alone) {
  WhatHappenedPainter(canvas, scene, is_alone).draw(area);
}

}  // namespace orrery::scene
