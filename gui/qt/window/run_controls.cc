#include "gui/qt/window/run_controls.h"

#include <algorithm>

#include <QApplication>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/pages/form_dialog.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/scene/actions/forms.h"
#include "gui/scene/actions/run_until_targets.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct GranularityLabels {
  StepGranularity granularity;
  const char* name;
  const char* description;
};

// From the coarsest to the finest, and then those of one view.
constexpr std::array kGranularities{
    GranularityLabels{StepGranularity::Change, "by event",
                      "Event: a message, a commit, a read, a reply or a fault"},
    GranularityLabels{StepGranularity::Storage, "by write",
                      "Disk write: every event, WAL write, fsync and backend commit"},
    GranularityLabels{StepGranularity::Engineer, "by phase",
                      "Phase: every step of every goroutine"},
    GranularityLabels{StepGranularity::InLogs, "in the logs", "Next change in Raft logs"},
    GranularityLabels{StepGranularity::InRevisions, "in revisions", "Next change in Revisions"},
    GranularityLabels{StepGranularity::InWatchers, "in watchers", "Next change in Watcher groups"},
    GranularityLabels{StepGranularity::InTree, "in the tree", "Next change in Interval tree"}};

}  // namespace

RunControls::RunControls(const WindowContext& context) : WindowPart(context) {
  make_goals();
  connect_tools();
  connect(session_, &Session::drafted, this, &RunControls::draft);
  for (const auto signal : {&Session::explanation_changed, &Session::cursor_moved})
    connect(session_, signal, this, &RunControls::follow_line_in_form, Qt::QueuedConnection);
  connect(pages_, &PageStack::view_changed, this, &RunControls::follow_view);
}

void RunControls::connect_tools() {
  connect(pages_->tools().back(), &QAbstractButton::clicked, this, &RunControls::step_back);
  connect(pages_->tools().step(), &QAbstractButton::clicked, this, &RunControls::step);
  connect(pages_->tools().play(), &QAbstractButton::clicked, player_, &Player::toggle);
  connect(pages_->tools().speed(), &QAbstractButton::clicked, this, &RunControls::show_speeds);
  connect(pages_->tools().reverse(), &QAbstractButton::clicked, this,
          [this] { run_by_hand(u"reverse-continue"_s); });
  // In a lab, a bare `continue` means "next part".
  connect(pages_->tools().continue_button(), &QAbstractButton::clicked, this,
          [this] { run_by_hand(u"continue within 10s"_s); });
  connect(pages_->tools().granularity(), &QAbstractButton::clicked, this,
          &RunControls::show_granularity_menu);
  connect(&pages_->tools(), &ToolBar::form_requested, this, &RunControls::show_form);
  connect(pages_->tools().run_to(), &QAbstractButton::clicked, this, &RunControls::show_goals);
  connect(player_, &Player::changed, this,
          [this] { pages_->tools().show_playing(player_->is_playing()); });
  const auto show_speed = [this] {
    pages_->tools().show_speed(kPlaySpeeds.at(static_cast<std::size_t>(player_->speed())));
  };
  connect(player_, &Player::speed_changed, this, show_speed);
  show_speed();
  player_->wait_while([this] {
    return QApplication::activePopupWidget() != nullptr ||
           QApplication::activeModalWidget() != nullptr || (form_ != nullptr && form_->isVisible());
  });
}

void RunControls::step() {
  player_->stop();
  if (!pages_->shell().step_in_view("step")) session_->stepper().step();
}

void RunControls::step_back() {
  player_->stop();
  if (!pages_->shell().step_in_view("back")) session_->stepper().back();
}

// In the past it follows the recorded steps, as Step does, instead of starting a branch.
void RunControls::step_one_phase() {
  run_by_hand(session_->timeline().at_tip() ? u"step phase"_s : u"forward"_s);
}

void RunControls::run_by_hand(const QString& line) {
  player_->stop();
  session_->attempt(line);
}

void RunControls::draft(const QString& line) {
  pages_->return_to_shell();
  pages_->shell().type_in_console(line);
}

// Crashes the member that would take the selected step or receive the selected message.
void RunControls::crash_before_selected() {
  const NextRow* row = pages_->shell().next_steps()->chosen();
  const std::uint32_t member = row == nullptr ? session_->selected().member : row->ref.member;
  session_->execute(u"crash n"_s + q(member == 0 ? session_->shown_member() : member));
}

void RunControls::show_form(const QString& id) {
  if (session_->is_busy()) return;
  session_->scenario_panels().apply(kOpenFormAction);
  auto form = make_form(id.toStdString(), session_->timeline(), session_->selected());
  if (!form) return notices_->complain(form.error());
  if (form_ != nullptr) form_->close();
  pages_->return_to_shell();
  // While the run plays, a request is there to be watched, and must not skip to its response.
  const auto background = std::ranges::find(form->fields, "background", &FormField::name);
  if (player_->is_playing() && background != form->fields.end()) background->value = "1";
  FormValues values = form_memory_.recall(*form, session_->selected());
  auto* dialog =
      new FormDialog(*std::move(form), std::move(values), session_, &appearance_->theme(), window_);
  connect(dialog, &QDialog::accepted, this, [this, dialog] {
    form_memory_.remember(dialog->form(), dialog->values());
    pages_->shell().console()->show_answer();
  });
  show_dialog(dialog);
}

void RunControls::follow_line_in_form() {
  constexpr const char* kLineProperty = "line";
  const std::uint64_t line = session_->scenario_panels().line_in_form();
  const bool is_open = form_ != nullptr && form_->isVisible();
  if (session_->is_busy() || line == (is_open ? form_->property(kLineProperty).toULongLong() : 0))
    return;
  if (is_open) form_->close();
  std::optional<Form> form = session_->scenario_panels().line_form();
  if (!form) return;
  auto* dialog = new FormDialog(*std::move(form), {}, session_, &appearance_->theme(), window_);
  dialog->set_changes_line();
  dialog->setProperty(kLineProperty, static_cast<qulonglong>(line));
  connect(dialog, &QDialog::rejected, this, [this, line] {
    ScenarioPanels& panels = session_->scenario_panels();
    if (panels.line_in_form() == line) panels.apply(kCancelLineAction);
  });
  show_dialog(dialog);
}

void RunControls::show_dialog(QDialog* dialog) {
  form_ = dialog;
  const QWidget* below = pages_->content();
  form_->move(below->mapToGlobal(QPoint((below->width() - form_->width()) / 2, 8)));
  form_->show();
  form_->activateWindow();
}

StepGranularity RunControls::granularity(WindowView layout) const {
  const auto chosen = granularities_.find(layout);
  return chosen == granularities_.end() ? layout_of(layout)->granularity : chosen->second;
}

void RunControls::set_granularity(WindowView layout, StepGranularity size) {
  granularities_[layout] = size;
  if (pages_->view() == layout) follow_view();
}

void RunControls::follow_view() {
  if (!pages_->shows_shell()) return player_->stop();
  const StepGranularity size = granularity(pages_->view());
  pages_->tools().show_granularity(
      phrase(std::ranges::find(kGranularities, size, &GranularityLabels::granularity)->name));
  session_->narrator().set_detail(size);
}

void RunControls::show_granularity_menu() {
  auto* menu = new_popup(window_);
  for (const GranularityLabels& row : kGranularities) {
    QAction* action = menu->addAction(phrase(row.description), this, [this, &row] {
      set_granularity(pages_->shell_view(), row.granularity);
    });
    action->setCheckable(true);
    action->setChecked(row.granularity == granularity(pages_->shell_view()));
  }
  constexpr std::size_t kMaxListed = 20;
  const std::vector<SmallerStep> steps = session_->narrator().smaller_steps();
  menu->addSeparator();
  QMenu* minor = menu->addMenu(phrase("Minor steps before this one"));
  minor->setEnabled(!steps.empty());
  for (std::size_t i = 0; i < steps.size() && i < kMaxListed; ++i) {
    minor->addAction(without_mnemonics(q(steps[i].description)), this,
                     [this, at = steps[i].position] { session_->jump(at); });
  }
  if (steps.size() > kMaxListed)
    minor->addAction(phrase("and %1 more").arg(steps.size() - kMaxListed))->setEnabled(false);
  drop_down(*menu, *pages_->tools().granularity());
}

void RunControls::make_goals() {
  goals_ = new QMenu(phrase("Run to"), window_);
  goals_->addAction(phrase("the next notable event"), this,
                    [this] { session_->stepper().step_notable(); });
  goals_->addAction(phrase("the next event marked on the timeline"), this,
                    [this] { session_->stepper().step_to(narration::Rank::Landmark); });
  for (const scene::RunUntilTarget& goal : scene::goals()) {
    goals_->addAction(phrase(goal.label), this, [this, &goal] {
      session_->attempt(q(goal.line(session_->world(), session_->shown_member())));
    });
    if (goal.ends_group) goals_->addSeparator();
  }
  goals_->addAction(phrase("a custom condition\u2026"), this,
                    [this] { draft(QString::fromLatin1(scene::kOwnGoal)); });
  for (const QAction* goal : goals_->actions())
    connect(goal, &QAction::triggered, player_, &Player::stop);
}

void RunControls::show_goals() {
  auto* menu = new_popup(window_);
  menu->addAction(phrase("Run to"))->setEnabled(false);
  menu->addActions(goals_->actions());
  drop_down(*menu, *pages_->tools().continue_button());
}

void RunControls::show_speeds() {
  auto* menu = new_popup(window_);
  int speed = 0;
  for (const PlaySpeed& one : kPlaySpeeds) {
    QAction* action = menu->addAction(phrase("%1 speed").arg(q(one.label)), this,
                                      [this, speed] { player_->set_speed(speed); });
    action->setCheckable(true);
    action->setChecked(speed++ == player_->speed());
  }
  drop_down(*menu, *pages_->tools().speed());
}

}  // namespace orrery::gui
