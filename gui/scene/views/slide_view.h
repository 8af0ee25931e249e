// Draws a mark as a slide: its title, one view, and beside that the headline and the note. Also draws the row of marks
// that takes the timeline's place in a lecture.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

struct Slide {
  std::string title;
  std::string place = {};       // "4 of 6"
  std::string view_title = {};  // "Watcher groups, n1"
  std::string headline = {};
  std::string rule = {};  // the headline's second line
  bool is_alarming = false;
  std::string note = {};
  std::string loss = {};  // that the mark's fact is gone
};

// A screen cuts a text that is too long. A file gets as tall as its text needs.
enum class SlideHeight : std::uint8_t { Fixed, Grows };

using DrawSlideView = std::function<Picture(Size room)>;
Picture draw_slide(const Slide& slide, const DrawSlideView& draw_view, Size size,
                   const Metrics& metrics, SlideHeight height = SlideHeight::Fixed);

struct SlideButton {
  std::string label;
  std::string action;
  std::string help = {};
  int spare =
      0;  // a row that is too narrow leaves out the buttons with the highest number, but none with 0
};

struct MarkRow {
  std::vector<SlideButton> marks;  // in time order
  std::optional<std::size_t> current = {};
  std::vector<SlideButton> buttons = {};  // at the right end
};

// units: pixels at 100 %
inline constexpr double kMarkRowHeight = 36;
Picture draw_mark_row(const MarkRow& row, Size size, const Metrics& metrics);

}  // namespace orrery::scene
