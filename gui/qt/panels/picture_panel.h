// PicturePanel: a widget that shows one view's picture of the session, and lets its items be pointed at.
//   used by: main window    uses: picture.h, Session
//   ideas:   all custom views are this one class with another draw function. Signals of the session only mark it
//            stale; it draws when it is seen and once per frame, so hidden panels cost nothing. Click or arrow keys
//            choose an item, Enter or a double click acts, Ctrl-C copies the text twin. What has the focus is a
//            thing, not a place in a list: it stays when others come and go, and when it is gone nothing takes its
//            place.
#pragma once

#include <functional>

#include <QAbstractScrollArea>
#include <QVariantAnimation>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/session.h"

namespace orrery::gui {

using Draw = std::function<Picture(const Session& session, const Scene& scene)>;

// What a draw function gets to see of the session.
Scene scene_of(const Session& session, const Theme& theme, QSizeF room, const QRectF& visible);

// How a panel comes from one picture to the next, where its view names parts (animation.h).
enum class Motion : std::uint8_t {
  None,   // for pictures that are saved, and tests
  Moves,  // for a moment; the next press ends it
  Rings,  // nothing moves: what has changed is ringed for a second
};

class PicturePanel : public QAbstractScrollArea {
  Q_OBJECT

 public:
  using Follow = scene::Follow;

  PicturePanel(Session* session, const Theme* theme, Draw draw, Follow follow, QWidget* parent);

  // What lies behind the picture.
  void set_ground(Color ground) { ground_ = ground; }
  void hide_bars();
  // On the stage Up and Down alone go from thing to thing, and a click beside all of them chooses nothing.
  void set_stage(bool is_stage) { is_stage_ = is_stage; }
  bool is_stage() const { return is_stage_; }

  // What it shows is no longer so, for a reason that the session doesn't know.
  void stale();
  const Picture& picture();
  int focused_item() const { return focused_; }
  // As a click on it does; -1 = on nothing.
  void choose(int item) { focus(item); }
  // Acts as Enter on the item does. False = the item has no command.
  virtual bool act_on(int item);
  void set_motion(Motion motion) { motion_ = motion; }
  QRect area_on_screen(int item);

 Q_SIGNALS:
  // -1 = nothing is any more.
  void chosen(int item);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void scrollContentsBy(int dx, int dy) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  bool viewportEvent(QEvent* event) override;
  QSize sizeHint() const override { return {320, 200}; }

  QPointF on_picture(QPointF at) const;
  // -1 = none.
  int item_under(QPointF at);
  Session& session() { return *session_; }
  const Theme& theme() const { return *theme_; }

 private:
  void refresh();
  void update_bars();
  void find_focus();
  bool is_marked_as_chosen() const;
  void begin_motion();
  void end_motion();
  const Picture& moment();
  QPointF origin() const;
  void focus(int item);
  void press(int item, Qt::KeyboardModifiers modifiers);
  // False: the key is not for choosing.
  bool choose_by_key(int key);

  Session* session_;
  const Theme* theme_;
  Draw draw_;
  Follow follow_;
  Picture picture_;
  bool fresh_ = false;
  bool follow_due_ = true;
  int focused_ = -1;
  Item focus_;     // as it was when it got it
  int place_ = 0;  // of the last one that had it: where the arrows go on when it is gone
  int pressed_ = -1;
  bool came_by_key_ = true;  // the focus
  Color ground_ = Color::Card;
  bool is_stage_ = false;
  Motion motion_ = Motion::None;
  bool cursor_moved_ = false;  // since the picture was made
  Picture before_;             // where the motion began
  Picture moment_;             // in the middle of it
  QVariantAnimation way_;
};

// The timeline is dragged: everything between the lanes is a handle.
class TimelinePanel : public PicturePanel {
 public:
  TimelinePanel(Session* session, const Theme* theme, QWidget* parent);

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  std::size_t position_under(QMouseEvent* event);

  bool dragging_ = false;
};

}  // namespace orrery::gui
