// Makes a slide of a mark, for the lecture and for export.
#pragma once

#include <vector>

#include "gui/scene/views/slide_view.h"
#include "gui/session/mark_screen.h"

namespace orrery::gui {

// The texts of the mark at `index`, with the headline that is shown beside its view.
scene::Slide slide_of(const std::vector<script::TimelineMark>& marks, std::size_t index,
                      const CursorNarration& headline, const ShownView& view);
// `scene` has the worlds, the evidence, the metrics and the size of the whole slide.
scene::Picture draw_slide(const scene::Slide& slide, const scene::RunFacts& run,
                          const ShownView& view, const scene::Scene& scene,
                          scene::SlideHeight height = scene::SlideHeight::Fixed);

}  // namespace orrery::gui
