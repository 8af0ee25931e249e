// Draws a client history as bars over time, and explains each response that is not linearizable. Color shows the
// client. Client names and the file's line numbers stay visible while the rest scrolls.
#pragma once

#include <string>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/timeline/history_layout.h"

namespace orrery::scene {

struct HistoryFrame {
  Metrics metrics = {};
  Size viewport_size = {};  // the viewport
  Rect visible = {};        // the part of the picture that is seen
  double moment = 0;        // pixels per event; 0 = fit the whole history
  std::string title = {};   // for a standalone picture with verdict and legend; else empty
};

// Creates one item per operation in layout order, including those outside the viewport.
Picture draw_history(const HistoryLayout& plan, const HistoryFrame& frame);

// The event width at which every operation has room for a label.
double readable_moment(const Metrics& metrics);
// Explains the bars' labels and line styles.
std::string history_legend();
// Describes the operation and why it is not linearizable.
std::string describe_operation(const HistoryLayout& plan, const PlacedOperation& one);

}  // namespace orrery::scene
