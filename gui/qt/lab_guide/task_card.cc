#include "gui/qt/lab_guide/task_card.h"

#include <algorithm>

#include <QEvent>
#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/guide_controls.h"

namespace orrery::gui {
namespace {

// Up to this lab, tasks can be done with buttons.
constexpr int kFirstSteps = 3;

}  // namespace

GoalCard::GoalCard(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      scroll_(new QScrollArea(this)),
      page_(new QWidget(this)),
      head_(new Label(theme, Face::LabelStrong, Color::Accent, this)),
      state_(new WrappedLabel(theme, Face::LabelStrong, Color::Text, this)),
      text_label_(new LabText(session, theme, Face::Body, this)),
      conditions_(new ConditionList(theme, this)) {
  add_all(new_column(page_, 4, {10, 6, 8, 6}), {head_, state_, text_label_, conditions_});
  let_scroll_on_ground(*scroll_, page_);
  scroll_->setFocusPolicy(Qt::NoFocus);
  new_column(this, 0, {2, 2, 2, 2})->addWidget(scroll_);
  setAccessibleName(phrase("goal"));
  hide();
}

void GoalCard::refresh() {
  const OpenLab& lab = session_->lab();
  const GuideControls controls = guide_controls(lab);
  setVisible(!controls.goal_heading.empty());
  is_done_ = lab.task && lab.task->state == TaskState::State::Done;
  head_->setText(q(controls.goal_heading));
  conditions_->show_conditions(lab.task ? lab.task->conditions
                                        : std::vector<course::GoalCondition>());
  text_label_->say(lab.given);
  // The closing text needs the room more than a task that is done.
  text_label_->setVisible(!is_done_ || lab.task->closing.empty());
  state_->setText(q(controls.goal_state));
  state_->set_color(is_done_ ? Color::Good : Color::Text);
  state_->setVisible(!state_->text().isEmpty());
  head_->setVisible(state_->isHidden());
  update();
}

void GoalCard::fit(int width, int max_height) {
  page_->layout()->invalidate();
  const int needed = page_->layout()->heightForWidth(width - 4) + 4;
  // A bar that came by itself would narrow the text, which then needs the bar.
  scroll_->setVerticalScrollBarPolicy(needed > max_height ? Qt::ScrollBarAlwaysOn
                                                          : Qt::ScrollBarAlwaysOff);
  setFixedHeight(std::max(0, std::min(max_height, needed)));
}

void GoalCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_box(painter, inside_of(this, 1), 8,
            theme_->color(is_done_ ? Color::AddedTint : Color::SelectedTint),
            QPen(theme_->color(is_done_ ? Color::Good : Color::Accent), 1.5));
}

TaskCard::TaskCard(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      action_buttons_(new ActionButtons(session, theme, this)),
      expected_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      closing_(new LabText(session, theme, Face::Body, this)),
      to_line_(new Button(theme, Button::Kind::Link, Icon::Forward, {}, this)),
      to_done_(new Button(theme, Button::Kind::Link, Icon::Back, {}, this)),
      again_(new Button(theme, Button::Kind::Link, Icon::Restart, {}, this)),
      show_me_(new Button(theme, Button::Kind::Link, Icon::Play, {}, this)),
      skip_(new Button(theme, Button::Kind::Link, Icon::Forward, {}, this)) {
  auto* column = new_column(this, 8);
  add_all(column, {action_buttons_, expected_, closing_});
  auto* ways = new Flow(nullptr, 4, 2);
  add_all(ways, {to_line_, show_me_, skip_});
  column->addLayout(ways);
  show_me_->setToolTip(q(kSolutionNote));
  show_me_->installEventFilter(this);
  connect(again_, &QAbstractButton::clicked, this,
          [this] { session_->lab_player().begin_task_again(); });
  connect(show_me_, &QAbstractButton::clicked, this, [this] { session_->lab_player().show_way(); });
  connect(to_done_, &QAbstractButton::clicked, this,
          [this] { session_->lab_player().follow_advice(); });
  hide();
}

// The link can appear where an answer was just clicked, and a double click there must not cost the points.
bool TaskCard::eventFilter(QObject* /*watched*/, QEvent* event) {
  return event->type() == QEvent::MouseButtonDblClick;
}

void TaskCard::refresh(const QString& expected) {
  const OpenLab& lab = session_->lab();
  const GuideControls controls = guide_controls(lab);
  const auto offer = [](Button* button, Icon icon, const std::string& label) {
    button->set_label(icon, q(label));
    button->setVisible(!label.empty());
  };
  setVisible(lab.task || lab.shows_way);
  const bool goes_back =
      lab.task && (lab.task->dead_end || lab.task->state == TaskState::State::Undone);
  offer(to_done_, goes_back ? Icon::Back : Icon::Forward, controls.advice);
  offer(again_, Icon::Restart, controls.restart);
  offer(to_line_, Icon::Forward, controls.faulty_line);
  offer(skip_, Icon::Forward, controls.skip_task);
  offer(show_me_, Icon::Play, controls.show_solution);
  if (!lab.task && !lab.shows_way) return;
  const bool is_done = lab.task && lab.task->state == TaskState::State::Done;
  const bool is_first = lab.number != 0 && lab.number <= kFirstSteps && lab.task && !is_done;
  action_buttons_->show_actions(is_first ? actions_in(lab.given) : std::vector<OfferedAction>());
  expected_->setText(expected.isEmpty()
                         ? QString()
                         : phrase("Your prediction: %1. Complete the task to check it.")
                               .arg(without_marks(expected)));
  expected_->setVisible(!expected.isEmpty());
  closing_->say(is_done ? q(lab.task->closing) : QString());
  closing_->setVisible(!closing_->source_text().isEmpty());
}

}  // namespace orrery::gui
