#include "gui/qt/window/lab_follower.h"

#include "gui/qt/panels/console_panel.h"
#include "gui/qt/window/key_router.h"

namespace orrery::gui {

LabFollower::LabFollower(const WindowContext& context) : WindowPart(context) {
  connect(pages_, &PageStack::shell_created, this, &LabFollower::connect_guide);
  connect(pages_, &PageStack::focus_placed, this, &LabFollower::follow_question);
  connect(session_, &Session::lab_changed, this, [this] {
    const bool speaks = session_->lab().speaks();
    pages_->tools().step()->set_kind(speaks ? Button::Kind::Plain : Button::Kind::Primary);
    // Queued, so that the guide has shown the question.
    QMetaObject::invokeMethod(this, &LabFollower::follow_question, Qt::QueuedConnection);
  });
}

void LabFollower::connect_guide() {
  Guide* guide = &pages_->guide();
  connect(&guide->proof(), &AnswerReveal::changed, this, [this, guide] {
    if (!guide->proof().is_playing()) follow_question();
  });
  connect(guide, &Guide::panel_requested, this, &LabFollower::feature_panel);
  connect(guide, &Guide::layout_requested, this, &LabFollower::show_layout);
}

void LabFollower::show_layout(const QString& name, const QString& panel) {
  const auto choice = find_layout(name.toStdString());
  if (!choice || pages_->shell_view() == WindowView::Lecture) return feature_panel(panel);
  // The user may already be typing the next command.
  PromptLine* line = pages_->shell().console()->line();
  const bool is_in_line = line->hasFocus() && !line->text().isEmpty();
  pages_->show_view(view_of(*choice->layout));
  if (is_in_line) line->setFocus();
  if (!panel.isEmpty() || pages_->shell_view() == WindowView::Overview)
    pages_->shell().feature_panel(panel);
}

// Overview makes room for the panel. The other layouts have a subject of their own, and only raise one that they have.
void LabFollower::feature_panel(const QString& panel) {
  const bool is_spare =
      pages_->shell_view() == WindowView::Overview || pages_->shell_view() == WindowView::Lecture;
  if (is_spare) return pages_->shell().feature_panel(panel);
  if (pages_->shell().has_place_for(panel)) pages_->shell().raise_panel(panel);
}

// A lab's question takes the focus, unless the user is in the middle of a line.
void LabFollower::follow_question() {
  if (!pages_->shows_shell()) return;
  const PromptLine* line = pages_->shell().console()->line();
  if (is_typing() && (!line->hasFocus() || !line->text().isEmpty())) return;
  const bool asks = session_->lab().waits_for_answer();
  // When a question disappears, Qt passes its focus to whichever button comes next.
  const bool has_ended = std::exchange(was_asking_, asks) && !asks;
  if (asks) {
    pages_->guide().question()->setFocus(Qt::OtherFocusReason);
  } else if (has_ended) {
    pages_->main_part()->setFocus();
  }
}

}  // namespace orrery::gui
