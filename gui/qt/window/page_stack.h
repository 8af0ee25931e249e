// PageStack shows one page of the window at a time: the start page, the book, or the toolbar with a run below it.
// Pages are created when they are first needed, and do not know each other. PageLinks connects them.
#pragma once

#include <QStackedWidget>
#include <QVariantMap>

#include "gui/qt/lab_guide/guide.h"
#include "gui/qt/pages/result_page.h"
#include "gui/qt/reports/findings_page.h"
#include "gui/qt/reports/history_page.h"
#include "gui/qt/shell/shell.h"
#include "gui/qt/shell/tool_bar.h"
#include "gui/qt/start_page/start_page.h"
#include "gui/qt/window/appearance.h"
#include "gui/qt/window/window_view.h"

namespace orrery::gui {

class BookPage;
class BugGallery;
class StoryPage;

// How the user has arranged the shell.
struct ShellSettings {
  QVariantMap layouts;
  bool has_one_large_view = false;
};

class PageStack : public QStackedWidget {
  Q_OBJECT

 public:
  PageStack(Session* session, Appearance* appearance, QWidget* parent);

  void show_view(WindowView view);
  WindowView view() const { return view_; }
  // The layout that is shown, or was shown last.
  WindowView shell_view() const { return shell_view_; }
  bool shows_shell() const { return view_ == shell_view_; }
  void show_shell() { show_view(shell_view_); }
  // Like show_shell(), but a shell that is on screen keeps its focus and what covers its panels.
  void return_to_shell();
  // Goes to where the page or the lecture was entered from.
  void go_back();
  // Shows FILE:LINE in the Source layout.
  void show_source(const QString& place);
  // Replaces the add-on's page, and shows it.
  void show_findings(FindingsPage page);
  // The widget that has the focus by default.
  QWidget* main_part();
  // What is on screen, without the toolbar.
  QWidget* content();

  ToolBar& tools() { return *tools_; }
  WindowShell& shell();
  Guide& guide();
  ResultPage& result();
  StartPage& start();
  BugGallery& gallery();
  StoryPage& story();
  BookPage& book();
  HistoryPage& history();
  const FindingsPage& findings() const { return findings_; }
  bool has_start() const { return start_ != nullptr; }

  // These do not create the shell.
  bool has_one_large_view() const;
  ShellSettings shell_settings() const;
  void set_shell_settings(const ShellSettings& settings);

 Q_SIGNALS:
  void shell_created();
  void result_created();
  void start_created();
  void gallery_created();
  void story_created();
  void book_created();
  // Another page or layout is on screen. The focus moves to it next.
  void view_changed();
  void focus_placed();

 private:
  QWidget* page_in_view();
  void follow_motion();

  Session* session_;
  Appearance* appearance_;
  const Theme* theme_;
  WindowView view_ = WindowView::Start;
  WindowView shell_view_ = WindowView::Overview;
  std::map<WindowView, WindowView> entered_from_;
  ShellSettings shell_settings_;  // until the shell exists
  QWidget* workspace_;            // the toolbar, and the shell or a lab's result
  ToolBar* tools_;
  QStackedWidget* views_;
  WindowShell* shell_ = nullptr;
  ResultPage* result_ = nullptr;
  StartPage* start_ = nullptr;
  BugGallery* gallery_ = nullptr;
  StoryPage* story_ = nullptr;
  BookPage* book_ = nullptr;
  HistoryPage* history_ = nullptr;
  FindingsPage findings_;
};

}  // namespace orrery::gui
