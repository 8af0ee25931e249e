#include "gui/qt/panels/choice_menu.h"

#include "gui/qt/paint/icons.h"

namespace orrery::gui {

void add_choices(QMenu& menu, const std::vector<scene::Choice>& rows, const Theme& theme,
                 const std::function<void(const scene::Choice&)>& act) {
  for (const scene::Choice& row : menu_rows(rows)) {
    const QIcon icon = widget_icon(row.icon, theme.color(Color::Muted));
    // An ampersand in user text must not become a mnemonic.
    QString words = q(row.words);
    words.replace(u'&', QStringLiteral("&&"));
    if (!row.more.empty()) {
      add_choices(*menu.addMenu(icon, words), row.more, theme, act);
      continue;
    }
    // The key is displayed but not bound. The window handles letters, so that they never fire in a text field.
    if (!row.key.empty()) words = words + u'\t' + q(row.key);
    QObject::connect(menu.addAction(icon, words), &QAction::triggered, &menu,
                     [row, act] { act(row); });
  }
}

}  // namespace orrery::gui
