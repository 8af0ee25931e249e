// The Compare branches view: the current branch and another side by side, with only what differs between them.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/timeline/branch_comparison.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kLeastSectionRows = 2;

// The branch that the user chose, or else the current branch's parent, or else the newest branch.
sim::BranchId compared_branch(const sim::Timeline& timeline, const ViewState& view) {
  const auto& branches = timeline.branches();
  for (sim::BranchId no = 0; no < branches.size(); ++no) {
    if (no != timeline.branch() && view.opened.contains("branch " + branches[no].name)) return no;
  }
  return timeline.branch() != 0 ? branches[timeline.branch()].parent : branches.size() - 1;
}

class ComparisonPainter {
 public:
  ComparisonPainter(const RunFacts& run, const Scene& scene)
      : scene_(scene),
        canvas_(scene),
        timeline_(run.timeline()),
        other_(compared_branch(timeline_, scene.view)),
        comparison_(run.branch_comparer().compare(timeline_, *scene.steps, other_)) {}

  Picture draw() {
    canvas_.forbid_zoom();
    const double pitch = px(21);
    const double bottom = canvas_.height() - px(24);
    const auto max_rows = static_cast<std::size_t>(std::max(1.0, (bottom - px(28)) / pitch));
    collect_lines(max_rows);
    draw_header();
    if (lines_.empty()) {
      canvas_.empty_state(Rect(0, px(28), canvas_.width(), bottom - px(28)), "No difference found.",
                          "The branches have the same commands, events and final state.");
    }
    const auto [first, end] = canvas_.row_window(lines_.size(), max_rows, 0);
    for (std::size_t i = first; i < end; ++i) {
      draw_line(lines_[i], canvas_.line_at(px(28) + pitch * static_cast<double>(i - first), pitch));
    }
    draw_footer(canvas_.line_at(bottom + 1, px(22)));
    return canvas_.finish(text("they fork after step {}", with_commas(comparison_.fork)));
  }

 private:
  struct ComparisonLine {
    const BranchDifference* row = nullptr;  // null for a heading
    std::string heading = {};
    std::string fold = {};  // the name of the section, if a click opens or closes it
    std::size_t hidden = 0;
  };

  double px(double pixels) const { return canvas_.px(pixels); }
  const std::string& name_of(sim::BranchId no) const { return timeline_.branches()[no].name; }

  // Every section gets a share of the panel, so that a long one cannot push the others out.
  void collect_lines(std::size_t max_rows) {
    const std::string equal = comparison_.equal_events == 0
                                  ? ""
                                  : ", after " + counted(comparison_.equal_events, "equal event");
    const std::size_t share = max_rows / 4;
    const std::size_t for_events = std::min(share, comparison_.events.size()) + 1;
    add_section("Commands that differ", "commands", comparison_.commands, share);
    add_section("State at the end of each branch", "state", comparison_.state,
                max_rows - std::min(max_rows, lines_.size() + for_events + 1));
    add_section("Events on one branch only" + equal, "events", comparison_.events,
                max_rows - std::min(max_rows, lines_.size() + 1));
  }

  void add_section(const std::string& heading, const std::string& fold,
                   const std::vector<BranchDifference>& rows, std::size_t max_rows) {
    if (rows.empty()) return;
    const std::size_t default_rows = std::min(rows.size(), std::max(max_rows, kLeastSectionRows));
    const std::size_t shown = scene_.view.opened.contains(fold) ? rows.size() : default_rows;
    lines_.push_back({.heading = heading,
                      .fold = default_rows < rows.size() ? fold : "",
                      .hidden = rows.size() - shown});
    for (std::size_t i = 0; i < shown; ++i) lines_.push_back({.row = &rows[i]});
  }

  Rect column(const Rect& line, bool is_own) const {
    const double width = line.width() / 2 - px(6);
    return {is_own ? line.left() : line.right() - width, line.top(), width, line.height()};
  }

  void draw_header() {
    const Rect line = canvas_.line_at(px(3), px(22));
    const std::string& own = name_of(timeline_.branch());
    const Rect left = column(line, true);
    canvas_.write(left, canvas_.fitting({own + " (current)", own}, left.width(), Face::LabelStrong),
                  Color::Text, Face::LabelStrong);
    Rect right = column(line, false);
    canvas_.picture().item(
        {.area = line, .name = text("{} compared with {}", own, name_of(other_))});
    canvas_.link(right, "Switch",
                 {.name = "Switch to " + name_of(other_), .command = "switch " + name_of(other_)});
    canvas_.write(right, name_of(other_), Color::Text, Face::LabelStrong);
  }

  void draw_line(const ComparisonLine& line, Rect at) {
    if (line.row == nullptr) {
      canvas_.picture().round(at.adjusted(-px(6), 1, px(6), -1), Color::Faint);
      canvas_.picture().item({.area = at, .name = line.heading});
      if (!line.fold.empty()) {
        const std::string label = line.hidden == 0 ? "Fewer" : text("{} more", line.hidden);
        canvas_.link(at, label, {.name = label, .view_action = "toggle " + line.fold});
      }
      canvas_.write(at, line.heading, Color::Text, Face::DenseStrong);
      return;
    }
    const BranchDifference& row = *line.row;
    const auto or_dash = [](const std::string& one) { return one.empty() ? "\u2013" : one; };
    for (const bool is_own : {true, false}) {
      Rect cell = column(at, is_own);
      if (!row.subject.empty()) {
        cell = from_x(cell, canvas_.write(cell, row.subject, Color::Muted) + px(6));
      }
      canvas_.write(cell, or_dash(is_own ? row.own : row.other), Color::Text,
                    row.subject.empty() ? Face::Dense : Face::DenseStrong);
    }
    canvas_.picture().item(
        {.area = at,
         .name = text("{}{}: {} | {}: {}", row.subject.empty() ? "" : row.subject + " on ",
                      name_of(timeline_.branch()), or_dash(row.own), name_of(other_),
                      or_dash(row.other)),
         .command = row.position == 0 ? "" : text("jump {}", row.position)});
  }

  void draw_footer(Rect line) {
    canvas_.rule(line.top() - 1);
    canvas_.controls(line);
    const std::size_t count = timeline_.branches().size();
    if (count > 2) {
      sim::BranchId next = (other_ + 1) % count;
      if (next == timeline_.branch()) next = (next + 1) % count;
      canvas_.link(
          line, "Next branch",
          {.name = "Compare with " + name_of(next), .view_action = "only branch " + name_of(next)});
    }
    const auto steps = [&](sim::BranchId no) {
      return with_commas(timeline_.branches()[no].length() - comparison_.fork);
    };
    canvas_.write(line,
                  text("{} and {} steps since the fork", steps(timeline_.branch()), steps(other_)),
                  Color::Muted);
  }

  const Scene& scene_;
  Canvas canvas_;
  const sim::Timeline& timeline_;
  sim::BranchId other_;
  const BranchComparison& comparison_;
  std::vector<ComparisonLine> lines_;
};

}  // namespace

Picture draw_branch_comparison(const RunFacts& run, const Scene& scene) {
  if (run.timeline().branches().size() > 1 && is_indexed(run.timeline(), scene.steps)) {
    return ComparisonPainter(run, scene).draw();
  }
  Canvas canvas(scene);
  canvas.empty_state(Rect(Point(), scene.viewport_size), "There is only one branch.",
                     "Go back and do something else. That starts a branch, and this panel shows "
                     "what differs.");
  return canvas.finish({});
}

}  // namespace orrery::scene
