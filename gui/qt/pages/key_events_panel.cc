#include "gui/qt/pages/key_events_panel.h"

#include <QMouseEvent>
#include <QWheelEvent>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/timeline/key_events_line.h"

namespace orrery::gui {
namespace {

constexpr double kSlimHeight = 40;
constexpr double kDrawnUp = 48;  // above its upper edge

}  // namespace

LandmarksPanel::LandmarksPanel(Session* session, const Theme* theme, QWidget* parent)
    : PicturePanel(
          session, theme,
          [](const Session& told, const Scene& scene) {
            return draw_landmarks(told.timeline(), told.branch_summary(), told.steps(), scene);
          },
          Follow::Nothing, parent) {
  setAccessibleName(phrase("landmarks"));
  set_ground(Color::Page);
  hide_bars();
  fit();
  on_events(this, {QEvent::PaletteChange}, [this] { fit(); });
}

void LandmarksPanel::fit() {
  setFixedHeight(whole(theme(), height_));
}

void LandmarksPanel::set_slim(bool is_slim) {
  set_height(is_slim ? kSlimHeight : kFullHeight);
}

void LandmarksPanel::set_height(double height) {
  height_ = height;
  fit();
}

std::size_t LandmarksPanel::position_under(QMouseEvent* event) {
  const LandmarkScale scale = scale_of(session().timeline(), session().branch_summary(),
                                       session().steps(), viewport()->width());
  return scale.position_at(on_picture(event->position()).x());
}

void LandmarksPanel::mousePressEvent(QMouseEvent* event) {
  using namespace Qt::Literals::StringLiterals;
  PicturePanel::mousePressEvent(event);
  if (event->button() != Qt::LeftButton) return;
  const int item = focused_item();
  const QString command =
      item < 0 ? QString() : q(picture().items[static_cast<std::size_t>(item)].command);
  const QString branch = u"switch "_s;
  if (command.startsWith(branch)) return Q_EMIT branch_chosen(command.mid(branch.size()));
  // A landmark is gone to by a click.
  dragging_ = command.isEmpty();
  if (dragging_) {
    session().scrub(position_under(event));
  } else {
    act_on(item);
  }
}

void LandmarksPanel::mouseMoveEvent(QMouseEvent* event) {
  if (!dragging_) return;
  if (event->position().y() > -scaled(theme(), kDrawnUp)) {
    return session().scrub(position_under(event));
  }
  mouseReleaseEvent(event);
  Q_EMIT drawn_up();
}

void LandmarksPanel::mouseReleaseEvent(QMouseEvent* event) {
  if (dragging_) session().jump(position_under(event));
  dragging_ = false;
}

// Zooming in shows the messages between the main events.
void LandmarksPanel::wheelEvent(QWheelEvent* event) {
  event->accept();
  if (event->angleDelta().y() > 0) Q_EMIT drawn_up();
}

}  // namespace orrery::gui
