// Draws a comparison into the rows of the Raft logs: the message between the two compared entries, a read's index, and
// the copies that the leader counts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/log_window.h"

namespace orrery::scene {

// At a text size of 100 %: the room between two cells, and the height of a label between two rows.
inline constexpr double kLogGutter = 6;
inline constexpr double kLogLane = 16;

// Where the view has put its rows and columns.
struct LogGrid {
  double left = 0;
  double step = 0;
  double cell_width = 0;
  double cell_height = 0;
  double pitch = 0;
  bool has_lanes = false;                     // between the rows
  std::map<std::uint32_t, double> tops = {};  // of the members in sight

  double x_of(std::size_t column) const { return left + step * static_cast<double>(column); }
  // Nothing if the member or the index is out of sight.
  std::optional<Rect> cell(const LogWindow& window, std::uint32_t member,
                           std::uint64_t index) const;
};

// The index whose column the comparison is about; 0 if there is none.
std::uint64_t compared_column(const Comparison& comparison);

// The message's line runs behind the rows, and all else lies on top of them.
void draw_log_marks_behind(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                           const Comparison& comparison);
void draw_log_marks_on_top(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                           const Comparison& comparison);

}  // namespace orrery::scene
