// Fits a table of any length into its panel. The table is drawn at its natural size, and the panel shows a window
// into it that ViewState moves, so hosts need no scroll bars.
#pragma once

#include <cstdint>

#include "gui/scene/base/scene.h"
#include "gui/scene/views/run_facts.h"

namespace orrery::scene {

// The end that the window shows until the user scrolls. A growing log needs the bottom.
enum class ScrollAnchor : std::uint8_t { Top, Bottom };

// `draw` may leave out whatever lies outside Scene::visible.
Picture draw_scrolled(const RunFacts& run, const Scene& scene,
                      Picture (*draw)(const RunFacts& run, const Scene& scene),
                      ScrollAnchor anchor);

}  // namespace orrery::scene
