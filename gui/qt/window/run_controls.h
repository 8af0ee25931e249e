// RunControls is what the toolbar and the Run menu do: stepping, Play, the size of a step, and the forms.
#pragma once

#include <map>

#include <QDialog>
#include <QMenu>
#include <QPointer>

#include "gui/qt/window/window_part.h"
#include "gui/scene/actions/form_memory.h"

namespace orrery::gui {

class RunControls : public WindowPart {
 public:
  explicit RunControls(const WindowContext& context);

  // Moving through time by hand pauses Play, which would otherwise leave the step that the user went to.
  void step();
  void step_back();
  void step_one_phase();
  void run_by_hand(const QString& line);
  // Puts a command into the prompt for editing.
  void draft(const QString& line);
  void crash_before_selected();
  // Opens the form with this id; see gui/scene/actions/forms.h.
  void show_form(const QString& id);

  // Each layout has its own step size.
  StepGranularity granularity(WindowView layout) const;
  void set_granularity(WindowView layout, StepGranularity size);
  void show_granularity_menu();

  // What Continue can run to.
  QMenu* goals() { return goals_; }
  void show_goals();

 private:
  void connect_tools();
  void make_goals();
  void show_speeds();
  void follow_view();
  void follow_line_in_form();
  void show_dialog(QDialog* dialog);

  std::map<WindowView, StepGranularity> granularities_;  // that the user chose
  QMenu* goals_ = nullptr;
  QPointer<QDialog> form_;
  scene::FormMemory form_memory_;
};

}  // namespace orrery::gui
