#include "gui/qt/window/window_view.h"

#include <algorithm>

namespace orrery::gui {

WindowView view_of(const LayoutSpec& layout) {
  return static_cast<WindowView>(std::ranges::find(kViewNames, layout.name) - kViewNames.begin());
}

const LayoutSpec* layout_of(WindowView view) {
  const auto found = std::ranges::find(layouts(), view, view_of);
  return found == layouts().end() ? nullptr : &*found;
}

}  // namespace orrery::gui
