// HistoryPicture: what clients asked and were told, as bars over time; an answer that fits no order says why.
//   used by: HistoryPage, Save picture    uses: history_layout.h, picture.h
//   ideas:   hue means client here. Names and lines of the file stay in sight while the rest passes below them.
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
// The operation, and why it fits no order.
std::string operation_words(const HistoryLayout& plan, const PlacedOperation& one);

}  // namespace orrery::scene
