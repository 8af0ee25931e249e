#include "gui/qt/shell/shell.h"

#include <algorithm>

#include <QApplication>
#include <QTreeView>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/pages/violation_banner.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/checks_progress.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/shell/armed_crash_bar.h"
#include "gui/qt/shell/focus_frame.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/session/explainer.h"
#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

WindowShell::WindowShell(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      controls_(new QWidget(this)),
      headline_(new Headline(session, theme, this)),
      banner_(new ViolationBanner(session, theme, this)),
      dock_area_(new DockArea(theme, this)),
      timeline_(new TimelineBar(session, theme, this)),
      console_(new ConsolePanel(session, theme, this)) {
  new_column(this)->addWidget(controls_);
  make_slide_panels();
  auto* column = new_column(controls_);
  add_all(column, {headline_, banner_});
  column->addWidget(dock_area_, 1);
  auto* bars = new_column(nullptr, 8, {8, 0, 8, 8});
  add_all(bars, {new ArmedCrashBar(session, theme, this), timeline_, console_});
  column->addLayout(bars);
  new ChecksProgress(session, theme, timeline_);
  make_picture_panels();
  make_previews_panel();
  make_why_panel();
  make_scenario_panels();
  make_other_panels();
  connect_parts();
  console_->follow_scenario(qobject_cast<PicturePanel*>(panel(q(kScenarioPanel))));
  has_guide_ = session_->lab().has_guide();
  shown_run_ = session_->switcher().current_run().id;
  reset_layout();
  follow_program();
}

void WindowShell::connect_headline() {
  connect(headline_, &Headline::source_requested, this, [this] {
    const std::size_t step = session_->narrator().headline_source_step();
    if (step != session_->position()) session_->jump(step);
    if (covered_plan_ && cover_.answer.empty() && has_place_for(u"source"_s)) return;
    Q_EMIT source_requested();
    if (session_->explainer().headline_link() == nullptr) act_in_source(u"home"_s);
  });
  connect(headline_, &Headline::why_requested, this,
          [this] { why_->isVisible() ? toggle_why() : ask_why(u"why headline"_s); });
  connect(headline_, &Headline::outcomes_requested, this, &WindowShell::toggle_outcomes);
}

void WindowShell::connect_parts() {
  new RefreshCoalescer(
      this, session_,
      {&Session::cursor_moved, &Session::history_changed, &Session::selection_changed,
       &Session::console_changed, &Session::explanation_changed},
      [this] { write_headers(); });
  auto* placement = new RefreshCoalescer(
      this, session_,
      {&Session::cursor_moved, &Session::history_changed, &Session::selection_changed,
       &Session::console_changed, &Session::explanation_changed, &Session::lab_changed},
      [this] { follow_evidence(); });
  connect(dock_area_, &DockArea::plan_changed, this, [placement] { placement->mark(); });
  connect(dock_area_, &DockArea::plan_changed, console_, &ConsolePanel::place_prompt,
          Qt::QueuedConnection);
  connect(headline_, &Headline::evidence_requested, this, &WindowShell::show_offered_evidence);
  for (const auto signal :
       {&Session::history_changed, &Session::runs_changed, &Session::cursor_moved}) {
    connect(session_, signal, this, &WindowShell::follow_program);
  }
  connect(session_, &Session::lab_changed, this, &WindowShell::follow_lab);
  connect(session_, &Session::runs_changed, this, [this] {
    if (std::exchange(shown_run_, session_->switcher().current_run().id) !=
        session_->switcher().current_run().id)
      dock_area_->restore_maximized();
  });
  connect(inspector_, &InspectorPanel::shows, this,
          [this](const QString& item) { dock_area_->set_subtitle(u"inspector"_s, item); });
  connect(dock_area_, &DockArea::link_clicked, this, &WindowShell::follow_link);
  connect(dock_area_, &DockArea::rearranged, this, [this] {
    if (!covered_plan_) rearranged_.insert(layout_);
    follow_closed_panels();
  });
  connect_headline();
  connect(timeline_, &TimelineBar::comparison_requested, this, &WindowShell::compare_with);
  for (const auto signal : {&Session::explanation_changed, &Session::history_changed})
    connect(session_, signal, this, &WindowShell::follow_explainer);
  // Queued, because the dock area also hides a panel while it moves it.
  for (const std::string_view name : {kWhyPanel, kScenarioPanel, kOutcomesPanel}) {
    on_events(panel(q(name)), {QEvent::Hide}, [this] {
      QMetaObject::invokeMethod(this, &WindowShell::follow_closed_panels, Qt::QueuedConnection);
    });
  }
  on_events(why_, {QEvent::Hide}, [this] {
    if (why_->hasFocus())
      QMetaObject::invokeMethod(this, &WindowShell::keep_focus_of_why, Qt::QueuedConnection);
  });
  on_events(this, {QEvent::Resize, QEvent::PaletteChange}, [this] {
    fit_bars();
    if (shows_scenario_ != wants_scenario()) follow_explainer();
  });
  // Queued, because hiding the console inside a change of focus would start another.
  connect(qApp, &QApplication::focusChanged, this, &WindowShell::fit_bars, Qt::QueuedConnection);
}

void WindowShell::set_presenting(bool is_presenting) {
  is_presenting_ = is_presenting;
  fit_bars();
}

void WindowShell::fit_bars() {
  // Below this height, the timeline would leave the picture less than two thirds of the window.
  constexpr double kTimelineFrom = 600;  // units: pixels at 100 %
  timeline_->setVisible(!is_presenting_ || height() >= whole(*theme_, kTimelineFrom));
  // A presenter who tries something needs the prompt.
  console_->set_wanted(!is_presenting_ || !mark_row_->isHidden() ||
                       console_->isAncestorOf(window()->focusWidget()));
}

void WindowShell::toggle_why() {
  if (why_->isVisible()) return session_->explainer().close();
  focus_before_why_ = QApplication::focusWidget();
  raise_panel(q(kWhyPanel));
  why_->setFocus(Qt::OtherFocusReason);
}

void WindowShell::toggle_outcomes() {
  QWidget* map = panel(q(kOutcomesPanel));
  map->isVisible() ? stop_featuring() : raise_panel(q(kOutcomesPanel));
  (map->isVisible() ? map : main_part())->setFocus(Qt::OtherFocusReason);
}

void WindowShell::ask_why(const QString& action) {
  if (!why_->isVisible()) focus_before_why_ = QApplication::focusWidget();
  session_->explainer().apply(action.toStdString());
  raise_panel(q(kWhyPanel));
  why_->setFocus(Qt::OtherFocusReason);
}

// Qt gives the focus of a hidden panel to whichever widget comes next.
void WindowShell::keep_focus_of_why() {
  if (!isVisible()) return;
  if (why_->isVisible()) return why_->setFocus();
  const bool can_return = focus_before_why_ != nullptr && focus_before_why_->isVisible();
  (can_return ? focus_before_why_.data() : main_part())->setFocus();
}

void WindowShell::compare_with(const QString& branch) {
  session_->explainer().apply("why compare " + branch.toStdString());
}

void WindowShell::set_motion(Motion motion) {
  slide_->set_motion(motion);
  for (const auto& [name, face] : dock_area_->faces()) {
    if (auto* picture = qobject_cast<PicturePanel*>(face.widget)) picture->set_motion(motion);
  }
}

bool WindowShell::leave_overlay() {
  if (has_place_for(q(kOutcomesPanel))) {
    session_->scenario_panels().escape();
  } else if (why_->isVisible() || covered_plan_) {
    session_->explainer().close();
  } else if (!dock_area_->maximized().isEmpty()) {
    dock_area_->restore_maximized();
  } else if (console_->shows_transcript()) {
    console_->show_transcript(false);
  } else {
    return false;
  }
  return true;
}

std::vector<QWidget*> WindowShell::focus_ring() const {
  if (!slide_->isHidden()) return {slide_, mark_row_};
  const Area shown = dock_area_->shown_root();
  std::vector<QWidget*> ring;
  for (const Area* stack : stacks_in(shown)) {
    QWidget* front = stack->front.isEmpty() ? nullptr : panel(stack->front);
    if (front != nullptr && !front->isHidden()) ring.push_back(front);
  }
  if (!timeline_->isHidden()) ring.push_back(timeline_);
  ring.push_back(console_->prompt_row());
  return ring;
}

QWidget* WindowShell::main_part() {
  const std::vector<QWidget*> ring = focus_ring();
  for (const QString& name : {u"source"_s, u"next-steps"_s}) {
    const bool is_wanted = name == u"source"_s || dock_area_->opened().contains(name);
    if (is_wanted && std::ranges::find(ring, panel(name)) != ring.end()) return panel(name);
  }
  return ring.front() == panel(q(kScenarioPanel)) ? ring[1] : ring.front();
}

void WindowShell::focus_next_panel(bool is_backward) {
  std::vector<QWidget*> ring = focus_ring();
  if (is_backward) std::ranges::reverse(ring);
  const QWidget* focus = QApplication::focusWidget();
  const auto at = std::ranges::find_if(
      ring, [focus](const QWidget* one) { return one == focus || one->isAncestorOf(focus); });
  QWidget* next = at == ring.end() || at + 1 == ring.end() ? ring.front() : *(at + 1);
  if (next == console_->prompt_row()) console_->set_wanted(true);
  next->setFocus(Qt::TabFocusReason);
  frame_focus();
}

void WindowShell::frame_focus() {
  for (QWidget* part = QApplication::focusWidget(); part != nullptr; part = part->parentWidget()) {
    if (part == timeline_ || part == console_ || qobject_cast<PanelStack*>(part) != nullptr)
      return frame_while_focused(part, theme_);
  }
}

void WindowShell::focus_console() {
  if (!slide_->isHidden()) session_->presenter().apply("marks try");
  console_->set_wanted(true);
  window()->activateWindow();
  console_->line()->setFocus();
}

void WindowShell::type_in_console(const QString& text) {
  PromptLine* line = console_->line();
  line->setText(text);
  focus_console();
  const qsizetype from = text.indexOf(u' ') + 1;
  qsizetype to = text.indexOf(u" --"_s);
  if (to < 0) to = text.endsWith(u" &"_s) ? text.size() - 2 : text.size();
  if (from > 0 && to > from)
    line->setSelection(static_cast<int>(from), static_cast<int>(to - from));
}

}  // namespace orrery::gui
