#include "gui/qt/main_window.h"

#include <QApplication>
#include <QDialog>
#include <QMenuBar>
#include <QScrollBar>

#include "compat/bug_lookup.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/pages/program_prompt.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/session/explainer.h"
#include "sim/world_lookups.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Returns null for a page.
const LayoutSpec* layout_of(WindowView view) {
  const auto found = std::ranges::find(layouts(), view, view_of);
  return found == layouts().end() ? nullptr : &*found;
}

// Hidden pages must not contribute to the window's minimum size.
void give_space_to_current(const QStackedWidget& pages) {
  for (int i = 0; i < pages.count(); ++i) {
    const bool is_seen = i == pages.currentIndex();
    const auto policy = is_seen ? QSizePolicy::Expanding : QSizePolicy::Ignored;
    pages.widget(i)->setSizePolicy(policy, policy);
  }
}

}  // namespace

WindowView view_of(const LayoutSpec& layout) {
  return static_cast<WindowView>(std::ranges::find(kViewNames, layout.name) - kViewNames.begin());
}

QSize first_window_size(QSize screen_size) {
  constexpr QSize kFrame(16, 56);
  return QSize(1440, 900).boundedTo(screen_size - kFrame);
}

MainWindow::MainWindow(Session* session, const Theme& theme)
    : session_(session),
      theme_(theme),
      text_percent_(theme.scale()),
      player_(new Player(session, this)),
      notices_(new NoticeBar(&theme_, this)),
      pages_(new QStackedWidget(this)),
      workspace_(new QWidget(this)),
      tools_(new ToolBar(session, &theme_, workspace_)),
      views_(new QStackedWidget(workspace_)),
      runs_(new Button(&theme_, Button::Kind::Link, Icon::None, {}, menuBar())),
      blank_(new QWidget(this)),
      tour_(new UiTour(&theme_, this)) {
  setWindowTitle(u"Orrery"_s);
  dress_menu();
  setAcceptDrops(true);
  lay_out();
  connect_tools();
  connect_session();
  make_commands();
  make_menus();
  qApp->installEventFilter(this);
  show_view(WindowView::Start);
}

MainWindow::~MainWindow() {
  session_->set_look_up({});
  session_->set_program_prompt({});
}

// Uses literal colors, because a style sheet does not follow palette changes.
void MainWindow::dress_menu() {
  const auto color = [this](Color role) { return theme_.color(role).name(); };
  menuBar()->setFont(theme_.font(Face::Normal));
  menuBar()->setStyleSheet(
      u"QMenuBar { background: %1; color: %2; border-bottom: 1px solid %3; padding: 3px 6px; }"
      "QMenuBar::item { padding: 4px 10px; border-radius: 6px; }"
      "QMenuBar::item:selected { background: %4; }"_s.arg(
          color(Color::Card), color(Color::Text), color(Color::Line), color(Color::SelectedTint)));
}

void MainWindow::lay_out() {
  auto* whole_window = new QWidget(this);
  // Pages scroll or shrink, so that none makes the window larger than the screen.
  whole_window->setMinimumSize(480, 320);
  auto* column = new_column(whole_window);
  column->addWidget(pages_, 1);
  setCentralWidget(whole_window);
  auto* workspace = new_column(workspace_);
  workspace->addWidget(tools_);
  workspace->addWidget(views_, 1);
  pages_->addWidget(workspace_);
  runs_->set_compact(true);
  runs_->set_opens(true);
  runs_->set_color(Color::Muted);
  runs_->setToolTip(phrase("The open runs"));
  blank_->setObjectName(u"blank"_s);
  blank_->setStyleSheet(u"background: black"_s);
  blank_->hide();
  on_events(blank_, {QEvent::MouseButtonPress}, [this] { blank_->hide(); });
}

void MainWindow::connect_tools() {
  connect(tools_->back(), &QAbstractButton::clicked, this, &MainWindow::step_back);
  connect(tools_->step(), &QAbstractButton::clicked, this, &MainWindow::step);
  connect(tools_->play(), &QAbstractButton::clicked, player_, &Player::toggle);
  connect(tools_->speed(), &QAbstractButton::clicked, this, &MainWindow::show_speeds);
  connect(tools_->reverse(), &QAbstractButton::clicked, this,
          [this] { run_by_hand(u"reverse-continue"_s); });
  // In a lab, a bare `continue` means "next part".
  connect(tools_->continue_button(), &QAbstractButton::clicked, this,
          [this] { run_by_hand(u"continue within 10s"_s); });
  connect(tools_->granularity(), &QAbstractButton::clicked, this,
          &MainWindow::show_granularity_menu);
  connect(tools_, &ToolBar::form_requested, this, &MainWindow::show_form);
  connect(tools_->run_to(), &QAbstractButton::clicked, this, &MainWindow::show_goals);
  connect(tools_->views(), &Switch::changed, this,
          [this](int part) { show_view(view_of(layouts()[static_cast<std::size_t>(part)])); });
  connect(runs_, &QAbstractButton::clicked, this, &MainWindow::show_open_runs);
  const auto to_main_part = [this] { main_part()->setFocus(); };
  connect(tools_->search(), &SearchBox::chosen, this, to_main_part);
  connect(
      tools_->search(), &SearchBox::bug_chosen, this, [this](const QString& name, bool is_replay) {
        if (is_replay)
          return open_bug(bug_catalog::entry_of(*server::find_bugs(name.toStdString())->front()));
        show_view(WindowView::Source);
        shell().show_source(name);
      });
  connect(tools_->search(), &SearchBox::left, this, to_main_part);
  connect(player_, &Player::changed, this, [this] { tools_->show_playing(player_->is_playing()); });
  const auto show_speed = [this] {
    tools_->show_speed(kPlaySpeeds.at(static_cast<std::size_t>(player_->speed())));
  };
  connect(player_, &Player::speed_changed, this, show_speed);
  show_speed();
  player_->wait_while([this] {
    return QApplication::activePopupWidget() != nullptr ||
           QApplication::activeModalWidget() != nullptr || (form_ != nullptr && form_->isVisible());
  });
}

void MainWindow::connect_session() {
  session_->set_look_up([this] { look_up(); });
  session_->set_program_prompt(
      [this](const QString& program) { return ask_to_start_program(this, program); });
  connect(session_, &Session::rested, this, &MainWindow::rest);
  connect(session_, &Session::panel_focus_requested, this, &MainWindow::look_at);
  connect(session_, &Session::drafted, this, &MainWindow::draft);
  connect(session_, &Session::runs_changed, this, &MainWindow::follow_runs);
  shown_run_ = session_->switcher().current_run().id;
  connect(session_, &Session::console_changed, this, &MainWindow::follow_console);
  connect(session_, &Session::lab_changed, this, [this] {
    const bool speaks = session_->lab().speaks();
    tools_->step()->set_kind(speaks ? Button::Kind::Plain : Button::Kind::Primary);
    note_lab();
    // Queued, so that the guide has shown the question.
    QMetaObject::invokeMethod(this, &MainWindow::follow_question, Qt::QueuedConnection);
  });
  connect(session_, &Session::run_saved, this, [this](const QString& file) {
    note_opened({file});
    show_record();
  });
  connect(session_, &Session::cursor_moved, this, &MainWindow::follow_callers);
  connect(session_, &Session::api_changed, this, &MainWindow::follow_callers);
  connect(session_, &Session::console_changed, this, &MainWindow::follow_callers);
  connect(player_, &Player::changed, this, &MainWindow::follow_callers);
}

// -- pages

Guide& MainWindow::guide() {
  return shell().lab()->guide();
}

StartPage& MainWindow::start() {
  if (start_ != nullptr) return *start_;
  start_ = new StartPage(&theme_, this);
  pages_->addWidget(start_);
  connect(start_, &StartPage::cluster_chosen, this, &MainWindow::explore);
  connect(start_, &StartPage::opening_chosen, this, [this] { ask_what_to_open(); });
  connect(start_, &StartPage::file_chosen, this,
          [this](const QString& file) { open(file.split(u'\n')); });
  connect(start_, &StartPage::lab_chosen, this, &MainWindow::open_lab);
  connect(start_, &StartPage::way_chosen, this, &MainWindow::take_way);
  connect(start_, &StartPage::bug_chosen, this, &MainWindow::open_bug);
  StartFigure* figure = &start_->figure();
  figure->set_animated(motion_ == Motion::Moves);
  connect(figure, &StartFigure::debugger_requested, this, &MainWindow::continue_start_figure);
  connect(figure, &StartFigure::why_requested, this, [this] {
    continue_start_figure();
    const std::uint32_t leader = sim::leader_number(session_->world());
    if (leader != 0) session_->select({.kind = Ref::Kind::Member, .member = leader});
    shell().toggle_why();
  });
  return *start_;
}

BugGallery& MainWindow::gallery() {
  if (gallery_ != nullptr) return *gallery_;
  gallery_ = new BugGallery(&theme_, this);
  pages_->addWidget(gallery_);
  connect(gallery_, &BugGallery::left, this, [this] { show_view(WindowView::Start); });
  connect(gallery_, &BugGallery::bug_chosen, this, &MainWindow::open_bug);
  connect(gallery_, &BugGallery::question_chosen, this,
          [this](const QString& script) { open(script); });
  return *gallery_;
}

StoryPage& MainWindow::story() {
  if (story_ != nullptr) return *story_;
  story_ = new StoryPage(&theme_, this);
  pages_->addWidget(story_);
  connect(story_, &StoryPage::left, this, [this] { show_view(WindowView::Symptoms); });
  connect(story_, &StoryPage::debugger_requested, this, &MainWindow::continue_story);
  return *story_;
}

void MainWindow::suit_screen(QSize screen_size) {
  starts_with_large_view_ = first_window_size(screen_size).width() < kWidthForFourViews ||
                            screen_size.height() < kHeightForFourViews;
  if (shell_ != nullptr) shell_->set_one_large_view(starts_with_large_view_);
}

WindowShell& MainWindow::shell() {
  if (shell_ != nullptr) return *shell_;
  shell_ = new WindowShell(session_, &theme_, views_);
  views_->addWidget(shell_);
  shell_->set_one_large_view(starts_with_large_view_);
  shell_->restore_layouts(saved_layouts_);
  shell_->set_motion(motion_);
  connect(shell_, &WindowShell::source_requested, this, [this] { show_view(WindowView::Source); });
  connect(shell_->headline(), &Headline::section_requested, this, [this](const QString& place) {
    open_book(session_->switcher().current_run().id == run_of_book_ ? QString() : place);
  });
  connect(&guide(), &Guide::chapter_requested, this, &MainWindow::open_book);
  connect(&guide().proof(), &AnswerReveal::changed, this, [this] {
    if (!guide().proof().is_playing()) follow_question();
  });
  connect(&guide(), &Guide::result_requested, this, [this] { show_view(WindowView::Result); });
  connect(&guide(), &Guide::panel_requested, this, &MainWindow::feature_panel);
  connect(&guide(), &Guide::layout_requested, this,
          [this](const QString& name, const QString& panel) {
            const auto choice = find_layout(name.toStdString());
            if (!choice || shell_view_ == WindowView::Lecture) return feature_panel(panel);
            // The user may already be typing the next command.
            PromptLine* line = shell().console()->line();
            const bool is_in_line = line->hasFocus() && !line->text().isEmpty();
            show_view(view_of(*choice->layout));
            if (is_in_line) line->setFocus();
            if (!panel.isEmpty() || shell_view_ == WindowView::Overview)
              shell().feature_panel(panel);
          });
  connect(&guide(), &Guide::line_requested, this, [this](const QString& place) {
    show_view(WindowView::Source);
    shell().show_source(place);
  });
  return *shell_;
}

ResultPage& MainWindow::result() {
  if (result_ != nullptr) return *result_;
  result_ = new ResultPage(session_, &theme_, views_);
  views_->addWidget(result_);
  connect(result_, &ResultPage::cluster_requested, this, &MainWindow::show_shell);
  connect(result_, &ResultPage::run_requested, this, &MainWindow::watch_function);
  connect(result_, &ResultPage::lab_requested, this,
          [this](const QString& folder) { open_lab(folder, 0); });
  return *result_;
}

HistoryPage& MainWindow::history() {
  if (history_ != nullptr) return *history_;
  history_ = new HistoryPage(session_, &theme_, this);
  pages_->addWidget(history_);
  connect(history_, &HistoryPage::left, this, [this] { show_view(before_history_); });
  return *history_;
}

QWidget* MainWindow::page_in_view() {
  if (view_ == WindowView::Start) return &start();
  if (view_ == WindowView::Symptoms) return &gallery();
  if (view_ == WindowView::BugStory) return &story();
  if (view_ == WindowView::Book) return &book();
  if (view_ == WindowView::History) return &history();
  if (view_ == WindowView::Findings) return findings_.widget;
  return workspace_;
}

QWidget* MainWindow::main_part() {
  switch (view_) {
    case WindowView::Start: return start().invitations().front();
    case WindowView::Result: return &result();
    case WindowView::Symptoms: return gallery().query();
    case WindowView::BugStory: return story().steps().front();
    case WindowView::Book: return &book();
    case WindowView::History: return history().panel();
    case WindowView::Findings: return findings_.picture;
    case WindowView::Overview:
    case WindowView::Debugger:
    case WindowView::Requests:
    case WindowView::Storage:
    case WindowView::Source:
    case WindowView::Lecture: break;
  }
  return shell().main_part();
}

void MainWindow::show_view(WindowView view) {
  if (view == WindowView::Lecture && view_ != WindowView::Lecture) before_lecture_ = shell_view_;
  if (view == WindowView::History && view_ != WindowView::History) before_history_ = view_;
  const bool resizes_text = (view == WindowView::Lecture) != (view_ == WindowView::Lecture);
  view_ = view;
  if (const LayoutSpec* layout = layout_of(view)) {
    shell_view_ = view;
    shell().show_layout(*layout);
    views_->setCurrentWidget(&shell());
    tools_->views()->choose(static_cast<int>(layout - layouts().data()));
    set_granularity(granularity());
  } else {
    player_->stop();
  }
  if (resizes_text) {
    menuBar()->setVisible(view != WindowView::Lecture);
    shell().set_presenting(view == WindowView::Lecture);
    apply_look();
  }
  pages_->setCurrentWidget(page_in_view());
  if (view == WindowView::Start) {
    start().show_labs(false);
    show_record();
  }
  if (view == WindowView::Result) views_->setCurrentWidget(&result());
  give_space_to_current(*views_);
  refresh_title();
  main_part()->setFocus();
  follow_question();
  if (view == WindowView::Result) result().look();
}

StepGranularity MainWindow::granularity() const {
  const auto chosen = granularities_.find(shell_view_);
  return chosen == granularities_.end() ? layout_of(shell_view_)->granularity : chosen->second;
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  blank_->hide();
  QMainWindow::resizeEvent(event);
  place_notices();
}

void MainWindow::set_theme(const Theme& theme) {
  theme_ = theme;
  text_percent_ = theme.scale();
  apply_look();
}

void MainWindow::apply_look() {
  const int percent = shows_shell() ? layout_of(view_)->text_percent : 100;
  theme_ = Theme(theme_.mode(), text_percent_ * percent / 100);
  apply_theme(theme_);
  dress_menu();
  // Widgets that set their own fonts and colors must be told even if Qt's palette did not change.
  for (QWidget* widget : findChildren<QWidget*>()) {
    QEvent changed(QEvent::PaletteChange);
    QCoreApplication::sendEvent(widget, &changed);
    widget->updateGeometry();
    widget->update();
  }
  show_record();
  // A style sheet resolves palette colors only when it is set.
  for (QScrollBar* bar : findChildren<QScrollBar*>()) {
    if (!bar->styleSheet().isEmpty()) bar->setStyleSheet(QString(bar->styleSheet()) + u' ');
  }
  // Queued, so that the menu bar has its new size.
  QMetaObject::invokeMethod(this, &MainWindow::place_notices, Qt::QueuedConnection);
}

void MainWindow::set_motion(Motion motion) {
  motion_ = motion;
  if (shell_ != nullptr) shell_->set_motion(motion);
  if (start_ != nullptr) start_->figure().set_animated(motion == Motion::Moves);
}

// -- signals from the session

void MainWindow::look_at(const QString& panel) {
  if (panel == u"origin"_s) {
    session_->go_to_origin();
    return;
  }
  if (panel == u"last-change"_s) {
    const std::string action = session_->go_to_last_change(session_->selected());
    if (action.empty()) return;
    show_view(WindowView::Source);
    return shell().act_in_source(QString::fromStdString(action));
  }
  show_shell();
  if (is_why_action(panel.toStdString())) return shell().ask_why(panel);
  shell().raise_panel(panel);
}

// Overview makes room for the panel. The other layouts have a subject of their own, and only raise one that they have.
void MainWindow::feature_panel(const QString& panel) {
  const bool is_spare = shell_view_ == WindowView::Overview || shell_view_ == WindowView::Lecture;
  if (is_spare) return shell().feature_panel(panel);
  if (shell().has_place_for(panel)) shell().raise_panel(panel);
}

// A lab's question takes the focus, unless the user is in the middle of a line.
void MainWindow::follow_question() {
  if (!shows_shell()) return;
  const PromptLine* line = shell().console()->line();
  if (is_typing() && (!line->hasFocus() || !line->text().isEmpty())) return;
  const bool asks = session_->lab().waits_for_answer();
  // When a question disappears, Qt passes its focus to whichever button comes next.
  const bool has_ended = std::exchange(was_asking_, asks) && !asks;
  if (asks) {
    guide().question()->setFocus(Qt::OtherFocusReason);
  } else if (has_ended) {
    main_part()->setFocus();
  }
}

}  // namespace orrery::gui
