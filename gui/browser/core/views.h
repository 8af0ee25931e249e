// Draws the views that the web app requests by name.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// Draws the picture for {"view": NAME, "width": W, "height": H, "percent": 100, "member": 1, "chosen": REF}. With
// "pinned" (0 for none), the view chooses its member as in the window. The picture of an animated view is
// remembered, and "moves" in the response says that it differs from the previous one. The view "previews" also takes
// the name of the "large" view, and the "large_width" and "large_height" of its place.
std::string picture_answer(PageSession& session, const nlohmann::json& question);

// Takes the same question, and draws the view for others. The answer has a "picture" only if that must differ from the
// one on the screen.
std::string shared_picture_answer(PageSession& session, const nlohmann::json& question);

// Returns the animation frame at "share" between the last two remembered pictures of "view", by default the latest.
// With "rings", returns the last picture with its changes circled. "items": false leaves out what only input needs.
std::string moment_answer(const nlohmann::json& question);

// The name, title and help text of each view that can be a panel.
nlohmann::json views_json();

}  // namespace orrery::browser
