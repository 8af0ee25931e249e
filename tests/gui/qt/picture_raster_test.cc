// Tests that painting only what changed gives the pixels of a full repaint, and paints far fewer shapes, and that
// cached sprites look like the shapes themselves.
#include "gui/qt/paint/picture_raster.h"

#include <QPicture>
#include <gtest/gtest.h>

#include "gui/qt/paint/painter.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/base/animation.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

class PartialRepaint : public ::testing::TestWithParam<double> {
 protected:
  void SetUp() override { testing::application(); }

  void expect_full_repaint(PictureRaster& raster, const Picture& picture) {
    painted_ += raster.update(picture, theme_, visible_, GetParam());
    shapes_ += picture.shapes.size();
    QImage full((visible_.size() * GetParam()).toSize(), QImage::Format_RGB32);
    full.setDevicePixelRatio(GetParam());
    full.fill(theme_.color(Color::Card));
    QPainter painter(&full);
    painter.translate(-visible_.topLeft());
    for (const Shape& shape : picture.shapes) paint(painter, shape, theme_);
    painter.end();
    EXPECT_TRUE(raster.image() == full);
  }

  Theme theme_;
  QRectF visible_{0, 0, 560, 360};
  std::size_t painted_ = 0;
  std::size_t shapes_ = 0;
};

TEST_P(PartialRepaint, EqualsAFullOneInEveryViewAndAnimation) {
  Session session;
  session.files().explore();
  std::map<std::string, std::pair<PictureRaster, Picture>> panels;
  for (const char* line :
       {"put /registry/pods/a 1 &", "step", "step 3", "step 9", "step 20", "lease grant 5",
        "partition leader", "run 2s", "step", "crash n1", "back 40"}) {
    ASSERT_TRUE(session.execute(q(line))) << line;
    for (const PictureRow& row : picture_rows()) {
      SCOPED_TRACE(std::string(row.name) + " after " + line);
      auto& [raster, before] = panels[row.name];
      const Picture now = row.draw(session, scene_of(session, theme_, visible_.size(), visible_));
      expect_full_repaint(raster, scene::between(before, now, 0.4));
      expect_full_repaint(raster, now);
      before = now;
    }
  }
  EXPECT_LT(painted_, shapes_ * 2 / 3);
}

TEST_P(PartialRepaint, FollowsTheOrderOfShapesTheThemeAndScrolling) {
  Picture picture;
  picture.circle({40, 40}, 30, Color::Good);
  picture.circle({60, 40}, 30, Color::Bad);
  PictureRaster raster;
  expect_full_repaint(raster, picture);
  EXPECT_EQ(raster.update(picture, theme_, visible_, GetParam()), 0U);
  std::ranges::reverse(picture.shapes);
  expect_full_repaint(raster, picture);
  theme_ = Theme(Theme::Mode::Dark);
  expect_full_repaint(raster, picture);
  visible_.translate(7, 21);
  expect_full_repaint(raster, picture);
  picture.shapes.pop_back();
  expect_full_repaint(raster, picture);
}

int largest_difference(const QImage& one, const QImage& other) {
  int largest = 0;
  for (qsizetype at = 0; at < one.sizeInBytes(); ++at) {
    largest = std::max(largest, std::abs(one.constBits()[at] - other.constBits()[at]));
  }
  return largest;
}

// A recording lays text out again, and starts the dashes of a rounded box at another corner.
bool is_recorded_differently(const Shape& shape) {
  return shape.kind == Shape::Kind::Text || (shape.kind == Shape::Kind::Round && shape.dashed);
}

// A recording has no pixels, so it gets the shapes themselves.
TEST_P(PartialRepaint, SpritesLookLikeTheirShapesInBothThemes) {
  Session session;
  session.files().explore();
  for (const char* line : {"put a 1", "watch a &", "partition leader", "run 2s"})
    ASSERT_TRUE(session.execute(q(line))) << line;
  visible_.translate(3, 5);
  for (const Theme& theme : {Theme(), Theme(Theme::Mode::Dark)}) {
    for (const PictureRow& row : picture_rows()) {
      Picture picture = row.draw(session, scene_of(session, theme, visible_.size(), visible_));
      std::erase_if(picture.shapes, is_recorded_differently);
      PictureRaster raster;
      raster.update(picture, theme, visible_, GetParam());
      QPicture recording;
      QPainter painter(&recording);
      paint(painter, picture, theme, visible_);
      painter.end();
      QImage direct(raster.image().size(), QImage::Format_RGB32);
      direct.fill(theme.color(Color::Card));
      painter.begin(&direct);
      painter.scale(GetParam(), GetParam());
      painter.drawPicture(-visible_.topLeft(), recording);
      painter.end();
      EXPECT_LE(largest_difference(raster.image(), direct), 16) << row.name;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(PixelRatios, PartialRepaint, ::testing::Values(1.0, 1.25, 2.0));

}  // namespace
}  // namespace orrery::gui
