// Gives the items of a menu their underlined letters, so that labels need not be kept distinct by hand.
#pragma once

class QMenu;

namespace orrery::gui {

// Also in the menu's direct submenus. An item keeps a letter that it has, and gets none if all of its own are taken.
void assign_access_letters(const QMenu& menu);

}  // namespace orrery::gui
