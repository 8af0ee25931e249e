// Turns the item that the user selected in a picture into the topic of a question for Why?.
#pragma once

#include <optional>

#include "gui/scene/base/picture.h"
#include "why/question/question.h"

namespace orrery::scene {

// Returns nothing for an item that cannot be asked about, such as a page of the backend.
std::optional<explain::WhyTopic> topic_of(const explain::IndexedRun& run, const Ref& item);

}  // namespace orrery::scene
