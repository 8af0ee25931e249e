#include "tests/gui/figure/figure_still.h"

#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr double kStillTitleHeight = 28;
constexpr double kStillMargin = 10;

void add_pane(scene::Picture& still, const FigurePane& pane, double left) {
  const scene::Rect line(left + kStillMargin, 0, pane.picture.size.width() - 2 * kStillMargin,
                         kStillTitleHeight);
  const double title = scene::svg_measurer().width(pane.title, scene::Face::LabelStrong);
  still.text(line, pane.title, scene::Color::Text, scene::Face::LabelStrong);
  scene::Rect at = line.adjusted(title + kStillMargin, 0, 0, 0);
  const auto [lines, face] = scene::fit_subtitle(scene::svg_measurer(), pane.picture.subtitle,
                                                 scene::Face::Label, at.width());
  if (lines.size() > 1) at.set_height(at.height() / 2);
  for (const std::string& one : lines) {
    still.text(at, one, scene::Color::Muted, face);
    at.translate(0, at.height());
  }
  for (scene::Shape shape : pane.picture.shapes) {
    shape.at.translate(left, kStillTitleHeight);
    still.shapes.push_back(shape);
  }
}

}  // namespace

std::string still_of(const Figure& figure) {
  const scene::Metrics metrics{.measurer = &scene::svg_measurer()};
  const double bottom = kStillTitleHeight + figure.definition().height;
  scene::Picture still;
  double left = 0;
  for (const FigurePane& pane : figure.draw(kStillWidth, metrics)) {
    if (left > 0) still.box(scene::Rect(left - kPaneGap / 2, 0, 1, bottom), scene::Color::Line);
    add_pane(still, pane, left);
    left += pane.picture.size.width() + kPaneGap;
  }
  still.box(scene::Rect(0, bottom, kStillWidth, 1), scene::Color::Line);
  const double caption =
      scene::WordWrapper(still, metrics)
          .write({kStillMargin, bottom + kStillMargin}, kStillWidth - 2 * kStillMargin,
                 figure.caption(), scene::Color::Text, scene::Face::BodyMedium);
  still.size = scene::Size(kStillWidth, bottom + caption + 2 * kStillMargin);
  return scene::to_svg(still, figure.caption(),
                       text(R"( data-views-height="{}")", static_cast<int>(bottom)));
}

}  // namespace orrery::gui
