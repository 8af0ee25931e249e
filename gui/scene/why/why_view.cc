#include "gui/scene/why/why_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/why/why_model.h"
#include "script/language/text/ascii.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kWhyLine = 18;
constexpr double kWhyMargin = 14;
constexpr double kWhyIndent = 46;  // of a link's text
constexpr double kWhyRadius = 11;
constexpr double kWhyFooter = 44;

std::string tested_text(std::string test) {
  test.front() = script::lower_case(test.front());
  return "Tested: " + test;
}

// How much of a link that is neither a trigger nor the faulty line is written out. Its item always has all of it.
// Outline is OneLine, and those two also fold their tests unless they are chosen.
enum class LinkDetail : std::uint8_t { All, WithoutTest, OneLine, Outline };

// Lays the answer out from top to bottom, at any length. draw_why() shows a window into it.
class AnswerColumn {
 public:
  AnswerColumn(const WhyModel& model, const Scene& scene, const Canvas& canvas, LinkDetail detail)
      : model_(model),
        detail_(detail),
        answer_(model.answer),
        measurer_(*scene.metrics.measurer),
        canvas_(canvas),
        right_(canvas.width() - canvas.px(kWhyMargin)),
        y_(canvas.px(10)) {
    paragraph(answer_.question.text, Color::Text, Face::BodyStrong);
    paragraph(answer_.sentence, Color::Text, Face::Label);
    y_ += px(4);
    for (std::size_t i = 0; i < answer_.links.size(); ++i) add_link(i);
    links_bottom_ = y_;
    for (const std::string& note : answer_.notes) paragraph(note, Color::Muted, Face::Dense);
    for (const explain::WhatIfOffer& offer : answer_.what_if) {
      if (!has_link_at(offer.step)) add_offer(offer, px(kWhyMargin));
    }
    for (const WhyButton& one : model_.other_questions)
      add_button(one, Icon::Question, px(kWhyMargin));
  }

  Picture& picture() { return picture_; }
  double height() const { return y_ + px(4); }
  double links_bottom() const { return links_bottom_; }
  // Where the chosen link ends; 0 if none is chosen.
  double chosen_bottom() const { return chosen_bottom_; }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }

  bool has_link_at(std::size_t step) const {
    return std::ranges::count(answer_.links, step, &explain::WhyLink::step) > 0;
  }

  // Returns the area of the wrapped text.
  Rect write(double left, const std::string& words, Color color, Face face) {
    const double top = y_;
    const double width = std::max(px(20), right_ - left);
    const double pitch = px(face == Face::BodyStrong ? kWhyLine + 3 : kWhyLine);
    for (const std::string& line : wrapped(measurer_, with_quotes(words), face, width - 2)) {
      picture_.text(Rect(left, y_, width, pitch), line, color, face);
      y_ += pitch;
    }
    return {left, top, width, y_ - top};
  }

  void paragraph(const std::string& words, Color color, Face face) {
    if (words.empty()) return;
    picture_.item({.area = write(px(kWhyMargin), words, color, face), .name = words});
    y_ += px(5);
  }

  Rect write_with_icon(double left, Icon icon, const std::string& words, Color color, Face face) {
    picture_.icon(icon, {left + px(6), y_ + px(kWhyLine / 2)}, px(12), color, 1.8);
    return write(left + px(18), words, color, face).adjusted(-px(18), 0, 0, 0);
  }

  void add_button(const WhyButton& button, Icon icon, double left) {
    y_ += px(3);
    const Rect area = write_with_icon(left, icon, button.label, Color::Accent, Face::DenseStrong);
    picture_.item({.area = area, .name = button.label, .view_action = button.action});
    y_ += px(3);
  }

  void add_offer(const explain::WhatIfOffer& offer, double left) {
    add_button({offer.question, text("why without {}", offer.step)}, Icon::Branch, left);
  }

  void add_link(std::size_t index) {
    const explain::WhyLink& link = answer_.links[index];
    const double top = y_;
    const auto first_shape = std::ssize(picture_.shapes);
    y_ += px(5);
    const Point centre(px(kWhyMargin + kWhyRadius), y_ + px(kWhyLine / 2 + 1));
    draw_link_number(picture_, model_, index, centre, px(kWhyRadius));
    const std::string name = write_link(link, model_.chosen == index);
    picture_.item(
        {.area = Rect(px(5), top, canvas_.width() - px(16), y_ - top),
         .name = text("{}. {}{}", index + 1, name, model_.chosen == index ? " (shown)" : ""),
         .view_action = text("why link {}", index + 1)});
    const bool is_first_at_step = index == 0 || answer_.links[index - 1].step != link.step;
    for (const explain::WhatIfOffer& offer : answer_.what_if) {
      if (is_first_at_step && offer.step == link.step) add_offer(offer, px(kWhyIndent));
    }
    y_ += px(6);
    if (index + 1 < answer_.links.size()) {
      picture_.line(centre + Point(0, px(kWhyRadius + 2)), {centre.x(), y_ + px(1)}, Color::Wire,
                    2);
    }
    if (model_.chosen != index) return;
    chosen_bottom_ = y_;
    picture_.shapes.insert(picture_.shapes.begin() + first_shape,
                           {.kind = Shape::Kind::Round,
                            .at = Rect(px(5), top, canvas_.width() - px(14), y_ - top),
                            .fill = Color::SelectedTint,
                            .radius = px(6)});
  }

  LinkDetail detail_of(const explain::WhyLink& link, bool is_chosen) const {
    const bool is_cause = link.role == explain::LinkRole::Trigger ||
                          link.role == explain::LinkRole::FaultyLine ||
                          link.role == explain::LinkRole::Mistake;
    if (!is_cause) return std::min(detail_, LinkDetail::OneLine);
    return detail_ == LinkDetail::Outline && !is_chosen ? LinkDetail::WithoutTest : LinkDetail::All;
  }

  // Returns all that it wrote as one text.
  std::string write_link(const explain::WhyLink& link, bool is_chosen) {
    const std::string role(explain::to_text(link.role));
    const std::string step = "step " + with_commas(link.step);
    const double step_width = canvas_.text_width(step, Face::Dense) + 2;
    const double left = px(kWhyIndent);
    picture_.text(Rect(left, y_, std::max(0.0, right_ - step_width - left), px(kWhyLine)), role,
                  Color::Text, Face::LabelStrong);
    picture_.text(Rect(right_ - step_width, y_, step_width, px(kWhyLine)), step, Color::Muted,
                  Face::Dense, Align::Right);
    const LinkDetail detail = detail_of(link, is_chosen);
    if (link.is_tested() && detail != LinkDetail::All)
      mark_tested(left + canvas_.text_width(role, Face::LabelStrong) + px(10), right_ - step_width);
    y_ += px(kWhyLine + 1);
    if (detail == LinkDetail::OneLine && link.role != explain::LinkRole::Harm && !is_chosen) {
      picture_.text(Rect(left, y_, std::max(0.0, right_ - left), px(kWhyLine)),
                    with_quotes(link.sentence), Color::Text, Face::Label);
      y_ += px(kWhyLine);
    } else {
      write(left, link.sentence, Color::Text, Face::Label);
    }
    const std::string test = link.is_tested() ? tested_text(link.test) : "";
    if (link.is_tested() && detail == LinkDetail::All)
      write_with_icon(left, Icon::Check, test, Color::Good, Face::Dense);
    return with_quotes(
        text("{}, {}: {}{}{}", role, step, link.sentence, test.empty() ? "" : " ", test));
  }

  void mark_tested(double left, double right) {
    const double width = canvas_.text_width("Tested", Face::Dense) + 2;
    if (left + px(16) + width > right) return;
    picture_.icon(Icon::Check, {left + px(6), y_ + px(kWhyLine / 2)}, px(12), Color::Good, 1.8);
    picture_.text(Rect(left + px(16), y_, width, px(kWhyLine)), "Tested", Color::Good, Face::Dense);
  }

  const WhyModel& model_;
  LinkDetail detail_;
  const explain::WhyAnswer& answer_;
  const TextMeasurer& measurer_;
  const Canvas& canvas_;
  Picture picture_;
  double right_;
  double y_;
  double links_bottom_ = 0;
  double chosen_bottom_ = 0;
};

// The most detail with which the last link is still in sight.
LinkDetail fitting_detail(const WhyModel& model, const Scene& scene, const Canvas& canvas,
                          double height) {
  for (const LinkDetail detail : {LinkDetail::All, LinkDetail::WithoutTest, LinkDetail::OneLine}) {
    if (AnswerColumn(model, scene, canvas, detail).links_bottom() <= height) return detail;
  }
  return LinkDetail::Outline;
}

// Shows the part of the column that the user has scrolled to, or else the part with the chosen link. Painters do not
// clip, so a line of text is shown whole or not at all.
void show_window(Canvas& canvas, const Scene& scene, AnswerColumn& column, const Rect& window) {
  const double pitch = canvas.px(kWhyLine / 2);
  const auto rows = [&](double height) { return std::ceil(std::max(0.0, height) / pitch); };
  const auto visible = static_cast<std::size_t>(std::max(1.0, window.height() / pitch));
  const auto following = static_cast<std::int64_t>(rows(column.chosen_bottom() - window.height()));
  const std::size_t first = scroll_list(canvas, window, scene.view.row.value_or(following), visible,
                                        static_cast<std::size_t>(rows(column.height())));
  const double offset = -pitch * static_cast<double>(first);
  for (Shape& shape : column.picture().shapes) {
    shape.at.translate(0, offset);
    const double top = std::max(shape.at.top(), window.top());
    const double bottom = std::min(shape.at.bottom(), window.bottom());
    const bool is_whole = top == shape.at.top() && bottom == shape.at.bottom();
    const bool may_be_cut = shape.kind == Shape::Kind::Round || shape.kind == Shape::Kind::Line;
    if (top >= bottom || !(is_whole || may_be_cut)) continue;
    shape.at = Rect(shape.at.left(), top, shape.at.width(), bottom - top);
    canvas.picture().add(std::move(shape));
  }
  for (Item& item : column.picture().items) {
    item.area = item.area.translated(0, offset).intersected(window);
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
    draw_footer_button(canvas, line, {text("Play from 1 to {}", count), "why play"}, Icon::Play,
                       true);
  }
  const std::string copy =
      canvas.fitting({"Copy as a report", "Copy"}, line.width() - canvas.px(42), Face::LabelStrong);
  draw_footer_button(canvas, line, {model.is_copied ? "Copied" : copy, "why copy"},
                     model.is_copied ? Icon::Check : Icon::Copy, false);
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
  Canvas canvas(scene);
  canvas.forbid_zoom();
  const Rect all(Point(), scene.viewport_size);
  if (scene.why == nullptr) return canvas.finish({});
  const WhyModel& model = *scene.why;
  if (!model.problem.empty()) {
    canvas.empty_state(all, "There is no answer.", model.problem);
    return canvas.finish({});
  }
  const Rect window = all.adjusted(0, 0, 0, -canvas.px(kWhyFooter));
  AnswerColumn column(model, scene, canvas, fitting_detail(model, scene, canvas, window.height()));
  show_window(canvas, scene, column, window);
  draw_why_footer(canvas, model);
  const std::string& about = model.answer.question.about;
  return canvas.finish(about.empty() ? "" : "about " + about);
}

}  // namespace orrery::scene
