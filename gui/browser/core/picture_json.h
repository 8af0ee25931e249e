// Serializes a picture as compact JSON for the web app's painter, and converts item references to and from JSON.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "gui/scene/base/picture.h"

namespace orrery::browser {

// Produces {"size": [width, height], "shapes": [[...], ...], "items": [{...}, ...]} for page/painter.js. `moves`
// means that page/stage.js can request an animation from the previous picture.
std::string json_of(const scene::Picture& picture, bool moves = false);

// Produces [kind, member, number, text]. Numbers above 2^53 are strings, because JavaScript would round them.
nlohmann::json json_of(const scene::Ref& ref);
// Invalid input gives a Ref to nothing.
scene::Ref ref_of(const nlohmann::json& value);

}  // namespace orrery::browser
