#include "gui/qt/window/menus.h"

#include <QMenuBar>

#include "gui/qt/controls/access_letters.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

QMenu* Menus::add_menu(const char* label) {
  QMenu* menu = window_->menuBar()->addMenu(phrase(label));
  connect(menu, &QMenu::aboutToShow, this, [this, menu] {
    refresh();
    assign_access_letters(*menu);
  });
  return menu;
}

QAction* Menus::add_command(QMenu* menu, const QString& label, const QStringList& keys,
                            std::function<void()> act) {
  auto* action = new QAction(label, window_);
  action->setShortcuts(QList<QKeySequence>(keys.begin(), keys.end()));
  connect(action, &QAction::triggered, this, std::move(act));
  if (menu != nullptr) menu->addAction(action);
  window_->addAction(action);
  commands_ << action;
  return action;
}

void Menus::keep_state(QAction* action, void (QAction::*set)(bool), std::function<bool()> holds) {
  states_.push_back({action, set, std::move(holds)});
}

void Menus::refresh() const {
  for (const State& state : states_) (state.action->*state.set)(state.holds());
}

QAction* MenuPart::add(const char* label, const QStringList& keys,
                       std::function<void()> act) const {
  return menus.add_command(menu, phrase(label), keys, [first = before, then = std::move(act)] {
    if (first) first();
    then();
  });
}

void MenuPart::add_key(const char* label, const QString& key, std::function<void()> act) const {
  MenuPart{menus, nullptr, before}.add(label, {key}, std::move(act));
}

QAction* MenuPart::add_choice(const char* label, const QStringList& keys,
                              std::function<bool()> is_ticked, std::function<void()> act) const {
  QAction* action = add(label, keys, std::move(act));
  action->setCheckable(true);
  menus.keep_state(action, &QAction::setChecked, std::move(is_ticked));
  return action;
}

MenuPart MenuPart::add_submenu(const char* label) const {
  return {menus, menu->addMenu(phrase(label)), before};
}

void MenuPart::show_while(QAction* action, std::function<bool()> holds) const {
  menus.keep_state(action, &QAction::setVisible, std::move(holds));
}

void MenuPart::enable_while(QAction* action, std::function<bool()> holds) const {
  menus.keep_state(action, &QAction::setEnabled, std::move(holds));
}

QString plain_label(const QAction* action) {
  return action->text().remove(u'&');
}

}  // namespace orrery::gui
