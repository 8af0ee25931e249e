#include "gui/qt/lab_guide/task_card.h"

#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// Up to this lab, tasks can be done with buttons.
constexpr int kFirstSteps = 3;

}  // namespace

TaskCard::TaskCard(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      head_(new WrappedLabel(theme, Face::LabelStrong, Color::Muted, this)),
      words_(new LabText(session, theme, Face::BodyStrong, this)),
      operations_(new ActionButtons(session, theme, this)),
      expected_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      state_(new WrappedLabel(theme, Face::Body, Color::Text, this)),
      closing_(new LabText(session, theme, Face::Body, this)),
      to_done_(new Button(theme, Button::Kind::Link, Icon::Back, {}, this)),
      again_(new Button(theme, Button::Kind::Link, Icon::Restart, phrase("Start this part again"),
                        this)),
      show_me_(new Button(theme, Button::Kind::Link, Icon::Play,
                          phrase("Show me (forfeits the points)"), this)) {
  auto* column = new_column(this, 8, {16, 14, 16, 12});
  add_all(column, {head_, words_, expected_, operations_, state_, closing_});
  auto* ways = new Flow(nullptr, 4, 2);
  add_all(ways, {to_done_, again_, show_me_});
  column->addLayout(ways);
  show_me_->setToolTip(phrase("Plays the reference solution. This attempt then earns no points."));
  connect(again_, &QAbstractButton::clicked, this, [this] { session_->begin_task_again(); });
  connect(show_me_, &QAbstractButton::clicked, this, [this] { session_->show_way(); });
  connect(to_done_, &QAbstractButton::clicked, this, [this] { session_->return_to_done(); });
  hide();
}

QString TaskCard::state_words(const OpenLab& lab) const {
  if (!lab.task) return {};
  switch (lab.task->state) {
    case TaskState::State::Free:
      return phrase("This task is not checked. Continue when you are ready.");
    case TaskState::State::Done: return phrase("Done: this is what the task asks for.");
    case TaskState::State::Undone:
      return phrase("The task's goal was met at step %1, but is not met at the current step.")
          .arg(lab.task->done_at.position);
    case TaskState::State::Open: break;
  }
  return lab.task->is_left
             ? phrase("Not done yet: the task's goal is not met. Keep trying, or skip the task.")
             : QString();
}

void TaskCard::refresh(const QString& expected) {
  const OpenLab& lab = session_->lab();
  setVisible(lab.task || (lab.shows_way && !lab.given.isEmpty()));
  if (!lab.task && !lab.shows_way) return;
  is_done_ = lab.task && lab.task->state == TaskState::State::Done;
  head_->setText(lab.task ? phrase("Your turn") : phrase("Reference solution"));
  words_->say(lab.given);
  const bool is_first = lab.number != 0 && lab.number <= kFirstSteps && lab.task && !is_done_;
  operations_->show_operations(is_first ? operations_in(lab.given) : std::vector<OfferedAction>());
  expected_->setText(expected.isEmpty()
                         ? QString()
                         : phrase("Your prediction: %1. Complete the task to check it.")
                               .arg(without_marks(expected)));
  expected_->setVisible(!expected.isEmpty());
  state_->setText(state_words(lab));
  state_->set_color(is_done_ ? Color::Good : Color::Text);
  state_->setVisible(!state_->text().isEmpty());
  closing_->say(lab.task ? q(lab.task->closing) : QString());
  closing_->setVisible(!closing_->words().isEmpty());
  const bool was_done = lab.task && lab.task->state == TaskState::State::Undone;
  to_done_->setVisible(was_done);
  if (was_done) {
    to_done_->set_words(Icon::Back, phrase("Back to step %1").arg(lab.task->done_at.position));
  }
  show_me_->setVisible(lab.task && !is_done_);
  update();
}

void TaskCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_box(painter, inside_of(this, 1), 10,
            theme_->color(is_done_ ? Color::AddedTint : Color::Page));
}

}  // namespace orrery::gui
