// Draws named JSON values of all members side by side, as a tree whose changed values are highlighted. The Variables
// and Storage panels of an external program are such trees.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "sim/external_node/value_text.h"

namespace orrery::scene {

// One member's values.
struct ValueColumn {
  std::string title;
  external_node::NamedValues now = {};
  external_node::NamedValues before = {};
  bool is_active = false;  // the member took the last step
};

struct ValueCell {
  std::uint32_t member = 0;  // 0 for no cell
  std::string path = {};     // "next.n2"

  friend bool operator==(const ValueCell&, const ValueCell&) = default;
};

// A click on a name gives the view action `toggle PATH`. If there is a `selected` cell, even an empty one, a click on a
// value gives `select MEMBER PATH`. Returns how many of the top-level values changed.
std::size_t draw_value_tree(Canvas& canvas, const Scene& scene, const Rect& area,
                            const std::vector<ValueColumn>& columns,
                            const ValueCell* selected = nullptr);

}  // namespace orrery::scene
