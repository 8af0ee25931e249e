#include "gui/session/figure/answer_export.h"

#include <utility>

#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/why/answer_picture.h"
#include "session/why_report.h"
#include "why/markdown.h"

namespace orrery::gui {

std::optional<ExportedAnswer> export_answer(const course::SharedRun& run,
                                            const ProgressCallback& progress) {
  constexpr double kMargin = 14;
  constexpr double kRoomPerLeastHeight = 1.5;
  if (run.texts().question.empty()) return std::nullopt;
  auto answer = course::answer_of(run, progress);
  if (!answer) return std::nullopt;
  const scene::WhyModel model{.answer = *std::move(answer)};
  const double height = kRoomPerLeastHeight * scene::answer_picture_height(model);
  if (height == 0) return std::nullopt;
  const sim::World& world = run.timeline().world();
  scene::Scene scene{
      .now = world, .before = world, .viewport_size = {kSlideSize.width(), height + kMargin}};
  scene.metrics = {.measurer = &scene::svg_measurer()};
  scene::Picture picture;
  picture.size = scene.viewport_size;
  scene::draw_answer_picture(picture, scene::Canvas(scene), model,
                             scene::Rect(kMargin, 0, kSlideSize.width() - (2 * kMargin), height));

  using explain::markdown_text;
  const std::string& question = model.answer.question.text;
  ExportedAnswer out{.section = text("## {}\n\n{}\n\n![The facts of the answer](why.svg)\n\n",
                                     markdown_text(question), markdown_text(model.answer.sentence)),
                     .image = {"why.svg", scene::to_svg(picture, question)}};
  std::size_t number = 0;
  for (const explain::WhyLink& one : model.answer.links)
    out.section += text("{}. {}\n", ++number, markdown_text(one.sentence));
  out.section += "\n";
  return out;
}

}  // namespace orrery::gui
