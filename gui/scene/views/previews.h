// Draws the column of previews beside the Debugger's one large view. A preview is that view's own picture, scaled down.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// A click on a preview applies this view action, followed by the view's name.
inline constexpr std::string_view kEnlargeAction = "enlarge ";

struct ViewPreview {
  std::string name;
  std::string title;
  const Picture* picture = nullptr;
  bool is_large = false;   // it is the one that is shown beside the previews
  bool is_chosen = false;  // by the user, so that commands bring up no other view
};

Picture draw_previews(std::span<const ViewPreview> previews, const Scene& scene);

}  // namespace orrery::scene
