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
  Size room = {};     // the viewport
  Rect visible = {};  // the part of the picture that is seen
  double moment = 0;  // how wide one is, in pixels; 0 = the whole history fits into the room
  std::string title =
      {};  // of a picture that stands by itself: with verdict and legend; empty = it doesn't
};

// An item an operation, in the plan's order, also of those out of sight.
Picture draw_history(const HistoryLayout& plan, const HistoryFrame& frame);

// In which every operation has room for a word.
double readable_moment(const Metrics& metrics);
// What the bars' words and lines mean.
std::string history_legend();
// Describes the operation and why it is not linearizable.
std::string operation_words(const HistoryLayout& plan, const PlacedOperation& one);

}  // namespace orrery::scene
