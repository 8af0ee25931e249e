#include "gui/qt/lab_guide/hint_list.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

HintList::HintList(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      shown_(new LabText(session, theme, Face::Body, this)),
      next_(new Button(theme, Button::Kind::Link, Icon::Forward, {}, this)) {
  auto* column = new_column(this, 4);
  column->addWidget(shown_);
  next_->setToolTip(phrase("Hints cost no points. Each also checks whether you must go back."));
  connect(next_, &QAbstractButton::clicked, this, [this] { session_->lab_player().show_hint(); });
  hide();
}

void HintList::refresh() {
  const OpenLab& lab = session_->lab();
  const bool is_open =
      lab.task ? lab.task->state != TaskState::State::Done : lab.waits_for_answer();
  setVisible(is_open && lab.hint_count > 0);
  QStringList lines;
  for (const std::string& one : lab.hints)
    lines << phrase("Hint %1: %2").arg(lines.size() + 1).arg(q(one));
  shown_->say(lines.join(u'\n'));
  shown_->setVisible(!lines.isEmpty());
  next_->setVisible(!isHidden());
  next_->set_label(Icon::Forward,
                   phrase("Hint %1 of %2").arg(lab.hints.size() + 1).arg(lab.hint_count));
  if (lab.hints.size() == lab.hint_count) next_->set_label(Icon::Forward, phrase("Hint again"));
}

}  // namespace orrery::gui
