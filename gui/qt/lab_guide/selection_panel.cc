#include "gui/qt/lab_guide/selection_panel.h"

#include <utility>

#include <QMouseEvent>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/stage/selection.h"

namespace orrery::gui {

SelectionPanel::SelectionPanel(Session* session, const Theme* theme, QWidget* parent)
    : PicturePanel(
          session, theme, [](const Session&, const Scene& scene) { return draw_selection(scene); },
          Follow::Nothing, parent) {
  setAccessibleName(phrase("actions for the selection"));
  hide_bars();
  hide();
  connect(session, &Session::selection_changed, this, &SelectionPanel::mark);
  connect(session, &Session::cursor_moved, this, &SelectionPanel::mark);
}

void SelectionPanel::set_suppressed(bool is_suppressed) {
  if (std::exchange(is_suppressed_, is_suppressed) != is_suppressed) mark();
}

// Coalesces the signals of one action. It must update while hidden, because it decides its own visibility.
void SelectionPanel::mark() {
  if (posted_) return;
  posted_ = true;
  QMetaObject::invokeMethod(this, [this] { fit(); }, Qt::QueuedConnection);
}

void SelectionPanel::fit() {
  posted_ = false;
  is_empty_ =
      is_suppressed_ || session().selected().kind == Ref::Kind::Nothing || picture().items.empty();
  if (!is_empty_) setFixedHeight(static_cast<int>(picture().size.height()) + 1);
  setVisible(!is_empty_);
  Q_EMIT changed();
}

// Its items are the rows of the table, in their order.
bool SelectionPanel::act_on(int row) {
  const Choices choices = choices_for(session().world(), session().selected());
  if (row < 0 || row >= static_cast<int>(choices.rows.size())) return false;
  return session().take(choices.rows[static_cast<std::size_t>(row)]);
}

void SelectionPanel::mousePressEvent(QMouseEvent* event) {
  if (event->button() == Qt::LeftButton) act_on(item_under(event->position()));
}

void SelectionPanel::resizeEvent(QResizeEvent* event) {
  PicturePanel::resizeEvent(event);
  mark();
}

}  // namespace orrery::gui
