// Lays out a figure's drawings and its code so that it holds still: each step gets the room that any step needs.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "gui/scene/diagram/diagram.h"
#include "gui/session/figure/code_pane.h"

namespace orrery::gui {

// What a figure shows after one block.
struct FigureFrame {
  std::string caption;
  std::vector<scene::Diagram> diagrams;  // by run
  std::vector<FigureListing> listings;
  std::vector<FigureListing> earlier_listings = {};  // shown if it has none of its own
};

// One view or diagram of one run, or the code.
struct FigurePane {
  std::string title;
  scene::Picture picture;
  std::vector<CodePaneRow> code = {};  // empty for a drawing
};

// Between two panes, in pixels.
inline constexpr double kPaneGap = 12;

// The width of each of so many drawings: side by side if each gets enough room, else the full width.
double drawing_width(std::size_t count, double width, const scene::Metrics& metrics);

// The diagrams of the last frame, and then its code if any frame has some. The code stands beside a single diagram if
// there is room for all its labels and moments. `hint` takes its place until the first listing.
std::vector<FigurePane> lay_out_frame(std::span<const FigureFrame> frames, const std::string& hint,
                                      bool is_unfolded, double width,
                                      const scene::Metrics& metrics);

}  // namespace orrery::gui
