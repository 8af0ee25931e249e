#include "gui/qt/panels/choice_menu.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/icons.h"

namespace orrery::gui {

void add_choices(QMenu& menu, const std::vector<scene::Choice>& rows, const Theme& theme,
                 const std::function<void(const scene::Choice&)>& act) {
  menu.setToolTipsVisible(true);
  for (const scene::Choice& row : menu_rows(rows)) {
    const QIcon icon = widget_icon(row.icon, theme.color(Color::Muted));
    const QString label = without_mnemonics(q(row.label));
    if (!row.more.empty()) {
      add_choices(*menu.addMenu(icon, label), row.more, theme, act);
      continue;
    }
    QAction* action = menu.addAction(icon, label);
    action->setToolTip(q(row.then.empty() ? row.command : row.then));
    QObject::connect(action, &QAction::triggered, &menu, [row, act] { act(row); });
  }
}

}  // namespace orrery::gui
