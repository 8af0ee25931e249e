// Draws the views that the web app requests by name.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "gui/browser/core/page_session.h"

namespace orrery::browser {

// `question`: {"view": NAME, "width": W, "height": H, "percent": 100, "member": 1, "chosen": REF}; the answer is the
// picture. With "moves" it is remembered, and the answer says whether anything has moved since the last such one.
std::string picture_answer(PageSession& session, const nlohmann::json& question);

// The last picture with "moves" at a "share" of the way from the one before; with "rings" the last one itself, and a
// ring around what has changed.
std::string moment_answer(const nlohmann::json& question);

// Name and title of each, those first that "Look inside" offers at once; these have an icon.
nlohmann::json views_json();

}  // namespace orrery::browser
