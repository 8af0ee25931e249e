// MainWindow is the application's only top-level window: its pages, menus, keys and files.
// Every command is listed once in commands(), from which the menus, the shortcuts and the key reference are built.
// Pages do not know each other and are created when they are first shown.
//   files: main_window.cc (pages), commands.cc and run_commands.cc (menus), keyboard_shortcuts.cc (key routing),
//          key_help.cc, files.cc (open, export, drop), open_runs.cc (title, save, close),
//          progress.cc and input_during_work.cc (long operations), notices.cc, saved_settings.cc
#pragma once

#include <optional>

#include <QMainWindow>
#include <QStackedWidget>

#include "exporter/formats.h"
#include "gui/qt/command.h"
#include "gui/qt/controls/notice_bar.h"
#include "gui/qt/lab_guide/guide.h"
#include "gui/qt/pages/result_page.h"
#include "gui/qt/pages/ui_tour.h"
#include "gui/qt/reports/findings_page.h"
#include "gui/qt/reports/history_page.h"
#include "gui/qt/session/autosave.h"
#include "gui/qt/session/player.h"
#include "gui/qt/shell/shell.h"
#include "gui/qt/shell/tool_bar.h"
#include "gui/qt/start_page/start_page.h"
#include "gui/scene/actions/form_memory.h"

namespace orrery::gui {

// A page of the window, or a layout of the shell. Result shows a lab's score, Symptoms is the gallery of bugs, and
// History shows an imported client history. A classroom seat stores the number, so new values go after Requests.
enum class WindowView : std::uint8_t {
  Start,
  Overview,
  Storage,
  Debugger,
  Lecture,
  Result,
  Symptoms,
  Source,
  Requests,
  History,
  Findings,  // an add-on's page about the files that it has opened
  BugStory,
  Book
};

// The names for --view, in the order of WindowView. The views after Requests are reached only by opening
// something.
inline constexpr std::array kViewNames{"start",  "overview", "storage", "debugger", "lecture",
                                       "result", "symptoms", "source",  "requests"};

WindowView view_of(const LayoutSpec& layout);
// The size of a first window on a screen with this much room. It leaves space for the window's frame.
QSize first_window_size(QSize screen_size);

class BugGallery;
class StoryPage;
class BookPage;

class MainWindow : public QMainWindow {
 public:
  MainWindow(Session* session, const Theme& theme);
  ~MainWindow() override;

  void show_view(WindowView view);
  WindowView view() const { return view_; }
  // Sets the colors and the text size, which the lecture layout enlarges.
  void set_theme(const Theme& theme);
  const Theme& theme() const { return theme_; }
  void set_motion(Motion motion);
  // On a screen of this size, the Debugger has one large view or all four, unless the user has chosen.
  void suit_screen(QSize screen_size);

  // Opens any supported file or folder. Errors appear in the notice bar.
  bool open(const QString& path);
  // Several paths are the data directories of one cluster's members.
  bool open(const QStringList& paths);
  // Shows the bug's story. An entry without one plays in the debugger.
  void open_bug(const bug_catalog::CatalogEntry& entry);
  // Reports how the imported members differ.
  void report_findings();
  // Opens the form with this id; see gui/scene/actions/forms.h.
  void show_form(const QString& id);

  // Each page is created on first use.
  WindowShell& shell();
  ResultPage& result();
  StartPage& start();
  BugGallery& gallery();
  StoryPage& story();
  BookPage& book();
  // `place` is a file of docs/book, and may end in an anchor. An empty one is where the reader left off.
  void open_book(const QString& place);
  HistoryPage& history();
  Guide& guide();
  // Names the current run, and lists the open ones.
  Button& runs() { return *runs_; }
  ToolBar& tools() { return *tools_; }
  NoticeBar& notices() { return *notices_; }
  UiTour& tour() { return *tour_; }
  Player& player() { return *player_; }
  const std::vector<WindowCommand>& commands() const { return commands_; }

  // Loads the user's settings and saves them on exit. Tests and --render do not call it.
  void remember_settings();
  // Asks about the edited runs before the window closes.
  void ask_before_losing() { asks_ = true; }
  // Autosaves the edited runs in this folder, and offers to recover those that a crash left there.
  void keep_run(const QString& folder);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void closeEvent(QCloseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  // -- main_window.cc
  void lay_out();
  void dress_menu();
  void connect_tools();
  void connect_session();
  void look_at(const QString& panel);
  void follow_question();
  QWidget* page_in_view();
  QWidget* main_part();
  bool shows_shell() const { return view_ == shell_view_; }
  // Returns to the layout that was shown last.
  void show_shell() { show_view(shell_view_); }
  void apply_look();
  void feature_panel(const QString& panel);

  // -- open_runs.cc
  void refresh_title();
  void follow_runs();
  void show_run(RunId id);
  void show_next_run();
  void show_open_runs();
  void save_run(const std::function<void()>& then = {});
  void save_run_as(const std::function<void()>& then = {});
  void when_saved(const std::function<void()>& then);
  void close_run();
  // Returns true if no run is edited. Otherwise it asks, and closes the window in the end.
  bool may_quit();
  void save_all_and_quit();
  void quit_now();

  // -- notices.cc
  void place_notices();
  void follow_console();
  void follow_callers();

  // -- commands.cc
  void make_commands();
  void make_menus();
  void fill_menu(QMenu* menu, WindowCommand::Menu which);
  void leave_start_for(WindowCommand::Menu which);
  void add_edit_commands();
  void add_view_commands();
  void add_layout_commands();
  void fill_panels(QMenu* menu);
  void add_help_commands();
  void set_granularity(StepGranularity detail);
  StepGranularity granularity() const;
  void show_granularity_menu();
  void show_branches();
  std::vector<ScreenPart> parts_on_screen();
  void explain_focus();

  // -- run_commands.cc
  void add_run_commands();
  void add_breakpoint_commands();
  void step();
  void step_back();
  void run_by_hand(const QString& line);
  void show_speeds();
  void add_lab_commands();
  void add_past_commands();
  void make_goals();
  void add_every_command(QMenu* menu);
  void show_goals();
  void draft(const QString& line);
  void crash_before_selected();
  void step_one_phase();

  // -- key_help.cc
  void show_keys();

  // -- keyboard_shortcuts.cc
  bool is_typing() const;
  // Sends a letter that is typed outside a text field to the console. Returns false for any other key.
  bool start_command(const QKeyEvent& key);
  bool on_key(const QKeyCombination& pressed);
  // These return whether the key was handled, or nothing if a menu command may take it.
  std::optional<bool> on_key_while_typing(int key, bool is_text);
  std::optional<bool> on_plain_key(int key);
  bool on_escape();
  bool on_enter();
  bool on_digit(int number);
  bool on_lecture_key(int key);

  // -- input_during_work.cc
  void stop_work();
  void hold_key(const QWidget* receiver, QKeyEvent& key);
  // Returns false if the widget may have the click now.
  bool hold_click(QWidget* widget);

  // -- progress.cc
  void look_up();
  void rest();
  bool do_elsewhere(const QString& description, const std::function<Result<void>()>& act);
  bool write_out(const QString& file, const std::string& bytes);

  // -- saved_settings.cc
  void note_lab();
  void keep_labs() const;
  void show_record();

  // -- files.cc
  void add_file_commands();
  void explore();
  void new_cluster();
  bool open_history(const QString& file);
  void note_opened(const QStringList& paths);
  // An empty folder means the one that was used last.
  void ask_what_to_open(const QString& folder = {});
  void save_script();
  void save_picture();
  void save_web_page();
  void add_export_commands();
  void export_to(const QString& file, const exporter::Format& format);
  void recover_runs(const QStringList& files);
  void copy_run();
  // Plays the lab up to the part, and replays the student's unfinished attempt at it.
  void open_lab(const QString& folder, std::size_t part);
  void take_way(StartPage::Way way);
  // Opens the start page's run in the debugger.
  void continue_start_figure();
  void continue_story();
  void follow_book_link(const QString& path);
  // Opens a saved failure of the current lab's exercise.
  void watch_function(const QString& run);
  void fill_recent(QMenu* menu);

  Session* session_;
  Theme theme_;
  Motion motion_ = Motion::None;
  int text_percent_;  // the user's choice
  WindowView view_ = WindowView::Start;
  WindowView shell_view_ = WindowView::Overview;
  WindowView before_lecture_ = WindowView::Overview;
  WindowView before_history_ = WindowView::Start;
  std::map<WindowView, StepGranularity> granularities_;  // that the user chose
  std::vector<WindowCommand> commands_;
  Player* player_;
  NoticeBar* notices_;
  QStackedWidget* pages_;
  QWidget* workspace_;  // the toolbar, and the shell or a lab's result
  ToolBar* tools_;
  QStackedWidget* views_;
  Button* runs_;
  QWidget* blank_;  // covers the window during a lecture
  UiTour* tour_;
  QMenu* goals_ = nullptr;
  StartPage* start_ = nullptr;
  BugGallery* gallery_ = nullptr;
  StoryPage* story_ = nullptr;
  BookPage* book_ = nullptr;
  RunId run_of_book_ = 0;  // opened from a figure, so its Book link returns there
  WindowView before_book_ = WindowView::Start;
  WindowShell* shell_ = nullptr;
  QPointer<QDialog> form_;
  scene::FormMemory form_memory_;
  ResultPage* result_ = nullptr;
  HistoryPage* history_ = nullptr;
  FindingsPage findings_;
  QElapsedTimer busy_since_;
  QVariantMap saved_layouts_;
  bool starts_with_large_view_ = false;
  RunId shown_run_ = 0;
  std::size_t run_count_ = 1;
  QStringList recent_;
  QVariantMap played_;  // completed parts, by lab
  QString last_lab_;
  std::size_t last_part_ = 0;  // where it was left
  bool remembers_ = false;
  bool asks_ = false;
  bool was_asking_ = false;  // a lab's question had the focus
  Autosave* kept_ = nullptr;
};

}  // namespace orrery::gui
