// Marks what a sentence names in any picture. It goes by the items' Refs, so a view only has to draw the item.
#pragma once

#include <cstdint>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// The name of a marked item ends with this, so that the mark reaches screen readers and copied text.
inline constexpr const char* kNamedSuffix = "; named in the sentence";

// The Ref of an item that shows one of a member's values, such as its vote. Selecting it selects the member.
Ref value_ref(std::uint32_t member, narration::NamedItem::Kind value);

// The indexes of the picture's items that show `named`, which is one of the evidence's items.
std::vector<std::size_t> items_showing(const Picture& picture, const narration::NamedItem& named,
                                       const narration::Evidence& evidence);

// Draws a ring around each item that the scene's evidence names.
Picture with_marks(Picture picture, const Scene& scene);

}  // namespace orrery::scene
