// AccessiblePicture exposes a picture to screen readers, with each item as a named child in reading order. A child is
// an index into the item list, so it always describes the current picture.
#pragma once

namespace orrery::gui {

// Enables accessibility for all picture panels. It is safe to call more than once.
void make_pictures_accessible();

}  // namespace orrery::gui
