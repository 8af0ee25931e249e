// Paints the chart of any answer of Why? (why/answer_chart.h), for the window, the web app and exported reports.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/why/why_model.h"

namespace orrery::scene {

// The least height at which the picture is legible, at a text size of 100 %. It is 0 if the answer has too few facts.
double answer_picture_height(const WhyModel& model);
// A click on a fact gives the view action `why link N`. `canvas` only measures.
void draw_answer_picture(Picture& picture, const Canvas& canvas, const WhyModel& model,
                         const Rect& area);

}  // namespace orrery::scene
