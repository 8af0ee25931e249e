#include "gui/qt/lab_guide/condition_list.h"

#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/code_label.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

ConditionList::ConditionList(const Theme* theme, QWidget* parent)
    : QWidget(parent), theme_(theme), column_(new_column(this, 3)) {}

void ConditionList::show_conditions(const std::vector<course::GoalCondition>& conditions) {
  column_->setContentsMargins(whole(*theme_, 22), 2, 0, 0);
  setVisible(!conditions.empty());
  if (shown_ == conditions) return;
  shown_ = conditions;
  qDeleteAll(rows_);
  rows_.clear();
  for (const course::GoalCondition& one : shown_) {
    auto* row = new MarkedLabel(theme_, Face::Label, Color::Text, this);
    row->say(q(one.name));
    row->setAccessibleDescription(one.holds ? phrase("holds") : phrase("does not hold"));
    column_->addWidget(row);
    row->show();
    rows_.push_back(row);
  }
  update();
}

void ConditionList::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const double radius = scaled(*theme_, 6.5);
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const QPointF center(radius + 1, rows_[i]->y() + rows_[i]->fontMetrics().height() / 2.0);
    const bool holds = shown_[i].holds;
    painter.setPen(QPen(theme_->color(holds ? Color::Good : Color::Muted), 1.3));
    painter.setBrush(theme_->color(holds ? Color::Good : Color::Page));
    painter.drawEllipse(center, radius, radius);
    if (holds) {
      paint_icon(painter, Icon::Check, square_at(center, radius * 1.4), theme_->color(Color::Page),
                 2);
    }
  }
}

}  // namespace orrery::gui
