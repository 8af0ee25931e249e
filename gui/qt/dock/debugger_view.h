// DebuggerView: every panel as a card on a desk, in layouts for a purpose: nothing is hidden here.
//   used by: MainWindow, tests    uses: every panel, Session, Desk
//   ideas:   panels do not know each other; this view knows them all and gives them nothing but the session.
//   files:   debugger_view.cc (panels), workspace_layouts.cc
#pragma once

#include <array>

#include "gui/qt/dock/dock_area.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/session/session.h"

namespace orrery::gui {

class ConsolePanel;
class InspectorPanel;
class LabPanel;
class NextStepsPanel;

enum class Layout : std::uint8_t { Start, Raft, Watch, Storage, Services, Fuzz };

// As the command line calls them, in the order of Layout.
inline constexpr std::array kLayoutNames{"start", "raft", "watch", "storage", "services", "hunt"};

struct Arrangement {
  Area root;
  QString host;  // beside which a panel opens that has no place here
};

// Where the panels stand for a purpose. `reads`: the lab's words come first.
Arrangement arrangement_for(Layout layout, bool reads);

class DebuggerView : public QWidget {
 public:
  DebuggerView(Session* session, const Theme* theme, QWidget* parent);

  void set_layout(Layout layout);

  // "cluster", "raft-logs", ...; null = no panel of that name.
  QWidget* panel(const QString& name) const;
  QStringList panel_names() const;
  QString title_of(const QString& name) const { return dock_area_->faces().at(name).title; }
  void raise_panel(const QString& name);

  DockArea* dock_area() { return dock_area_; }
  NextStepsPanel* next_steps() { return next_steps_; }
  ConsolePanel* console() { return console_; }
  LabPanel* lab() { return lab_; }
  InspectorPanel* inspector() { return inspector_; }

  // Around the panels that are seen, in the order in which they stand.
  void focus_next_panel();
  // Opens the console with a line begun; what can be changed in it is selected.
  void type_in_console(const QString& text);

  // Where the reader left the panels, and back there. What is no arrangement changes nothing.
  QByteArray arrangement() const;
  void restore(const QByteArray& arrangement);

 private:
  void make_panels();
  void add_panel(const QString& name, const char* title, QWidget* widget, bool has_no_head = false);
  void connect_all();
  void follow_lab();
  void write_notes();

  Session* session_;
  const Theme* theme_;
  DockArea* dock_area_;
  NextStepsPanel* next_steps_ = nullptr;
  ConsolePanel* console_ = nullptr;
  LabPanel* lab_ = nullptr;
  InspectorPanel* inspector_ = nullptr;
};

}  // namespace orrery::gui
