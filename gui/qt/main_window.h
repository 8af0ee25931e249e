// MainWindow is the application's only top-level window: its pages, menus, keys and files.
// Every command is listed once in commands(), from which the menus, the shortcuts and the key reference are built.
// Pages do not know each other and are created when they are first shown.
//   files: main_window.cc (pages), commands.cc and run_commands.cc (menus), keyboard_shortcuts.cc (key routing),
//          key_help.cc, files.cc (open, save, drop), progress.cc (long operations), notices.cc, saved_settings.cc
#pragma once

#include <optional>

#include <QMainWindow>
#include <QStackedWidget>

#include "gui/qt/command.h"
#include "gui/qt/controls/notice_bar.h"
#include "gui/qt/dock/debugger_view.h"
#include "gui/qt/lab_guide/guide.h"
#include "gui/qt/pages/command_dialog.h"
#include "gui/qt/pages/lecture_page.h"
#include "gui/qt/pages/result_page.h"
#include "gui/qt/pages/story_page.h"
#include "gui/qt/pages/tool_bar.h"
#include "gui/qt/pages/ui_tour.h"
#include "gui/qt/reports/divergence_page.h"
#include "gui/qt/reports/history_page.h"
#include "gui/qt/session/autosave.h"
#include "gui/qt/session/player.h"
#include "gui/qt/start_page/start_page.h"
#include "gui/qt/start_page/symptoms_page.h"
#include "tools/export/formats.h"

namespace orrery::gui {

// Result shows a lab's score, Symptoms suggests matching bugs, and History shows an imported client history.
enum class WindowView : std::uint8_t {
  Start,
  Story,
  Storage,
  Debugger,
  Lecture,
  Result,
  Symptoms,
  Source,
  History,
  Diverged,  // imported members whose data differs
  Report     // a report of etcd's robustness tests
};

// The names for --view, in the order of WindowView. The last three views are reached only by opening files.
inline constexpr std::array kViewNames{"start",   "story",  "storage",  "debugger",
                                       "lecture", "result", "symptoms", "source"};

class ReportPage;

class MainWindow : public QMainWindow {
 public:
  MainWindow(Session* session, const Theme& theme);
  ~MainWindow() override;

  void show_view(WindowView view);
  WindowView view() const;
  // Sets the colors and the text size.
  void set_theme(const Theme& theme);
  const Theme& theme() const { return theme_; }
  void set_motion(Motion motion);

  // Opens any supported file or folder. Errors appear in the notice bar.
  bool open(const QString& path);
  // Several paths are the data directories of one cluster's members.
  bool open(const QStringList& paths);
  // Reports how the imported members differ.
  void tell_findings();
  // Opens the form with this id; see gui/scene/actions/forms.h.
  void show_form(const QString& id);

  // Each page is created on first use.
  StoryPage& story();
  DebuggerView& debugger();
  LecturePage& lecture();
  ResultPage& result();
  StartPage& start();
  SymptomsPage& symptoms();
  HistoryPage& history();
  DivergencePage& diverged();
  ReportPage& report();
  // Returns the guide beside the stage or, in the Debugger, that of the Lab panel.
  Guide& guide();
  ToolBar& tools() { return *tools_; }
  NoticeBar& notices() { return *notices_; }
  DraftDialog& draft() { return *draft_; }
  PartsTour& tour() { return *tour_; }
  Player& player() { return *player_; }
  const std::vector<WindowCommand>& commands() const { return commands_; }

  // Loads the user's settings and saves them on exit. Tests and --render do not call it.
  void remember_settings();
  // Asks before an unsaved run is replaced or the window closes.
  void ask_before_losing() { asks_ = true; }
  // Autosaves the run in this folder, and offers to recover one that a crash left there.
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
  void connect_guide(Guide& guide);
  void place_guide();
  void look_at(const QString& panel);
  void follow_question();
  void refresh_title();
  QWidget* page_in_view();
  QWidget* main_part();
  bool tells_story() const { return view_ == WindowView::Story || view_ == WindowView::Storage; }
  // Whether the current page shows a cluster.
  bool has_cluster() const {
    return view_ != WindowView::Start && view_ != WindowView::Symptoms &&
           view_ != WindowView::History && view_ != WindowView::Diverged &&
           view_ != WindowView::Report;
  }

  // -- notices.cc
  void place_notices();
  void follow_console();
  void follow_callers();

  // -- commands.cc
  void make_commands();
  void make_menus();
  void fill_menu(QMenu* menu, WindowCommand::Menu which);
  void fill_faults(QMenu* menu);
  void leave_start_for(WindowCommand::Menu which);
  void add_view_commands();
  void add_panel_commands();
  void add_help_commands();
  void set_granularity(StepGranularity detail);
  void change_detail(int by);
  void show_granularity_menu();
  void show_branches();
  std::vector<ScreenPart> parts_on_screen();
  void explain_focus();

  // -- run_commands.cc
  void add_run_commands();
  void add_client_commands();
  void add_breakpoint_commands();
  void continue_or_pause();
  void add_lab_commands();
  void add_past_commands();
  void add_fault_commands();
  void make_goals();
  void add_every_command(QMenu* menu);
  void show_goals();
  void draft_or_console(const QString& words, const QString& line);

  // -- key_help.cc
  void show_keys();

  // -- keyboard_shortcuts.cc
  bool is_typing() const;
  bool on_key(const QKeyCombination& pressed);
  // These return whether the key was handled, or nothing if a menu command may take it.
  std::optional<bool> on_key_while_typing(int key, bool is_text);
  std::optional<bool> on_plain_key(int key);
  bool on_escape();
  bool on_question_key(int key);
  bool on_enter();
  bool on_digit(int number);
  bool on_choice_key(const QString& key);
  bool on_lecture_key(int key);
  void crash_before_selected();

  // -- progress.cc
  void look_up();
  void rest();
  bool do_elsewhere(const QString& words, const std::function<Result<void>()>& act);
  void write_out(const QString& file, const std::string& bytes);

  // -- saved_settings.cc
  void when_saved(const std::function<void()>& then);
  void note_lab();
  void keep_labs() const;
  void show_record();

  // -- files.cc
  void add_file_commands();
  void new_cluster(WindowView view);
  void open_when_saved(const QStringList& paths);
  bool open_history(const QString& file);
  void note_opened(const QStringList& paths);
  // An empty folder means the one that was used last.
  void ask_what_to_open(const QString& folder = {});
  void save_run(const std::function<void()>& then = {});
  void save_script();
  void save_picture();
  void add_export_commands();
  void export_to(const QString& file, const narration::Format& format);
  void offer_left_run(const QString& file);
  void copy_run();
  // Plays the lab up to the part.
  void open_lab(const QString& folder, std::size_t part);
  void take_way(const QString& way);
  void play_script(const QString& path);
  // Plays a run up to the first step at which the student's function is wrong.
  void watch_function(const QString& run, const QString& why);
  void fill_recent(QMenu* menu);

  Session* session_;
  Theme theme_;
  Motion motion_ = Motion::None;
  WindowView view_ = WindowView::Start;  // Debugger for Source too, which shares its page
  WindowView before_lecture_ = WindowView::Story;
  WindowView before_history_ = WindowView::Start;
  StepGranularity debugger_detail_ = StepGranularity::Engineer;
  std::vector<WindowCommand> commands_;
  Player* player_;
  NoticeBar* notices_;
  QStackedWidget* pages_;  // start page, symptoms, workspaces, lecture
  QWidget* dock_area_;     // tools, the views, the guide
  QBoxLayout* beside_;     // the views and the guide
  ToolBar* tools_;
  QStackedWidget* views_;  // Story, Debugger, results
  Guide* guide_;
  DraftDialog* draft_;
  PartsTour* tour_;
  QMenu* goals_ = nullptr;
  StartPage* start_ = nullptr;
  SymptomsPage* symptoms_ = nullptr;
  StoryPage* story_ = nullptr;
  DebuggerView* debugger_ = nullptr;
  QPointer<QDialog> form_;
  LecturePage* lecture_ = nullptr;
  ResultPage* result_ = nullptr;
  HistoryPage* history_ = nullptr;
  DivergencePage* diverged_ = nullptr;
  ReportPage* report_ = nullptr;
  QElapsedTimer busy_since_;
  QByteArray saved_layout_;
  QStringList recent_;
  QVariantMap played_;  // completed parts, by lab
  QString last_lab_;
  std::size_t last_part_ = 0;      // where it was left
  std::uint64_t watched_run_ = 0;  // the run that contains a student's function
  bool remembers_ = false;
  bool asks_ = false;
  Autosave* kept_ = nullptr;
};

}  // namespace orrery::gui
