// Serializes a picture as compact JSON for the web app's painter, and converts item references to and from JSON.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "gui/scene/base/picture.h"

namespace orrery::browser {

// {"size": [width, height], "shapes": [[...], ...], "items": [{...}, ...]}; page/painter.js reads it
// `moves`: there is a way to it from the picture before, which page/stage.js asks for.
std::string json_of(const scene::Picture& picture, bool moves = false);

// [kind, member, number, text]; numbers beyond 2^53 would lose digits in a browser, so they stand as text
nlohmann::json json_of(const scene::Ref& ref);
// Anything else is a ref to nothing.
scene::Ref ref_of(const nlohmann::json& value);

}  // namespace orrery::browser
