// The DebuggerView is the Debugger workspace: the sentence line above a dock area that holds every panel.
// The Source workspace is another arrangement of the same dock area.
// Panels do not know each other. This class creates them all and gives them nothing but the session.
#pragma once

#include <array>
#include <optional>

#include "gui/qt/dock/dock_area.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class ConsolePanel;
class SentenceLine;
class ViolationBanner;
class WhyPanel;
class InspectorPanel;
class LabPanel;
class NextStepsPanel;

enum class Layout : std::uint8_t { Start, Raft, Watch, Storage, Services, Fuzz };

// The names for --layout, in the order of Layout.
inline constexpr std::array kLayoutNames{"start",   "raft",     "watch",
                                         "storage", "services", "diagnosis"};

struct Arrangement {
  Area root;
  QString host;  // a panel without a place in this layout opens next to this one
};

// Whether a saved layout is the default of earlier releases, which the user never rearranged.
bool is_retired_default(const DockLayout& layout);

// Returns a predefined layout. If `reads` is set, a lab is open and its panel is in front.
Arrangement arrangement_for(Layout layout, bool reads);
Arrangement source_arrangement();

class DebuggerView : public QWidget {
  Q_OBJECT

 public:
  DebuggerView(Session* session, const Theme* theme, QWidget* parent);

  void set_layout(Layout layout);
  // Each of the two workspaces keeps its arrangement while the other is shown.
  void show_source_workspace(bool shown);
  bool shows_source_workspace() const { return debugger_plan_.has_value(); }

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
  SentenceLine* sentence_line() { return sentence_; }
  ViolationBanner* banner() { return banner_; }
  WhyPanel* why() { return why_; }

  // Explains the last step beside the panels.
  void show_why();
  // Closes "Why?", or else restores a maximized panel.
  void leave_overlay();

  // Cycles through the visible panels in reading order.
  void focus_next_panel();
  // Puts a command into the console and selects its arguments.
  void type_in_console(const QString& text);

  // Saves and restores the layout. Invalid data changes nothing.
  QByteArray arrangement() const;
  void restore(const QByteArray& arrangement);

 Q_SIGNALS:
  void source_wanted();

 private:
  void make_panels();
  void add_panel(const QString& name, const char* title, PanelFace face);
  void make_list_panels();
  void follow_link(const QString& panel, QPoint place);
  void connect_all();
  void follow_lab();
  void write_headers();

  Session* session_;
  const Theme* theme_;
  DockArea* dock_area_;
  SentenceLine* sentence_;
  ViolationBanner* banner_;
  WhyPanel* why_;
  NextStepsPanel* next_steps_ = nullptr;
  ConsolePanel* console_ = nullptr;
  LabPanel* lab_ = nullptr;
  InspectorPanel* inspector_ = nullptr;
  QString host_;                             // of the Debugger workspace's layout
  std::optional<DockLayout> debugger_plan_;  // set aside while the Source workspace is shown
  DockLayout source_plan_{.root = source_arrangement().root};
};

}  // namespace orrery::gui
