// MainWindow is the application's only top-level window. It creates the parts in gui/qt/window, each of which has one
// job, and hands Qt's events to them.
#pragma once

#include <optional>

#include <QMainWindow>

#include "gui/qt/pages/ui_tour.h"
#include "gui/qt/window/appearance.h"
#include "gui/qt/window/exports.h"
#include "gui/qt/window/key_router.h"
#include "gui/qt/window/lab_follower.h"
#include "gui/qt/window/mark_controls.h"
#include "gui/qt/window/menus.h"
#include "gui/qt/window/open_runs.h"
#include "gui/qt/window/opener.h"
#include "gui/qt/window/page_links.h"
#include "gui/qt/window/page_stack.h"
#include "gui/qt/window/recent_work.h"
#include "gui/qt/window/run_controls.h"
#include "gui/qt/window/session_notices.h"

namespace orrery::gui {

// The size of a first window on a screen with this much room. It leaves space for the window's frame.
QSize first_window_size(QSize screen_size);

class MainWindow : public QMainWindow {
 public:
  MainWindow(Session* session, const Theme& theme);

  Session& session() const { return *context_.session; }
  Player& player() const { return *context_.player; }
  NoticeBar& notices() const { return *context_.notices; }
  PageStack& pages() const { return *context_.pages; }
  Appearance& appearance() { return appearance_; }
  RecentWork& recent() { return recent_; }
  Opener& opener() { return opener_; }
  OpenRuns& runs() { return runs_; }
  Exports& exports() { return exports_; }
  MarkControls& marks() { return marks_; }
  RunControls& controls() { return controls_; }
  Menus& menus() { return menus_; }
  UiTour& tour() { return *tour_; }

  // Short forms of the parts' most used functions.
  void show_view(WindowView view) const { pages().show_view(view); }
  WindowView view() const { return pages().view(); }
  ToolBar& tools() const { return pages().tools(); }
  WindowShell& shell() const { return pages().shell(); }
  Guide& guide() const { return pages().guide(); }
  StartPage& start() const { return pages().start(); }
  const Theme& theme() const { return appearance_.theme(); }
  void set_theme(const Theme& theme) { appearance_.set_theme(theme); }
  void set_motion(Motion motion) { appearance_.set_motion(motion); }
  bool open(const QString& path) { return opener_.open({path}); }
  bool open(const QStringList& paths) { return opener_.open(paths); }

  // On a screen of this size, the Debugger has one large view or all four, unless the user has chosen.
  void suit_screen(QSize screen_size) const;
  // Loads the user's settings and saves them on exit. Tests and --render do not call it.
  void remember_settings();

 protected:
  void closeEvent(QCloseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  void make_menus();

  Appearance appearance_;
  WindowContext context_;
  UiTour* tour_;
  Menus menus_{this};
  RunControls controls_{context_};
  SessionNotices session_notices_{context_};
  RecentWork recent_{context_};
  Opener opener_{context_, &recent_};
  OpenRuns runs_{context_};
  Exports exports_{context_};
  MarkControls marks_{context_, &exports_};
  PageLinks links_{context_, &opener_};
  LabFollower lab_follower_{context_};
  KeyRouter keys_{context_, &menus_, &controls_, tour_};
  std::optional<bool> started_with_large_view_;  // set once the settings are loaded
};

}  // namespace orrery::gui
