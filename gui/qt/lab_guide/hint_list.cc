#include "gui/qt/lab_guide/hint_list.h"

#include <array>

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
  column->addWidget(next_, 0, Qt::AlignLeft);
  next_->setToolTip(phrase("Hints cost no points."));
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
  const std::array kinds{phrase("Hint 1: where to look"), phrase("Hint 2: what to do"),
                         phrase("Hint 3: the commands")};
  const std::size_t next = lab.hints.size();
  next_->setVisible(next < lab.hint_count);
  const bool is_named = lab.hint_count == kinds.size() && next < kinds.size();
  next_->set_label(Icon::Forward, is_named ? kinds[next] : phrase("Hint %1").arg(next + 1));
}

}  // namespace orrery::gui
