#include "gui/session/slides.h"

#include "base/text.h"
#include "script/console/debugger/mark_parts.h"

namespace orrery::gui {

scene::Slide slide_of(const std::vector<script::TimelineMark>& marks, std::size_t index,
                      const CursorNarration& headline, const ShownView& view) {
  const script::TimelineMark& mark = marks[index];
  const scene::PictureRow& row = scene::picture_row(view.name);
  const bool has_caption = mark.lost.empty() && !script::hides_caption(mark.screen);
  const narration::Sentence sentence =
      has_caption ? headline.telling.sentence : narration::Sentence();
  return {.title = mark.label(),
          .place = text("{} of {}", index + 1, marks.size()),
          .view_title = row.of_one ? text("{}, n{}", row.title, view.member) : row.title,
          .headline = sentence.text,
          .rule = sentence.why,
          .is_alarming = sentence.tone == narration::Tone::Lost,
          .note = mark.note,
          .loss = mark.loss()};
}

scene::Picture draw_slide(const scene::Slide& slide, const scene::RunFacts& run,
                          const ShownView& view, const scene::Scene& scene,
                          scene::SlideHeight height) {
  const auto draw_view = [&](scene::Size room) {
    scene::Scene input = scene;
    input.selected = view.selected;
    input.member = view.member;
    input.detail = view.detail;
    input.view = view.state;
    input.viewport_size = room;
    input.visible = scene::Rect({}, room);
    input.is_at_rest = true;
    return scene::picture_row(view.name).draw(run, input);
  };
  return scene::draw_slide(slide, draw_view, scene.viewport_size, scene.metrics, height);
}

}  // namespace orrery::gui
