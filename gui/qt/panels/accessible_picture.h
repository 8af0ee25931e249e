// AccessiblePicture: a picture for who hears it: each item is a child with its name, in the order in which it is told.
//   used by: PicturePanel    uses: Qt Accessibility
//   ideas:   a child is a place in the list of items, so it says what is there now, whatever was there before.
#pragma once

namespace orrery::gui {

// For all panels of this process; again is no harm.
void make_pictures_accessible();

}  // namespace orrery::gui
