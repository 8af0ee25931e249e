// Defines the Edit menu.
#include "gui/qt/window/main_window.h"
#include "gui/qt/window/window_commands.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

void add_edit_commands(MainWindow& window, const MenuPart& edit) {
  edit.add("Undo", {u"Ctrl+Z"_s}, [&window] { window.session().stepper().undo(); });
  edit.add("Redo", {u"Ctrl+Shift+Z"_s, u"Ctrl+Y"_s},
           [&window] { window.session().stepper().redo(); });
  edit.add_line();
  for (const LineCommand& one : kLineCommands) {
    QAction* action = edit.add(
        one.label, *one.key == '\0' ? QStringList() : QStringList{q(one.key)}, [&window, &one] {
          auto* lines = qobject_cast<PicturePanel*>(window.shell().panel(q(kScenarioPanel)));
          if (!lines->isVisible()) window.shell().raise_panel(q(kScenarioPanel));
          if (one.opens_field) lines->setFocus();
          lines->change_view(one.action);
        });
    edit.show_while(action, [&window] { return window.session().scenario_panels().is_offered(); });
  }
}

}  // namespace orrery::gui
