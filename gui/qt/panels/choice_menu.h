// Builds a Qt menu from the context actions (context_actions.h), for right-click menus.
#pragma once

#include <functional>
#include <vector>

#include <QMenu>

#include "gui/qt/paint/theme.h"
#include "gui/scene/actions/context_actions.h"

namespace orrery::gui {

// Adds up to kMenuRows actions and then a "More" submenu. `act` receives the chosen one.
void add_choices(QMenu& menu, const std::vector<scene::Choice>& rows, const Theme& theme,
                 const std::function<void(const scene::Choice&)>& act);

}  // namespace orrery::gui
