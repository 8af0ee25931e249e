#include "gui/session/figure/figure_layout.h"

#include <algorithm>
#include <cmath>

namespace orrery::gui {
namespace {

// units: pixels at a text size of 100 %
constexpr double kNarrowestPane = 340;
constexpr double kDiagramBesideCode = 464;
constexpr double kNarrowestWithCodeBeside = 960;

// The greatest heights among a figure's frames.
struct FrameHeights {
  double drawing = 0;
  double code = 0;
  double stacked = 0;
};

bool cuts_a_label(const std::vector<scene::Picture>& pictures, const scene::Metrics& metrics) {
  return std::ranges::any_of(pictures, [&](const scene::Picture& picture) {
    return std::ranges::any_of(picture.shapes, [&](const scene::Shape& one) {
      return one.kind == scene::Shape::Kind::Text &&
             metrics.measurer->width(one.text, one.face) > one.at.width() + 0.5;
    });
  });
}

}  // namespace

double drawing_width(std::size_t count, double width, const scene::Metrics& metrics) {
  const double half = std::floor((width - kPaneGap) / 2);
  return count == 2 && half * 100 >= kNarrowestPane * metrics.percent ? half : width;
}

std::vector<FigurePane> lay_out_frame(std::span<const FigureFrame> frames, const std::string& hint,
                                      bool is_unfolded, double width,
                                      const scene::Metrics& metrics) {
  const std::size_t sides = frames.back().diagrams.size();
  const bool has_code =
      std::ranges::any_of(frames, [](const FigureFrame& one) { return !one.listings.empty(); });
  std::vector<scene::Diagram> diagrams;
  for (const FigureFrame& one : frames)
    diagrams.insert(diagrams.end(), one.diagrams.begin(), one.diagrams.end());
  bool is_beside =
      has_code && sides == 1 && width * 100 >= kNarrowestWithCodeBeside * metrics.percent;
  double left = is_beside ? std::ceil(kDiagramBesideCode * metrics.percent / 100)
                          : drawing_width(sides, width, metrics);
  std::vector<scene::Picture> pictures = scene::draw_diagrams(diagrams, left, metrics);
  if (is_beside &&
      (cuts_a_label(pictures, metrics) || scene::moments_in_a_row(diagrams, left, metrics))) {
    is_beside = false;
    left = width;
    pictures = scene::draw_diagrams(diagrams, left, metrics);
  }
  const double right = is_beside ? std::floor(width - left - kPaneGap) : width;

  FrameHeights most;
  std::vector<CodePaneRow> rows;
  for (std::size_t frame = 0; frame < frames.size(); ++frame) {
    const FigureFrame& shown = frames[frame];
    rows = code_pane_rows(shown.listings.empty() ? shown.earlier_listings : shown.listings,
                          is_unfolded, right, metrics);
    if (rows.empty()) rows.push_back({CodePaneRow::Kind::Hint, hint});
    const double code = code_pane_height(rows.size(), metrics);
    most.code = std::max(most.code, code);
    for (const scene::Picture& one : std::span(pictures).subspan(frame * sides, sides)) {
      most.drawing = std::max(most.drawing, one.size.height());
      most.stacked = std::max(most.stacked, one.size.height() + code);
    }
  }
  if (is_beside) {
    most.drawing = most.code = std::max(most.drawing, most.code);
  } else if (has_code && left < width) {
    // Below two drawings, the code may use the room of bands that only other steps have.
    most.code = code_pane_height(rows.size(), metrics);
    most.drawing = most.stacked - most.code;
  }
  std::vector<FigurePane> out;
  for (scene::Picture& one : std::span(pictures).last(sides)) {
    one.size.set_height(most.drawing);
    out.push_back({"", std::move(one)});
  }
  if (has_code) out.push_back({"", draw_code_pane(rows, {right, most.code}, metrics), rows});
  return out;
}

}  // namespace orrery::gui
