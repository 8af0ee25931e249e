// Draws the text box of the Why? panel. While the user types, the run's questions that fit the words take the place of
// the answer.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "gui/scene/base/canvas.h"
#include "why/question/readings.h"

namespace orrery::scene {

// What the user has typed, but not entered yet.
struct QuestionDraft {
  std::string text = {};
  explain::Readings readings = {};
  // Listing the questions takes a replay, so they are kept from one key press to the next.
  explain::OfferedQuestions offered = {};
  std::optional<sim::World> world = {};
  std::size_t position = 0;  // as of which they are offered
};

// `entered` is the text that the box shows without a draft. Returns true if it has filled the panel below the box.
bool draw_question_box(Canvas& canvas, const Rect& box, const QuestionDraft& draft,
                       const std::string& entered);

}  // namespace orrery::scene
