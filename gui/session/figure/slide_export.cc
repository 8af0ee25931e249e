#include "gui/session/figure/slide_export.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/session/figure/answer_export.h"
#include "gui/session/figure/figure_run.h"
#include "gui/session/slides.h"
#include "session/why_report.h"
#include "why/markdown.h"

namespace orrery::gui {
namespace {

std::string report_section(const ExportedSlide& slide, std::size_t number) {
  using explain::markdown_text;
  const scene::Slide& texts = slide.texts;
  std::string out = text("## {}. {}\n\n![{}]({}.svg)\n\n", number, markdown_text(texts.title),
                         markdown_text(texts.view_title), slide.file_stem);
  const std::string headline = texts.headline == texts.title ? "" : texts.headline;
  const std::string all = text("{} {}\n{}\n{}", headline, texts.rule, texts.loss, texts.note);
  for (const std::string_view paragraph : split_fields(all, "\r\n")) {
    if (!trimmed(paragraph).empty()) out += markdown_text(trimmed(paragraph)) + "\n\n";
  }
  return out;
}

// A link such as "Restart" does nothing in a file.
scene::Picture without_links(scene::Picture picture) {
  std::erase_if(picture.shapes, [&](const scene::Shape& shape) {
    if (shape.kind != scene::Shape::Kind::Text || shape.pen != scene::Color::Accent) return false;
    return std::ranges::any_of(picture.items, [&](const scene::Item& item) {
      const bool is_link = item.is_button || !item.view_action.empty();
      return is_link && item.ref == scene::Ref() && item.area.contains(shape.at.centre());
    });
  });
  return picture;
}

std::vector<ExportedFile> images_of(const std::vector<ExportedSlide>& slides) {
  std::vector<ExportedFile> out;
  out.reserve(slides.size());
  for (const ExportedSlide& one : slides)
    out.push_back({one.file_stem + ".svg", scene::to_svg(one.picture, one.texts.title)});
  return out;
}

}  // namespace

Result<std::vector<ExportedSlide>> export_slides(std::span<const course::SharedRun> branches,
                                                 const scene::Metrics& metrics,
                                                 const ProgressCallback& progress) {
  std::vector<std::pair<script::TimelineMark, const course::SharedRun*>> placed;
  for (const course::SharedRun& branch : branches) {
    for (const script::TimelineMark& mark : branch.marks()) placed.emplace_back(mark, &branch);
  }
  if (placed.empty()) {
    const std::string notice = sharing_notice(branches);
    return fail(Errc::InvalidState, notice.empty() ? "This run has no marks. Ctrl+M makes one."
                                                   : "There is no mark to export. " + notice);
  }
  std::ranges::stable_sort(placed, {}, [](const auto& one) { return one.first.position; });
  std::vector<script::TimelineMark> marks;
  marks.reserve(placed.size());
  for (const auto& [mark, branch] : placed) marks.push_back(mark);
  std::map<const course::SharedRun*, FigureRun> players;
  std::vector<ExportedSlide> out;
  for (const auto& [mark, branch] : placed) {
    if (!progress.lasts(out.size(), marks.size()))
      return fail(Errc::Budget, "the export was stopped");
    FigureRun& player = players.try_emplace(branch, branch->session()).first->second;
    player.go_to(mark);
    const CursorNarration headline =
        headline_of(mark.screen, player.timeline(), player.branch_summary());
    const ShownView view = marked_view(mark.screen, headline.evidence, player.timeline().world());
    scene::Scene scene = player.scene_of(view.member, {}, headline.evidence);
    scene.metrics = metrics;
    scene.viewport_size = kSlideSize;
    const scene::Slide texts = slide_of(marks, out.size(), headline, view);
    out.push_back({texts,
                   without_links(draw_slide(texts, player, view, scene, scene::SlideHeight::Grows)),
                   text("mark-{:02}", out.size() + 1)});
  }
  return out;
}

Result<std::vector<ExportedFile>> export_svg(std::span<const course::SharedRun> branches,
                                             const ProgressCallback& progress) {
  return export_slides(branches, {.measurer = &scene::svg_measurer()}, progress)
      .transform(images_of);
}

Result<std::vector<ExportedFile>> export_report(const course::SharedRun& run,
                                                const ProgressCallback& progress) {
  const auto slides = export_slides({&run, 1}, {.measurer = &scene::svg_measurer()}, progress);
  if (!slides) return fail(slides.error());
  const auto ending = course::report_ending(run, progress);
  if (!ending) return fail(ending.error());
  std::string report = text("# {}\n\n", explain::markdown_text(run.texts().title));
  const auto answer = export_answer(run, progress);
  if (answer) report += answer->section;
  for (std::size_t i = 0; i < slides->size(); ++i) report += report_section((*slides)[i], i + 1);
  report += "## To reproduce it\n\n" + *ending;
  std::vector<ExportedFile> out = images_of(*slides);
  if (answer) out.push_back(answer->image);
  out.insert(out.begin(), {"report.md", report});
  return out;
}

std::string sharing_notice(std::span<const course::SharedRun> branches) {
  std::vector<std::string> out;
  if (std::ranges::any_of(branches, &course::SharedRun::has_pseudonyms))
    out.emplace_back(course::kPseudonymNotice);
  for (const course::SharedRun& one : branches) {
    if (!one.left_out().empty()) out.push_back(one.left_out());
  }
  return joined(out, " ");
}

}  // namespace orrery::gui
