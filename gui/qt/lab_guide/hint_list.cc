#include "gui/qt/lab_guide/hint_list.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/guide_controls.h"

namespace orrery::gui {

HintList::HintList(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      shown_(new LabText(session, theme, Face::Body, this)),
      next_(new Button(theme, Button::Kind::Link, Icon::Forward, {}, this)) {
  auto* column = new_column(this, 4);
  column->addWidget(shown_);
  next_->setToolTip(q(kHintNote));
  connect(next_, &QAbstractButton::clicked, this, [this] { session_->lab_player().show_hint(); });
  hide();
}

void HintList::refresh() {
  const OpenLab& lab = session_->lab();
  const std::string label = guide_controls(lab).hint;
  setVisible(!label.empty());
  QStringList lines;
  for (const std::string& one : lab.hints)
    lines << phrase("Hint %1: %2").arg(lines.size() + 1).arg(q(one));
  shown_->say(lines.join(u'\n'));
  shown_->setVisible(!lines.isEmpty());
  next_->setVisible(!isHidden());
  next_->set_label(Icon::Forward, q(label));
}

}  // namespace orrery::gui
