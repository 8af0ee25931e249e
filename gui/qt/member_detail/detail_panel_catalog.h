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
  bool of_one = false;  // shows only the selected member
};

// In the order in which a reader would look for them.
const std::vector<InsidePanel>& all_panels();
// Also accepts kAllPanels, the list of panels.
// requires: a panel with this name exists
const InsidePanel& inside_panel(const QString& name);
QWidget* make_inside_panel(const QString& name, Session* session, const Theme* theme,
                           QWidget* parent);

}  // namespace orrery::gui
