#include "gui/session/figure/slide_export.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/session/figure/figure_run.h"
#include "gui/session/slides.h"
#include "script/runs/hidden_passwords.h"
#include "script/runs/run_file.h"
#include "script/scenario/scenario.h"
#include "why/markdown.h"

namespace orrery::gui {
namespace {

// A simulated etcd 3.4 has passwords in its log, where a view could show them.
Result<course::FileSession> without_passwords(const course::FileSession& run) {
  if (!script::has_plaintext_passwords(run.interpreter().timeline())) return run;
  const course::FileSession one = on_marked_branch(run);
  const script::Interpreter& marked = one.interpreter();
  auto timeline = script::with_hidden_passwords(marked.timeline());
  if (!timeline) return fail(timeline.error());
  course::SharedMarks marks = course::marks_on_branch(marked.timeline(), marked.marks());
  for (script::TimelineMark& mark : marks) mark.branch = branch_of(*timeline).name;
  course::FileSession out;
  out.interpreter().adopt(*std::move(timeline),
                          {.marks = marks, .breakpoints = {}, .pins = {}, .invariants = {}});
  return out;
}

Result<std::string> script_for_report(const course::FileSession& run,
                                      const ProgressCallback& progress) {
  const auto hidden = without_passwords(run).transform(on_marked_branch);
  if (!hidden) return fail(hidden.error());
  return hidden->scenario()
      .script_lines(hidden->interpreter(), progress)
      .transform([](const auto& lines) { return joined(lines, "\n") + "\n"; });
}

std::string report_section(const ExportedSlide& slide, std::size_t number) {
  using explain::markdown_text;
  const scene::Slide& texts = slide.texts;
  std::string out = text("## {}. {}\n\n![{}]({}.svg)\n\n", number, markdown_text(texts.title),
                         markdown_text(texts.view_title), slide.file_stem);
  const std::string headline = texts.headline == texts.title ? "" : texts.headline;
  const std::string all = text("{} {}\n{}\n{}", headline, texts.rule, texts.warning, texts.note);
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

Result<std::vector<ExportedSlide>> export_slides(const course::FileSession& run,
                                                 const scene::Metrics& metrics,
                                                 const ProgressCallback& progress) {
  auto hidden = without_passwords(run);
  if (!hidden) return fail(hidden.error());
  std::vector<script::TimelineMark> marks = hidden->interpreter().marks().all();
  if (marks.empty()) return fail(Errc::InvalidState, "This run has no marks. Ctrl+M makes one.");
  FigureRun player(*std::move(hidden));
  std::vector<ExportedSlide> out;
  for (script::TimelineMark& mark : marks) {
    if (!progress.lasts(out.size(), marks.size()))
      return fail(Errc::Budget, "the export was stopped");
    // Only the author has seen the run as it was before an edit.
    if (mark.lost.empty()) mark.changed.clear();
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

Result<std::vector<ExportedFile>> export_svg(const course::FileSession& run,
                                             const ProgressCallback& progress) {
  return export_slides(run, {.measurer = &scene::svg_measurer()}, progress).transform(images_of);
}

Result<std::vector<ExportedFile>> export_report(const course::FileSession& run,
                                                const std::string& title,
                                                const ProgressCallback& progress) {
  const auto slides = export_slides(run, {.measurer = &scene::svg_measurer()}, progress);
  if (!slides) return fail(slides.error());
  const auto script = script_for_report(run, progress);
  if (!script) return fail(script.error());
  std::string report = text("# {}\n\n", explain::markdown_text(title));
  for (std::size_t i = 0; i < slides->size(); ++i) report += report_section((*slides)[i], i + 1);
  report += "## To reproduce it\n\nSave this as `run.crank`, and open it in Orrery.\n\n" +
            explain::fenced(script_with_escapes(*script));
  std::vector<ExportedFile> out = images_of(*slides);
  out.insert(out.begin(), {"report.md", report});
  return out;
}

course::FileSession on_marked_branch(course::FileSession run) {
  script::Interpreter& on = run.interpreter();
  std::vector<std::string> candidates{branch_of(on.timeline()).name};
  for (const script::TimelineMark& mark : on.marks().all()) {
    if (std::ranges::count(candidates, mark.branch) == 0) candidates.push_back(mark.branch);
  }
  const std::string best = std::ranges::max(candidates, {}, [&](const std::string& name) {
    sim::Timeline there = on.timeline();
    (void)there.switch_to(name);
    return course::marks_on_branch(there, on.marks()).size();
  });
  const auto branch = std::ranges::find(on.timeline().branches(), best, &sim::Branch::name);
  (void)on.go_to(best, branch->length());
  return run;
}

}  // namespace orrery::gui
