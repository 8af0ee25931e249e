// These functions create the Breakpoints, Pinned values and Server log panels, which show the state of the
// interpreter and not only of the world.
#pragma once

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

PicturePanel* make_breakpoints_panel(Session* session, const Theme* theme, QWidget* parent);
PicturePanel* make_pinned_values_panel(Session* session, const Theme* theme, QWidget* parent);
PicturePanel* make_server_log_panel(Session* session, const Theme* theme, QWidget* parent);

}  // namespace orrery::gui
