#include "tests/gui/figure/figure_still.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/diagram/band_places.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr double kStillTitleHeight = 28;
constexpr double kStillMargin = 10;

// Returns the pane's height.
double add_pane(scene::Picture& still, const FigurePane& pane, double left, double top) {
  const double heading = pane.title.empty() ? 0 : kStillTitleHeight;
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
    shape.at.translate(left, top + heading);
    still.shapes.push_back(shape);
  }
  return heading + pane.picture.size.height();
}

// These two add to the bottom of the still.
void add_drawings(scene::Picture& still, const std::vector<FigurePane>& panes) {
  const double top = still.size.height();
  double left = 0;
  double height = 0;
  for (const FigurePane& pane : panes) {
    if (!pane.code.empty()) continue;
    height = std::max(height, add_pane(still, pane, left, top));
    if (left > 0) still.box(scene::Rect(left - kPaneGap / 2, top, 1, height), scene::Color::Line);
    left += pane.picture.size.width() + kPaneGap;
  }
  still.size.set_height(top + height);
}

void add_caption(scene::Picture& still, const std::string& label, const std::string& caption) {
  const scene::Metrics metrics{.measurer = &scene::svg_measurer()};
  scene::WordWrapper wrapper(still, metrics);
  const double left = label.empty() ? kStillMargin : 156;
  const double width = kStillWidth - left - kStillMargin;
  const double label_width = left - 2 * kStillMargin;
  const double top = still.size.height();
  const double height =
      kStillMargin +
      std::max(wrapper.height(caption, scene::Face::Body, width),
               label.empty() ? 0 : wrapper.height(label, scene::Face::BodyStrong, label_width));
  still.box(scene::Rect(0, top, kStillWidth, height), scene::Color::Page);
  still.box(scene::Rect(0, top, kStillWidth, 1), scene::Color::Line);
  if (!label.empty()) {
    wrapper.write({kStillMargin, top + kStillMargin / 2}, label_width, label, scene::Color::Accent,
                  scene::Face::BodyStrong);
  }
  wrapper.write({left, top + kStillMargin / 2}, width, caption, scene::Color::Text,
                scene::Face::Body);
  still.size.set_height(std::ceil(top + height));
}

struct StillStep {
  std::string label;
  FigureFrame frame;
  bool is_drawn = false;
};

std::vector<StillStep> steps_of_still(Figure figure) {
  const FigureDefinition definition = figure.definition();
  std::vector<StillStep> out{{"Start", figure.frame(), definition.start.is_in_still}};
  std::size_t cause = 0;
  for (const FigureControl& control : figure.controls()) {
    const FigureBlock& block = definition.controls[control.index];
    if (block.kind == FigureBlock::Kind::Switch || !figure.use(control.index)) break;
    if (std::ranges::count(block.actions, FigureLine::Kind::Bug, &FigureLine::kind) > 0)
      cause = out.size();
    out.push_back({text("{}. {}", out.size(), control.label), figure.frame(), block.is_in_still});
  }
  if (std::ranges::none_of(out, &StillStep::is_drawn))
    out[cause].is_drawn = out.back().is_drawn = true;
  if (!definition.rule.empty() && figure.use(definition.controls.size() - 1))
    out.push_back({"Switched off: " + definition.controls.back().label, figure.frame(), true});
  return out;
}

std::string svg_of_still(const scene::Picture& still, const std::string& caption,
                         const scene::Rect& first, double tallest) {
  return scene::to_svg(still, caption,
                       text(R"( data-views-top="{}" data-tallest="{}" data-views-height="{}")",
                            static_cast<int>(first.top()), static_cast<int>(tallest),
                            static_cast<int>(first.bottom())));
}

// The frames keep their parties, but no room for what only another frame has.
std::string still_of_steps(const Figure& figure) {
  const scene::Metrics metrics{.measurer = &scene::svg_measurer()};
  const std::vector<std::string>& titles = figure.definition().sides;
  const std::vector<StillStep> steps = steps_of_still(figure);
  std::vector<scene::Diagram> all;
  for (const StillStep& step : steps)
    all.insert(all.end(), step.frame.diagrams.begin(), step.frame.diagrams.end());
  scene::match_bands(all);
  scene::Picture still{.size = scene::Size(kStillWidth, 0)};
  std::vector<scene::Rect> drawings;
  auto next = all.begin();
  for (StillStep step : steps) {
    for (scene::Diagram& one : step.frame.diagrams) one = *next++;
    add_caption(still, step.label, step.frame.caption);
    if (!step.is_drawn) continue;
    step.frame.listings.clear();
    std::vector<FigurePane> panes =
        lay_out_frame({&step.frame, 1}, "", false, kStillWidth, metrics);
    for (std::size_t side = 0; side < titles.size(); ++side) panes[side].title = titles[side];
    const double top = still.size.height();
    add_drawings(still, panes);
    drawings.emplace_back(0, top, kStillWidth, still.size.height() - top);
  }
  const double tallest = figure.draw(kStillWidth, metrics).front().picture.size.height();
  return svg_of_still(still, std::ranges::find_if(steps, &StillStep::is_drawn)->frame.caption,
                      drawings.front(), tallest + (titles.empty() ? 0 : kStillTitleHeight));
}

}  // namespace

std::string still_of(const Figure& opening) {
  if (opening.definition().views.empty()) return still_of_steps(opening);
  Figure figure = opening;
  for (const FigureControl& control : opening.controls()) {
    if (opening.definition().controls[control.index].is_in_still && figure.use(control.index))
      break;
  }
  scene::Picture still{.size = scene::Size(kStillWidth, 0)};
  add_drawings(still, figure.draw(kStillWidth, {.measurer = &scene::svg_measurer()}));
  const scene::Rect views({}, still.size);
  add_caption(still, "", figure.caption());
  return svg_of_still(still, figure.caption(), views, views.height());
}

}  // namespace orrery::gui
