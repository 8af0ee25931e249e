// Menus makes each of the window's commands a QAction, which has its label, its shortcuts and its state. The commands
// themselves are in window_commands.h.
#pragma once

#include <functional>
#include <vector>

#include <QAction>
#include <QMainWindow>
#include <QMenu>

namespace orrery::gui {

class Menus : public QObject {
 public:
  explicit Menus(QMainWindow* window) : window_(window) {}

  QMenu* add_menu(const char* label);
  // Without a menu, only the keys run the command. The keys also work while the menu bar is hidden.
  QAction* add_command(QMenu* menu, const QString& label, const QStringList& keys,
                       std::function<void()> act);
  // Calls `set`, such as QAction::setEnabled, with what `holds` returns, whenever a menu opens or a key is pressed.
  void keep_state(QAction* action, void (QAction::*set)(bool), std::function<bool()> holds);
  void refresh() const;

  const QList<QAction*>& commands() const { return commands_; }

 private:
  struct State {
    QAction* action;
    void (QAction::*set)(bool);
    std::function<bool()> holds;
  };

  QMainWindow* window_;
  QList<QAction*> commands_;
  std::vector<State> states_;
};

// Adds commands to one menu or submenu.
struct MenuPart {
  Menus& menus;
  QMenu* menu;
  std::function<void()> before = {};  // is called before each of its commands

  QAction* add(const char* label, const QStringList& keys, std::function<void()> act) const;
  // Only the key runs it, and Help > Keyboard shortcuts lists it.
  void add_key(const char* label, const QString& key, std::function<void()> act) const;
  QAction* add_choice(const char* label, const QStringList& keys, std::function<bool()> is_ticked,
                      std::function<void()> act) const;
  MenuPart add_submenu(const char* label) const;
  void add_line() const { menu->addSeparator(); }
  // A command that cannot apply to this kind of run is hidden. One that has nothing to do just now is disabled.
  void show_while(QAction* action, std::function<bool()> holds) const;
  void enable_while(QAction* action, std::function<bool()> holds) const;
};

// An action's label, without the mark of its access letter.
QString plain_label(const QAction* action);

}  // namespace orrery::gui
