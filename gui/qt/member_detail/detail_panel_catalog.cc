#include "gui/qt/member_detail/detail_panel_catalog.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "gui/qt/member_detail/panel_list.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/checks_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/panels/source_panels.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {
namespace {

using Make = QWidget* (*)(Session* session, const Theme* theme, QWidget* parent);

template <class Panel>
QWidget* make(Session* session, const Theme* theme, QWidget* parent) {
  return new Panel(session, theme, parent);
}

struct ListRow {
  InsidePanel panel;
  Make make;
};

// The panels that are lists rather than pictures.
constexpr std::array kLists{
    ListRow{{"next-steps", "Next steps"}, make<NextStepsPanel>},
    ListRow{{"inspector", "Inspector"}, make<InspectorPanel>},
    ListRow{{"checks", "Invariants"}, make<ChecksPanel>},
    ListRow{{"source", "Source"}, make_code_panel},
    ListRow{{kAllPanels, "All panels"}, make<PanelList>},
};

const ListRow* find_list(const QString& name) {
  const auto found = std::ranges::find_if(
      kLists, [&](const ListRow& row) { return name == QLatin1String(row.panel.name); });
  return found == kLists.end() ? nullptr : found;
}

std::vector<InsidePanel> collect() {
  std::vector<InsidePanel> out;
  for (const PictureRow& row : picture_rows()) {
    out.push_back({row.name, row.title, row.of_one});
  }
  for (const ListRow& row : kLists) {
    if (row.panel.name != kAllPanels) out.push_back(row.panel);
  }
  return out;
}

}  // namespace

const std::vector<InsidePanel>& all_panels() {
  static const std::vector<InsidePanel> panels = collect();
  return panels;
}

const InsidePanel& inside_panel(const QString& name) {
  if (const ListRow* list = find_list(name)) return list->panel;
  const auto found = std::ranges::find_if(
      all_panels(), [&](const InsidePanel& row) { return name == QLatin1String(row.name); });
  check(found != all_panels().end(), "a panel of this name");
  return *found;
}

QWidget* make_inside_panel(const QString& name, Session* session, const Theme* theme,
                           QWidget* parent) {
  if (const ListRow* list = find_list(name)) return list->make(session, theme, parent);
  return new PicturePanel(session, theme, picture_row(name.toStdString()), parent);
}

}  // namespace orrery::gui
