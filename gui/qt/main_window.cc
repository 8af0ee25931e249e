#include "gui/qt/main_window.h"

#include <QApplication>
#include <QMenuBar>
#include <QScrollBar>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/pages/program_prompt.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/reports/report_page.h"
#include "gui/scene/queries/labels_and_tooltips.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kGuideWidth = 328;
constexpr int kBesideFrom = 900;  // in a narrower window the guide goes below the views

// The parts of the toolbar's switch.
constexpr std::array kSwitchViews{WindowView::Story, WindowView::Storage, WindowView::Debugger,
                                  WindowView::Source};

int switch_part_of(WindowView view) {
  const auto found = std::ranges::find(kSwitchViews, view);
  return found == kSwitchViews.end() ? 0 : static_cast<int>(found - kSwitchViews.begin());
}

// Hidden pages must not contribute to the window's minimum size.
void give_room_to_current(const QStackedWidget& pages) {
  for (int i = 0; i < pages.count(); ++i) {
    const bool is_seen = i == pages.currentIndex();
    const auto policy = is_seen ? QSizePolicy::Expanding : QSizePolicy::Ignored;
    pages.widget(i)->setSizePolicy(policy, policy);
  }
}

}  // namespace

MainWindow::MainWindow(Session* session, const Theme& theme)
    : session_(session),
      theme_(theme),
      player_(new Player(session, this)),
      notices_(new NoticeBar(&theme_, this)),
      pages_(new QStackedWidget(this)),
      dock_area_(new QWidget(this)),
      beside_(new QBoxLayout(QBoxLayout::LeftToRight)),
      tools_(new ToolBar(session, &theme_, dock_area_)),
      views_(new QStackedWidget(dock_area_)),
      guide_(new Guide(session, &theme_, dock_area_)),
      draft_(new DraftDialog(session, &theme_, this)),
      tour_(new PartsTour(&theme_, this)) {
  setWindowTitle(u"Orrery"_s);
  dress_menu();
  setAcceptDrops(true);
  lay_out();
  connect_tools();
  connect_session();
  make_commands();
  make_menus();
  set_granularity(debugger_detail_);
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
  auto* dock_area = new_column(dock_area_);
  dock_area->addWidget(tools_);
  beside_->setSpacing(0);
  beside_->addWidget(views_, 1);
  beside_->addWidget(guide_);
  dock_area->addLayout(beside_, 1);
  pages_->addWidget(dock_area_);
  place_guide();
}

void MainWindow::connect_tools() {
  connect(tools_->back(), &QAbstractButton::clicked, this, [this] { session_->back(); });
  connect(tools_->step(), &QAbstractButton::clicked, this, [this] { session_->step(); });
  connect(tools_->reverse(), &QAbstractButton::clicked, this, [this] {
    player_->stop();
    session_->execute(u"reverse-continue"_s);
  });
  connect(tools_->continue_button(), &QAbstractButton::clicked, this,
          &MainWindow::continue_or_pause);
  connect(tools_->granularity(), &QAbstractButton::clicked, this,
          &MainWindow::show_granularity_menu);
  connect(tools_, &ToolBar::form_wanted, this, &MainWindow::show_form);
  connect(tools_->play(), &QAbstractButton::clicked, player_, &Player::toggle);
  connect(tools_->run_to(), &QAbstractButton::clicked, this, &MainWindow::show_goals);
  connect(tools_->views(), &Switch::changed, this,
          [this](int part) { show_view(kSwitchViews[static_cast<std::size_t>(part)]); });
  const auto to_main_part = [this] { main_part()->setFocus(); };
  connect(tools_->search(), &SearchBox::chosen, this, to_main_part);
  connect(tools_->search(), &SearchBox::left, this, to_main_part);
  connect(player_, &Player::changed, this, [this] { tools_->show_playing(player_->is_playing()); });
}

void MainWindow::connect_session() {
  session_->set_look_up([this] { look_up(); });
  session_->set_program_prompt(
      [this](const QString& program) { return ask_to_start_program(this, program); });
  connect(session_, &Session::rested, this, &MainWindow::rest);
  connect(session_, &Session::idled, this, [this] {
    if (player_->is_playing()) return;
    notices_->tell({.words = phrase("The cluster is idle: only heartbeats are being sent.")});
  });
  connect(session_, &Session::look_wanted, this, &MainWindow::look_at);
  draft_->open_over(views_);
  connect(session_, &Session::drafted, draft_, &DraftDialog::begin);
  connect(session_, &Session::console_changed, this, &MainWindow::follow_console);
  connect(session_, &Session::lab_changed, this, [this] {
    refresh_title();
    place_guide();
    const bool speaks = session_->lab().speaks();
    tools_->step()->set_kind(speaks ? Button::Kind::Plain : Button::Kind::Primary);
    note_lab();
    follow_question();
  });
  connect_guide(*guide_);
  connect(session_, &Session::run_saved, this, [this](const QString& file) {
    note_opened({file});
    show_record();
  });
  connect(session_, &Session::cursor_moved, this, &MainWindow::follow_callers);
  connect(session_, &Session::api_changed, this, &MainWindow::follow_callers);
  connect(session_, &Session::console_changed, this, &MainWindow::follow_callers);
  connect(player_, &Player::changed, this, &MainWindow::follow_callers);
}

void MainWindow::connect_guide(Guide& guide) {
  connect(&guide.proof(), &AnswerReveal::changed, this, [this, &guide] {
    if (!guide.proof().is_playing()) follow_question();
  });
  connect(&guide, &Guide::result_wanted, this, [this] { show_view(WindowView::Result); });
}

// -- pages

Guide& MainWindow::guide() {
  return view_ == WindowView::Debugger ? debugger().lab()->guide() : *guide_;
}

StartPage& MainWindow::start() {
  if (start_ != nullptr) return *start_;
  start_ = new StartPage(&theme_, this);
  pages_->addWidget(start_);
  connect(start_, &StartPage::cluster_chosen, this, [this] { new_cluster(WindowView::Debugger); });
  connect(start_, &StartPage::opening_chosen, this, [this] { ask_what_to_open(); });
  connect(start_, &StartPage::file_chosen, this,
          [this](const QString& file) { open_when_saved(file.split(u'\n')); });
  connect(start_, &StartPage::lab_chosen, this, &MainWindow::open_lab);
  connect(start_, &StartPage::way_chosen, this, &MainWindow::take_way);
  return *start_;
}

SymptomsPage& MainWindow::symptoms() {
  if (symptoms_ != nullptr) return *symptoms_;
  symptoms_ = new SymptomsPage(&theme_, this);
  pages_->addWidget(symptoms_);
  connect(symptoms_, &SymptomsPage::left, this, [this] { show_view(WindowView::Start); });
  connect(symptoms_, &SymptomsPage::script_chosen, this, &MainWindow::play_script);
  return *symptoms_;
}

StoryPage& MainWindow::story() {
  if (story_ != nullptr) return *story_;
  story_ = new StoryPage(session_, &theme_, views_);
  story_->set_motion(motion_);
  views_->addWidget(story_);
  // The answer to "Why?" takes the guide's place, so that nothing else moves.
  beside_->addWidget(story_->why());
  connect(story_->why(), &WhyPanel::shown, this, &MainWindow::place_guide);
  connect(story_, &StoryPage::cluster_wanted, this, [this] { show_view(WindowView::Story); });
  connect(story_, &StoryPage::all_panels_wanted, this, [this] { show_view(WindowView::Debugger); });
  return *story_;
}

DebuggerView& MainWindow::debugger() {
  if (debugger_ != nullptr) return *debugger_;
  debugger_ = new DebuggerView(session_, &theme_, views_);
  views_->addWidget(debugger_);
  debugger_->restore(saved_layout_);
  connect(debugger_, &DebuggerView::source_wanted, this, [this] { show_view(WindowView::Source); });
  connect_guide(debugger_->lab()->guide());
  return *debugger_;
}

LecturePage& MainWindow::lecture() {
  if (lecture_ != nullptr) return *lecture_;
  lecture_ = new LecturePage(session_, theme_, this);
  lecture_->stage()->set_motion(motion_);
  pages_->addWidget(lecture_);
  return *lecture_;
}

ResultPage& MainWindow::result() {
  if (result_ != nullptr) return *result_;
  result_ = new ResultPage(session_, &theme_, views_);
  views_->addWidget(result_);
  connect(result_, &ResultPage::cluster_wanted, this, [this] { show_view(WindowView::Story); });
  connect(result_, &ResultPage::run_wanted, this, &MainWindow::watch_function);
  connect(result_, &ResultPage::lab_wanted, this,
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

DivergencePage& MainWindow::diverged() {
  if (diverged_ != nullptr) return *diverged_;
  diverged_ = new DivergencePage(session_, &theme_, this);
  pages_->addWidget(diverged_);
  connect(diverged_, &DivergencePage::cluster_wanted, this,
          [this] { show_view(WindowView::Story); });
  return *diverged_;
}

ReportPage& MainWindow::report() {
  if (report_ != nullptr) return *report_;
  report_ = new ReportPage(session_, &theme_, this);
  pages_->addWidget(report_);
  connect(report_, &ReportPage::cluster_wanted, this, [this] { show_view(WindowView::Story); });
  return *report_;
}

QWidget* MainWindow::page_in_view() {
  if (view_ == WindowView::Start) return &start();
  if (view_ == WindowView::Symptoms) return &symptoms();
  if (view_ == WindowView::History) return &history();
  if (view_ == WindowView::Diverged) return &diverged();
  if (view_ == WindowView::Report) return &report();
  return view_ == WindowView::Lecture ? &lecture() : dock_area_;
}

QWidget* MainWindow::main_part() {
  switch (view_) {
    case WindowView::Start: return start().invitations().front();
    case WindowView::Story:
    case WindowView::Storage: return story().main_part();
    case WindowView::Debugger:
    case WindowView::Source:
      if (debugger().shows_source_workspace()) return debugger().panel(u"source"_s);
      return debugger().next_steps()->view();
    case WindowView::Lecture: return lecture().stage();
    case WindowView::Result: return &result();
    case WindowView::Symptoms: return symptoms().seen().front();
    case WindowView::History: return history().panel();
    case WindowView::Diverged: return diverged().logs();
    case WindowView::Report: return report().panel();
  }
  return this;
}

WindowView MainWindow::view() const {
  const bool is_source = view_ == WindowView::Debugger && debugger_->shows_source_workspace();
  return is_source ? WindowView::Source : view_;
}

void MainWindow::show_view(WindowView view) {
  if (view == WindowView::Lecture && view_ != WindowView::Lecture) before_lecture_ = this->view();
  if (view == WindowView::History && view_ != WindowView::History) before_history_ = this->view();
  const bool is_source = view == WindowView::Source;
  if (is_source) view = WindowView::Debugger;
  if (view == WindowView::Debugger) debugger().show_source_workspace(is_source);
  view_ = view;
  menuBar()->setVisible(view != WindowView::Lecture);
  if (!has_cluster()) player_->stop();
  pages_->setCurrentWidget(page_in_view());
  if (view == WindowView::Start) show_record();
  if (view == WindowView::Story) story().show_cluster();
  if (view == WindowView::Storage) story().show_storage();
  if (tells_story()) views_->setCurrentWidget(&story());
  if (view == WindowView::Debugger) views_->setCurrentWidget(&debugger());
  tools_->show_debugger_controls(view == WindowView::Debugger);
  if (view == WindowView::Result) views_->setCurrentWidget(&result());
  give_room_to_current(*views_);
  if (!tells_story() && story_ != nullptr) story_->why()->hide();
  place_guide();
  tools_->views()->choose(switch_part_of(this->view()));
  session_->set_detail(view == WindowView::Debugger  ? debugger_detail_
                       : view == WindowView::Storage ? StepGranularity::Storage
                                                     : StepGranularity::Student);
  place_notices();
  main_part()->setFocus();
  follow_question();
  if (view == WindowView::Result) result().look();
}

// Places the guide beside the views if there is room, otherwise below them.
void MainWindow::place_guide() {
  const bool fits = width() >= scaled(theme_, kBesideFrom);
  beside_->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  guide_->set_below(!fits);
  const int wide = whole(theme_, kGuideWidth);
  const auto give_room = [&](QWidget* one, int high) {
    one->setMinimumSize(fits ? QSize(wide, 0) : QSize(0, height() / 4));
    one->setMaximumSize(fits ? QSize(wide, QWIDGETSIZE_MAX) : QSize(QWIDGETSIZE_MAX, high));
  };
  // Outside a lab, the guide gets less height.
  const bool speaks = session_->lab().has_guide();
  give_room(guide_, speaks ? height() * 2 / 5 : height() / 4);
  if (story_ != nullptr) give_room(story_->why(), height() * 2 / 5);
  guide_->set_wanted(tells_story() && (story_ == nullptr || story_->why()->isHidden()));
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  place_guide();
  QMainWindow::resizeEvent(event);
  place_notices();
}

void MainWindow::set_theme(const Theme& theme) {
  theme_ = theme;
  if (lecture_ != nullptr) lecture_->set_theme(theme);
  apply_theme(theme_);
  dress_menu();
  place_guide();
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
  if (story_ != nullptr) story_->set_motion(motion);
  if (lecture_ != nullptr) lecture_->stage()->set_motion(motion);
}

// -- signals from the session

void MainWindow::look_at(const QString& panel) {
  if (panel == u"origin"_s) {
    session_->go_to_origin();
    return;
  }
  if (panel == u"stage"_s) {
    if (tells_story()) show_view(WindowView::Story);
    return;
  }
  const QString name = panel == u"logs"_s ? u"raft-logs"_s : panel;
  if (view_ == WindowView::Debugger) return debugger().raise_panel(name);
  if (view_ != WindowView::Story) show_view(WindowView::Story);
  story().show_inside(name);
}

// A lab's question keeps the focus until it is answered or the user moves it.
void MainWindow::follow_question() {
  if (is_typing()) return;
  if (session_->lab().waits_for_answer()) {
    guide().question()->setFocus(Qt::OtherFocusReason);
  } else if (guide().isAncestorOf(QApplication::focusWidget())) {
    main_part()->setFocus();
  }
}

void MainWindow::refresh_title() {
  const QString lab = session_->lab().title;
  setWindowTitle(lab.isEmpty() ? u"Orrery"_s : QString(lab + u" \u2014 Orrery"_s));
}

}  // namespace orrery::gui
