#include "tests/gui/figure/figure_still.h"

#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr double kStillTitleHeight = 28;
constexpr double kStillMargin = 10;

void add_pane(scene::Picture& still, const FigurePane& pane, double left, double top) {
  const scene::Rect line(left + kStillMargin, top, pane.picture.size.width() - 2 * kStillMargin,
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
    shape.at.translate(left, top + kStillTitleHeight);
    still.shapes.push_back(shape);
  }
}

double views_height(const Figure& figure) {
  return kStillTitleHeight + figure.definition().height;
}

// These two add to the bottom of the still.
void add_views(scene::Picture& still, const Figure& figure) {
  const double top = still.size.height();
  const double height = views_height(figure);
  double left = 0;
  for (const FigurePane& pane : figure.draw(kStillWidth, {.measurer = &scene::svg_measurer()})) {
    if (left > 0) still.box(scene::Rect(left - kPaneGap / 2, top, 1, height), scene::Color::Line);
    add_pane(still, pane, left, top);
    left += pane.picture.size.width() + kPaneGap;
  }
  still.box(scene::Rect(0, top + height, kStillWidth, 1), scene::Color::Line);
  still.size = scene::Size(kStillWidth, top + height + kStillMargin);
}

void add_caption(scene::Picture& still, const std::string& caption) {
  const scene::Metrics metrics{.measurer = &scene::svg_measurer()};
  const double top = still.size.height();
  const double height = scene::WordWrapper(still, metrics)
                            .write({kStillMargin, top}, kStillWidth - 2 * kStillMargin, caption,
                                   scene::Color::Text, scene::Face::BodyMedium);
  still.size = scene::Size(kStillWidth, top + height + kStillMargin);
}

}  // namespace

std::string still_of(const Figure& figure, StillParts parts) {
  scene::Picture still;
  still.size = scene::Size(kStillWidth, 0);
  add_views(still, figure);
  add_caption(still, figure.caption());
  if (parts == StillParts::WholeStory) {
    Figure story = figure;
    for (const FigureControl& step : figure.controls()) {
      if (!story.use(step.index)) break;
      add_caption(still, text("{}. {}", step.index + 1, story.caption()));
    }
    still.box(scene::Rect(0, still.size.height(), kStillWidth, 1), scene::Color::Line);
    add_views(still, story);
  }
  return scene::to_svg(still, figure.caption(),
                       text(R"( data-views-height="{}")", static_cast<int>(views_height(figure))));
}

}  // namespace orrery::gui
