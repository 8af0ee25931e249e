// Tests drags that a change of layout interrupts, or whose release goes to another window.
#include "gui/qt/shell/timeline_bar.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

void press_at(QWidget& widget, QPointF at) {
  QMouseEvent event(QEvent::MouseButtonPress, at, widget.mapToGlobal(at), Qt::LeftButton,
                    Qt::LeftButton, {});
  QCoreApplication::sendEvent(&widget, &event);
}

void move_pointer(QWidget& widget, QPointF to, Qt::MouseButtons held) {
  QMouseEvent event(QEvent::MouseMove, to, widget.mapToGlobal(to), Qt::NoButton, held, {});
  QCoreApplication::sendEvent(&widget, &event);
}

class SplitterDrag : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    theme_.emplace();
    dock_.emplace(&*theme_, nullptr);
    for (const QString& name : {u"a"_s, u"b"_s}) {
      dock_->add(name, {.title = name, .widget = new QWidget});
    }
    dock_->set_plan({.root = row_of({stack_of({u"a"_s}), stack_of({u"b"_s})})});
    dock_->resize(800, 400);
    dock_->show();
  }

  void press() { press_at(*dock_, {400, 200}); }

  // Returns how much wider the first card gets.
  int move_by(int pixels, Qt::MouseButtons held = Qt::LeftButton) {
    const int before = dock_->card_of(u"a"_s)->width();
    move_pointer(*dock_, QPoint(400 + pixels, 200), held);
    return dock_->card_of(u"a"_s)->width() - before;
  }

  std::optional<Theme> theme_;
  std::optional<DockArea> dock_;
};

TEST_F(SplitterDrag, EndsWhenAPanelIsMaximized) {
  press();
  dock_->toggle_maximized(u"a"_s);
  EXPECT_EQ(move_by(50), 0);
}

TEST_F(SplitterDrag, DoesNotBringBackAClosedPanel) {
  press();
  dock_->close_panel(u"b"_s);
  move_by(50);
  EXPECT_EQ(dock_->card_of(u"b"_s), nullptr);
}

TEST_F(SplitterDrag, EndsWhenTheButtonIsNoLongerHeld) {
  press();
  EXPECT_EQ(move_by(50), 50);
  EXPECT_EQ(move_by(100, Qt::NoButton), 0);
}

TEST_F(SplitterDrag, WorksWhenEveryPanelIsEmpty) {
  dock_->set_placement({.absent = {"a", "b"}});
  press();
  EXPECT_EQ(move_by(50), 50);
}

TEST_F(Workspace, ADragOnTheTimelineEndsWhenTheButtonIsNoLongerHeld) {
  run({"until leader != none"});
  QWidget& strip = *shell().timeline()->landmarks()->viewport();
  const std::size_t end = session().position();
  press_at(strip, QPoint(strip.width() / 2, 1));
  move_pointer(strip, QPoint(strip.width() / 4, 1), Qt::LeftButton);
  const std::size_t reached = session().position();
  ASSERT_LT(reached, end);
  move_pointer(strip, QPoint(strip.width() - 1, 1), Qt::NoButton);
  EXPECT_EQ(session().position(), reached);
}

// This run has more events than the timeline can tell apart.
TEST_F(Workspace, TheTimelineKeepsItsScaleUntilThePointerLeaves) {
  for (int i = 0; i < 40; ++i) run({"partition n2", "run 100ms", "heal", "run 100ms"});
  LandmarksPanel& timeline = *shell().timeline()->landmarks();
  const QPoint at(timeline.viewport()->width() / 8, 1);
  press_at(*timeline.viewport(), at);
  const std::size_t reached = session().position();
  move_pointer(*timeline.viewport(), at, Qt::LeftButton);
  EXPECT_EQ(session().position(), reached);
  QEvent leave(QEvent::Leave);
  QCoreApplication::sendEvent(&timeline, &leave);
  press_at(*timeline.viewport(), at);
  EXPECT_NE(session().position(), reached);
}

}  // namespace
}  // namespace orrery::gui
