// OpenRuns treats runs as documents: the window's title, the list of open runs, saving, recovery after a crash, and
// the question before a run is closed.
#pragma once

#include <functional>

#include <QAction>

#include "gui/qt/controls/button.h"
#include "gui/qt/session/autosave.h"
#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class OpenRuns : public WindowPart {
 public:
  explicit OpenRuns(const WindowContext& context);

  // Names the current run, and lists the open ones.
  Button& button() { return *runs_; }
  // Shows these commands below the list of runs.
  void set_list_actions(const QList<QAction*>& actions) { list_actions_ = actions; }
  void show_next_run();
  // `then` is called once the run is saved.
  void save_run(const std::function<void()>& then = {});
  void save_run_as(const std::function<void()>& then = {});
  void close_run();

  // Asks about the edited runs before the window closes.
  void ask_before_losing() { asks_ = true; }
  // Autosaves the edited runs in this folder, and offers to recover those that a crash left there.
  void autosave_in(const QString& folder);
  // Returns true if the window may close now. Otherwise it asks, and closes the window in the end.
  bool prepare_to_quit();
  // Puts the button and the notices into the menu bar's free space.
  void place_in_menu_bar();

 private:
  void refresh_title();
  void follow_runs();
  void show_run(RunId id);
  void show_open_runs();
  void when_saved(const std::function<void()>& then);
  bool may_quit();
  void save_all_and_quit();
  void quit_now();
  void recover_runs(const QStringList& files);

  Button* runs_;
  QList<QAction*> list_actions_;
  Autosave* kept_ = nullptr;
  RunId shown_run_;
  std::size_t run_count_ = 1;
  bool asks_ = false;
};

}  // namespace orrery::gui
