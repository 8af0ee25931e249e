#include "gui/scene/why/why_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/why/answer_column.h"
#include "gui/scene/why/answer_picture.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kWhyHeader = 40;
constexpr double kWhyFooter = 44;
// The text beside the picture. Both fit the panel that a window of 1366 pixels leaves between Scenario and Cluster.
constexpr double kLeastWhyColumn = 320;
constexpr double kLargestWhyColumn = 560;
constexpr double kLeastPictureWidth = 400;
constexpr double kWhyColumnPart = 0.43;

// The most detail with which the last link and the remedies that help are still in sight.
LinkDetail fitting_detail(const WhyModel& model, const Scene& scene, const Canvas& canvas,
                          double height) {
  for (const LinkDetail detail : {LinkDetail::All, LinkDetail::WithoutTest, LinkDetail::RunIn}) {
    if (AnswerColumn(model, scene, canvas, detail).essential_bottom() <= height) return detail;
  }
  return LinkDetail::Outline;
}

// Shows the part of the column that the user has scrolled to, or else the part with the chosen link. Painters do not
// clip, so a line of text is shown whole or not at all.
void show_window(Canvas& canvas, const Scene& scene, AnswerColumn& column, const Rect& window) {
  const double pitch = canvas.px(kWhyLine / 2);
  const auto rows = [&](double height) { return std::ceil(std::max(0.0, height) / pitch); };
  // The question stays above what scrolls, unless it would take too much of the room.
  const double fixed =
      column.question_bottom() < window.height() / 4 ? column.question_bottom() : 0;
  const auto visible =
      static_cast<std::size_t>(std::max(1.0, window.height() / pitch - rows(fixed)));
  const auto following = static_cast<std::int64_t>(rows(column.chosen_bottom() - window.height()));
  const std::size_t first =
      scroll_list(canvas, window, scene.view.row.value_or(following), visible,
                  static_cast<std::size_t>(rows(column.height()) - rows(fixed)));
  const double offset = window.top() - pitch * static_cast<double>(first);
  // Moves the area into place, and returns the part of the window in which it may show.
  const auto place = [&](Rect& area) {
    const bool stays = area.top() < fixed;
    area.translate(0, stays ? window.top() : offset);
    return stays ? window : window.adjusted(0, fixed, 0, 0);
  };
  for (Shape& shape : column.picture().shapes) {
    const Rect room = place(shape.at);
    const double top = std::max(shape.at.top(), room.top());
    const double bottom = std::min(shape.at.bottom(), room.bottom());
    const bool is_whole = top == shape.at.top() && bottom == shape.at.bottom();
    const bool may_be_cut = shape.kind == Shape::Kind::Round || shape.kind == Shape::Kind::Line;
    if (top >= bottom || !(is_whole || may_be_cut)) continue;
    shape.at = Rect(shape.at.left(), top, shape.at.width(), bottom - top);
    canvas.picture().add(std::move(shape));
  }
  for (Item& item : column.picture().items) {
    const Rect room = place(item.area);
    item.area = item.area.intersected(room);
    if (!item.area.empty()) canvas.picture().item(std::move(item));
  }
}

// Draws a button at the left end of `line` and shortens `line`. One that does not fit is left out.
void draw_footer_button(Canvas& canvas, Rect& line, const WhyButton& button, Icon icon,
                        bool is_primary) {
  const double width = canvas.text_width(button.label, Face::LabelStrong) + canvas.px(42);
  if (width > line.width()) return;
  const Rect at(line.left(), line.top(), width, line.height());
  const Color ink = is_primary ? Color::OnAccent : Color::Text;
  canvas.outline(at, is_primary ? Color::Accent : Color::Card,
                 is_primary ? Color::Accent : Color::Line, 1, false);
  canvas.picture().icon(icon, {at.left() + canvas.px(16), at.centre().y()}, canvas.px(13), ink);
  canvas.write(from_x(at, at.left() + canvas.px(29)), button.label, ink, Face::LabelStrong);
  canvas.picture().item({.area = at, .name = button.label, .view_action = button.action});
  line = from_x(line, std::min(line.right(), at.right() + canvas.px(8)));
}

void draw_test_progress(Canvas& canvas, Rect line, const WhyModel& model) {
  const double top = canvas.height() - canvas.px(kWhyFooter);
  canvas.picture().box(Rect(0, top, canvas.width() * model.percent_done / 100, canvas.px(3)),
                       Color::Accent);
  canvas.link(line, "Cancel", {.name = "Cancel the tests", .view_action = "why cancel"});
  const std::string label = text("Testing the causes by replay: {} %", model.percent_done);
  canvas.write(line, label, Color::Muted, Face::Label);
  canvas.picture().item({.area = line, .name = label});
}

void draw_why_footer(Canvas& canvas, const WhyModel& model) {
  const double top = canvas.height() - canvas.px(kWhyFooter);
  canvas.rule(top);
  Rect line = canvas.line_at(top + canvas.px(8), canvas.px(kWhyFooter - 15));
  if (model.tests == WhyModel::Tests::Running) return draw_test_progress(canvas, line, model);
  const std::size_t count = model.answer.links.size();
  if (model.tests == WhyModel::Tests::Canceled) {
    draw_footer_button(canvas, line, {"Test the causes", "why test"}, Icon::Restart, true);
  } else if (model.is_playing) {
    draw_footer_button(canvas, line, {"Pause", "why pause"}, Icon::Pause, true);
  } else if (count > 1) {
    draw_footer_button(
        canvas, line,
        {model.shown_story() != nullptr ? "Play these steps" : text("Play from 1 to {}", count),
         "why play"},
        Icon::Play, true);
  }
  const std::string copy =
      canvas.fitting({"Copy as a report", "Copy"}, line.width() - canvas.px(42), Face::LabelStrong);
  draw_footer_button(canvas, line, {model.is_copied ? "Copied" : copy, kCopyWhyAction},
                     model.is_copied ? Icon::Check : Icon::Copy, false);
  if (model.shown_story() == nullptr) return;
  const std::string hint = "Click a row to go to its step, in either run.";
  if (canvas.text_width(hint, Face::Dense) < line.width())
    canvas.write(line, hint, Color::Muted, Face::Dense);
}

// The picture goes below the text if that leaves it its height.
Picture draw_why_column(const Scene& scene, double picture_height) {
  Canvas canvas(scene);
  canvas.forbid_zoom();
  const Rect all(Point(), scene.viewport_size);
  if (scene.why == nullptr) return canvas.finish({});
  const WhyModel& model = *scene.why;
  const Rect box = canvas.line_at(canvas.px(7), canvas.px(kWhyHeader - 12));
  if (draw_question_box(canvas, box, model.draft, model.typed.text)) return canvas.finish({});
  const double footer = model.problem.empty() ? kWhyFooter : 0;
  const Rect window = all.adjusted(0, canvas.px(kWhyHeader), 0, -canvas.px(footer));
  AnswerColumn column(model, scene, canvas, fitting_detail(model, scene, canvas, window.height()));
  show_window(canvas, scene, column, window);
  const Rect rest = window.adjusted(canvas.px(kWhyMargin), column.height(), -canvas.px(kWhyMargin),
                                    -canvas.px(6));
  if (picture_height > 0 && rest.height() >= picture_height)
    draw_answer_picture(canvas.picture(), canvas, model, rest);
  if (model.problem.empty()) draw_why_footer(canvas, model);
  const std::string& about = model.answer.question.about;
  return canvas.finish(about.empty() ? "" : "about " + about);
}

}  // namespace

void draw_link_number(Picture& picture, const WhyModel& model, std::size_t index, Point centre,
                      double radius) {
  const bool is_chosen = model.chosen == index;
  Color color = Color::Muted;
  if (is_chosen) {
    color = Color::Accent;
  } else if (is_alarming(model.answer.links[index])) {
    color = Color::Bad;
  }
  picture.circle(centre, radius, is_chosen ? color : Color::Card, color, 1.8);
  picture.text(Rect::around(centre, radius), text("{}", index + 1),
               is_chosen ? Color::OnAccent : color, Face::DenseStrong, Align::Centre);
}

Picture draw_why(const Scene& scene) {
  const Canvas whole(scene);
  const double needed = scene.why == nullptr ? 0 : whole.px(answer_picture_height(*scene.why));
  const bool is_beside = needed > 0 && needed <= whole.height() &&
                         whole.width() >= whole.px(kLeastWhyColumn + kLeastPictureWidth);
  if (!is_beside) return draw_why_column(scene, needed);
  const double column = std::clamp(std::floor(whole.width() * kWhyColumnPart),
                                   whole.px(kLeastWhyColumn), whole.px(kLargestWhyColumn));
  Scene narrow = scene;
  narrow.viewport_size.set_width(column);
  Picture out = draw_why_column(narrow, 0);
  out.size = scene.viewport_size;
  out.box(Rect(column, 0, 1, whole.height()), Color::Line);
  const Rect area = Rect(Point(), out.size)
                        .adjusted(column + whole.px(kWhyMargin), whole.px(4), -whole.px(kWhyMargin),
                                  -whole.px(8));
  draw_answer_picture(out, whole, *scene.why, area);
  return out;
}

}  // namespace orrery::scene
