// The WindowShell shows a run: the headline, the panels, the timeline and the console. Only the panels change with the
// layout (gui/session/layouts.h). Panels do not know each other; this class creates them and gives them the session.
//   in: shell.cc (the fixed parts and the focus), shell_layouts.cc (arranging panels), shell_panels.cc (creating them),
//       shell_previews.cc (the Debugger's one large view), shell_slides.cc (the marks in a lecture)
#pragma once

#include <map>
#include <optional>
#include <set>

#include <QVariantMap>

#include "gui/qt/dock/dock_area.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/session/session.h"
#include "gui/session/layouts.h"

namespace orrery::gui {

class ConsolePanel;
class Headline;
class InspectorPanel;
class LabPanel;
class NextStepsPanel;
class SourcePanels;
class TimelineBar;
class ViolationBanner;

class WindowShell : public QWidget {
  Q_OBJECT

 public:
  WindowShell(Session* session, const Theme* theme, QWidget* parent);

  // -- Layouts. Each keeps its arrangement while another is shown.
  void show_layout(const LayoutSpec& layout);
  const LayoutSpec& current_layout() const { return *layout_; }
  // Undoes the user's changes to the current layout.
  void reset_layout();
  // Whether the Debugger shows one large view with previews, or all four. A change resets that layout.
  void set_one_large_view(bool is_one);
  bool has_one_large_view() const { return has_one_large_view_; }
  // Whether F10 and F11 move through lines, and not through steps.
  bool steps_by_line() const { return layout_->name == "source" && !has_program_; }
  // Gives "step" or "back" to a visible view that is playing the moves of a change. Returns false if none takes it.
  bool step_in_view(std::string_view gesture);
  // Returns from a definition in Source. Returns false if there is no way back.
  bool return_in_source();
  // For a lecture: hides the console until it is used, and the timeline if the picture needs its room.
  void set_presenting(bool is_presenting);
  // Shows the slide or the usual controls, as the session's presenter says.
  void follow_presenter();
  // The layouts that the user has rearranged, by name.
  QVariantMap saved_layouts() const;
  // Skips invalid entries.
  void restore_layouts(const QVariantMap& saved);

  // -- Panels, by any name that find_panel() accepts.
  // Returns null if there is no such panel.
  QWidget* panel(const QString& name) const;
  QStringList panel_names() const;
  // Replaces the menu's entries with the panels that apply to the run, in groups.
  void fill_panel_menu(QMenu& menu, const std::function<void(const QString& panel)>& open);
  QString title_of(const QString& name) const { return dock_area_->faces().at(name).title; }
  // Whether the panel is open, even as a tab in the back, or absent while it is empty.
  bool has_place_for(const QString& name) const {
    return dock_area_->card_of(current_name(name)) != nullptr ||
           dock_area_->is_absent(current_name(name));
  }
  void raise_panel(const QString& name);
  // Raises the panel, and saves the layout with it.
  void add_to_layout(const QString& name);
  // Gives a prominent place to the panel that a part of a lab is about.
  void feature_panel(const QString& name);
  void set_motion(Motion motion);
  void toggle_why();
  void toggle_outcomes();
  // Opens Why? on the question that an action of explainer.h chooses.
  void ask_why(const QString& action);
  // Shows the current branch beside another one.
  void compare_with(const QString& branch);

  DockArea* dock_area() { return dock_area_; }
  Headline* headline() { return headline_; }
  ViolationBanner* banner() { return banner_; }
  TimelineBar* timeline() { return timeline_; }
  ConsolePanel* console() { return console_; }
  PicturePanel* cluster() { return cluster_; }
  NextStepsPanel* next_steps() { return next_steps_; }
  LabPanel* lab() { return lab_; }
  InspectorPanel* inspector() { return inspector_; }
  PicturePanel* why() { return why_; }
  PicturePanel* slide() { return slide_; }
  PicturePanel* mark_row() { return mark_row_; }

  // -- The keyboard
  // The widget that has the focus by default.
  QWidget* main_part();
  // Cycles through the visible panels in reading order, then the timeline and the console.
  void focus_next_panel(bool is_backward = false);
  // Frames the part that has the focus, for as long as it has it.
  void frame_focus();
  // Gives the focus to the console's line, which the Lecture layout shows only then.
  void focus_console();
  // Shows FILE:LINE in the Source panel.
  void show_source(const QString& place) { act_in_source(QStringLiteral("open ") + place); }
  // Shows the Source panel and gives it a view action (gui/scene/source/code_view.h).
  void act_in_source(const QString& action);
  // Puts a command into the console for editing, and selects its arguments.
  void type_in_console(const QString& text);
  // Closes "Why?", side by side or the map, restores a maximized panel or hides the transcript. False = none is open.
  bool leave_overlay();

 Q_SIGNALS:
  void source_requested();

 private:
  // -- shell.cc
  void connect_parts();
  void connect_headline();
  void fit_bars();
  void keep_focus_of_why();
  std::vector<QWidget*> focus_ring() const;
  // -- shell_layouts.cc
  HasPanel has_panel() const;
  QString current_name(const QString& panel) const;
  LayoutNeeds layout_needs() const;
  DockLayout default_plan(const QString& focus) const;
  void stop_featuring();
  void show_plan(DockLayout plan);
  void dock(DockLayout plan);
  DockLayout own_plan() const;
  LayoutCover wanted_cover() const;
  bool wants_scenario() const;
  void follow_explainer();
  void follow_closed_panels();
  void follow_lab();
  ShownPanels shown_panels();
  void follow_evidence();
  void show_offered_evidence();
  // -- shell_panels.cc
  void make_picture_panels();
  void make_why_panel();
  void make_scenario_panels();
  void make_other_panels();
  void add_panel(const QString& name, const char* title, PanelFace face);
  void follow_link(const QString& panel, QPoint place);
  void write_headers();
  void follow_program();
  // -- shell_previews.cc
  void make_previews_panel();
  PicturePanel& previewed_panel(const QString& name);
  void enlarge_subject();
  // -- shell_slides.cc
  void make_slide_panels();

  Session* session_;
  const Theme* theme_;
  QWidget* controls_;  // everything but the slide and the row of marks
  Headline* headline_;
  ViolationBanner* banner_;
  DockArea* dock_area_;
  TimelineBar* timeline_;
  ConsolePanel* console_;
  PicturePanel* cluster_ = nullptr;
  NextStepsPanel* next_steps_ = nullptr;
  LabPanel* lab_ = nullptr;
  InspectorPanel* inspector_ = nullptr;
  PicturePanel* why_ = nullptr;
  PicturePanel* slide_ = nullptr;
  PicturePanel* mark_row_ = nullptr;
  QPointer<QWidget> focus_before_why_;
  bool is_presenting_ = false;
  const LayoutSpec* layout_ = &layouts().front();
  std::map<const LayoutSpec*, DockLayout> plans_;  // of the layouts that are not shown
  std::set<const LayoutSpec*> rearranged_;         // by the user
  bool has_guide_ = false;
  bool has_one_large_view_ = false;
  LargeView large_view_;
  // The views that have had something to show in this run. They stay, so that stepping back resizes nothing.
  std::set<QString> filled_;
  std::uint64_t filled_run_ = 0;
  RunId shown_run_ = 0;
  SourcePanels* source_ = nullptr;
  LayoutCover cover_;
  std::optional<DockLayout> covered_plan_;  // the user's arrangement, while the cover replaces it
  bool shows_scenario_ = false;
  bool is_scenario_asked_for_ = false;  // in this layout
  // An external program has other panels than etcd, so it has layouts of its own, which are not saved. These are the
  // layouts of the kind of member that is not shown.
  bool has_program_ = false;
  std::map<const LayoutSpec*, DockLayout> other_plans_;
  std::set<const LayoutSpec*> other_rearranged_;
};

}  // namespace orrery::gui
