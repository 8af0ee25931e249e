// Lists by name the panels, both pictures and lists, that can replace the cluster diagram.
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/session/session.h"

namespace orrery::gui {

inline constexpr const char* kAllPanels = "all-panels";

struct InsidePanel {
  const char* name;
  const char* title;
  bool of_one = false;  // member, the one that is shown
};

// In the order in which a reader would look for them.
const std::vector<InsidePanel>& all_panels();
// Also the list of them, kAllPanels. requires: a panel of this name
const InsidePanel& inside_panel(const QString& name);
QWidget* make_inside_panel(const QString& name, Session* session, const Theme* theme,
                           QWidget* parent);

}  // namespace orrery::gui
