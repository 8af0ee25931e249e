#include "gui/scene/why/answer_column.h"

#include <algorithm>
#include <utility>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/why/why_view.h"
#include "narration/key_and_entry_format.h"
#include "replay/margin_text.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kWhyIndent = 46;  // of a link's text
constexpr double kWhyRadius = 11;

std::string tested_text(std::string test) {
  test.front() = lower_case(test.front());
  return "Tested: " + test;
}

std::string remedy_text(const explain::Remedy& remedy) {
  std::string out = remedy.instead;
  if (!remedy.worse.empty()) out += " Worse: " + joined(remedy.worse, " ");
  for (const std::string& more : {explain::seeds_text(remedy), remedy.limit, remedy.price}) {
    if (!more.empty()) out += " " + more;
  }
  return out;
}

}  // namespace

AnswerColumn::AnswerColumn(const WhyModel& model, const Scene& scene, const Canvas& canvas,
                           LinkDetail detail)
    : model_(model),
      detail_(detail),
      answer_(model.answer),
      measurer_(*scene.metrics.measurer),
      canvas_(canvas),
      right_(canvas.width() - canvas.px(kWhyMargin)),
      y_(canvas.px(4)) {
  const bool is_unsure =
      model_.typed.readings.fit == explain::Readings::Fit::Unsure && !model_.typed.understood;
  paragraph(explain::absence_text(model_.typed.readings), Color::Text, Face::LabelStrong);
  if (!model_.problem.empty()) {
    paragraph(is_unsure ? "Which question do you mean?" : "There is no answer.", Color::Text,
              Face::BodyStrong);
  }
  paragraph(model_.problem, Color::Muted, Face::Label);
  add_readings();
  paragraph(answer_.question.text, Color::Text, Face::BodyStrong);
  question_bottom_ = y_;
  paragraph(answer_.sentence, Color::Text, Face::Label);
  for (const std::string& verdict : answer_.verdicts) paragraph(verdict, Color::Text, Face::Label);
  if (const explain::Story* story = model_.shown_story()) {
    add_story(*story);
    essential_bottom_ = y_;
    add_best_remedy();
  } else {
    add_chain();
  }
  for (const explain::Margin& one : answer_.margins)
    paragraph(explain::margin_text(one), Color::Text, Face::Label);
  if (!answer_.stories.empty() || !answer_.remedies.empty() || model_.shows_details) {
    add_button({model_.shows_details ? "Hide the details" : "Show the details", "why details"},
               Icon::Question, px(kWhyMargin));
  }
  if (!answer_.links.empty() && model_.tests != WhyModel::Tests::Running) {
    add_button(model_.is_kept ? WhyButton{"Export the marks as a report", "marks export report"}
                              : WhyButton{"Keep as marks", "why marks"},
               Icon::Flag, px(kWhyMargin));
  }
  for (const WhyButton& one : model_.other_questions)
    add_button(one, Icon::Question, px(kWhyMargin));
}

// -- text

// Returns the area of the wrapped text.
Rect AnswerColumn::write(double left, const std::string& words, Color color, Face face) {
  const double top = y_;
  const double width = std::max(px(20), right_ - left);
  const double pitch = px(face == Face::BodyStrong ? kWhyLine + 3 : kWhyLine);
  for (const std::string& line : wrapped(measurer_, with_quotes(words), face, width - 2)) {
    picture_.text(Rect(left, y_, width, pitch), line, color, face);
    y_ += pitch;
  }
  return {left, top, width, y_ - top};
}

Rect AnswerColumn::write_with_icon(double left, Icon icon, const std::string& words, Color color,
                                   Face face) {
  picture_.icon(icon, {left + px(6), y_ + px(kWhyLine / 2)}, px(12), color, 1.8);
  return write(left + px(18), words, color, face).adjusted(-px(18), 0, 0, 0);
}

// Stays on the current line, and returns where the words begin.
double AnswerColumn::write_at_right(const std::string& words, Color color, Face face) {
  const double width = canvas_.text_width(words, face) + 2;
  picture_.text(Rect(right_ - width, y_, width, px(kWhyLine)), words, color, face, Align::Right);
  return right_ - width;
}

void AnswerColumn::paragraph(const std::string& words, Color color, Face face) {
  if (words.empty()) return;
  picture_.item({.area = write(px(kWhyMargin), words, color, face), .name = with_quotes(words)});
  y_ += px(5);
}

void AnswerColumn::add_button(const WhyButton& button, Icon icon, double left) {
  y_ += px(3);
  const Rect area = write_with_icon(left, icon, button.label, Color::Accent, Face::DenseStrong);
  picture_.item({.area = area, .name = with_quotes(button.label), .view_action = button.action});
  y_ += px(3);
}

void AnswerColumn::add_offer(const explain::WhatIfOffer& offer, double left) {
  add_button({offer.question, text("why without {}", offer.step)}, Icon::Branch, left);
}

// The answer itself says what led to its outcome and to a state, and nothing in the run leads to a fault.
void AnswerColumn::add_opener(std::size_t index, double left) {
  const explain::WhyLink& link = answer_.links[index];
  const bool is_event = !link.is_of_state || link.fact.until != Nanos(0);
  const bool is_given =
      link.group == explain::FactGroup::Fault || link.group == explain::FactGroup::Sent;
  if (model_.chosen == index && index + 1 < answer_.links.size() && is_event && !is_given)
    add_button({"What led to this?", text("why open {}", index + 1)}, Icon::Question, left);
}

// -- the question

void AnswerColumn::add_readings() {
  const auto& [typed, readings, understood] = model_.typed;
  if (readings.all.empty() || readings.fit == explain::Readings::Fit::Exact) return;
  const bool has_others = readings.all.size() > 1;
  if (!understood) {
    paragraph("This run can answer these questions:", Color::Muted, Face::Dense);
  } else {
    paragraph(text("Understood as `{}`.{}", readings.all[*understood].command,
                   has_others ? " Or did you mean:" : ""),
              Color::Muted, Face::Dense);
  }
  y_ -= px(5);
  for (std::size_t i = 0; i < readings.all.size(); ++i) {
    if (i == understood) continue;
    add_button({readings.all[i].text, text("why reading {}", i + 1)}, Icon::Question,
               px(kWhyMargin));
    y_ -= px(4);
  }
  y_ += px(8);
}

// -- links

void AnswerColumn::add_chain() {
  add_setting();
  for (std::size_t i = 0; i < answer_.links.size(); ++i) add_link(i);
  essential_bottom_ = y_;
  model_.shows_details ? add_remedies() : add_best_remedy();
  for (const std::string& note : answer_.notes) paragraph(note, Color::Muted, Face::Dense);
  for (const explain::WhatIfOffer& offer : answer_.what_if) {
    if (std::ranges::count(answer_.links, offer.step, &explain::WhyLink::step) == 0)
      add_offer(offer, px(kWhyMargin));
  }
}

// A setting has no step, so it is not one of the numbered links.
void AnswerColumn::add_setting() {
  if (answer_.remedies.empty()) return;
  const explain::Remedy& remedy = answer_.remedies.front();
  if (!remedy.helps() || remedy.current.empty()) return;
  const double top = y_;
  y_ += px(5);
  picture_.circle({px(kWhyMargin + kWhyRadius), y_ + px(kWhyLine / 2 + 1)}, px(4), Color::Muted);
  if (detail_ >= LinkDetail::RunIn) {
    write_run_in("Setting", remedy.current);
  } else {
    write_role("Setting", right_, true);
    write(px(kWhyIndent), remedy.current, Color::Text, Face::Label);
  }
  picture_.item({.area = Rect(px(5), top, canvas_.width() - px(16), y_ - top),
                 .name = "Setting: " + with_quotes(remedy.current)});
  y_ += px(4);
}

void AnswerColumn::add_link(std::size_t index) {
  const explain::WhyLink& link = answer_.links[index];
  const bool is_chosen = model_.chosen == index;
  const double top = y_;
  const auto first_shape = std::ssize(picture_.shapes);
  y_ += px(5);
  const Point centre(px(kWhyMargin + kWhyRadius), y_ + px(kWhyLine / 2 + 1));
  draw_link_number(picture_, model_, index, centre, px(kWhyRadius));
  write_link(link, is_chosen);
  picture_.item(
      {.area = Rect(px(5), top, canvas_.width() - px(16), y_ - top),
       .name = with_quotes(text("{}. {}, step {}: {}{}{}", index + 1, role_label(link.role),
                                with_commas(link.step), link.sentence,
                                link.is_tested() ? " " + tested_text(link.test) : "",
                                is_chosen ? " (shown)" : "")),
       .view_action = text("why link {}", index + 1)});
  add_opener(index, px(kWhyIndent));
  const bool is_first_at_step = index == 0 || answer_.links[index - 1].step != link.step;
  for (const explain::WhatIfOffer& offer : answer_.what_if) {
    if (is_first_at_step && offer.step == link.step) add_offer(offer, px(kWhyIndent));
  }
  y_ += px(4);
  if (index + 1 < answer_.links.size()) {
    picture_.line(centre + Point(0, px(kWhyRadius + 2)), {centre.x(), y_ + px(1)}, Color::Wire, 2);
  }
  if (!is_chosen) return;
  chosen_bottom_ = y_;
  picture_.shapes.insert(picture_.shapes.begin() + first_shape,
                         {.kind = Shape::Kind::Round,
                          .at = Rect(px(5), top, canvas_.width() - px(14), y_ - top),
                          .fill = Color::SelectedTint,
                          .radius = px(6)});
}

LinkDetail AnswerColumn::detail_of(const explain::WhyLink& link, bool is_chosen) const {
  using enum explain::LinkRole;
  if (link.role == Trigger || link.role == FaultyLine || link.role == Mistake)
    return detail_ == LinkDetail::Outline && !is_chosen ? LinkDetail::WithoutTest : LinkDetail::All;
  const bool stands_out = is_chosen || link.role == Harm;
  return std::min(detail_, stands_out ? LinkDetail::WithoutTest : LinkDetail::RunIn);
}

void AnswerColumn::write_link(const explain::WhyLink& link, bool is_chosen) {
  const LinkDetail detail = detail_of(link, is_chosen);
  if (detail == LinkDetail::RunIn) return write_run_in(role_label(link.role), link.sentence);
  const double right = write_at_right(
      model_.shows_details ? "step " + with_commas(link.step) : narration::time_text(link.time),
      Color::Muted, Face::Dense);
  write_role(role_label(link.role), right, link.is_tested() && detail != LinkDetail::All);
  write(px(kWhyIndent), link.sentence, Color::Text, Face::Label);
  if (link.is_tested() && detail == LinkDetail::All)
    write_with_icon(px(kWhyIndent), Icon::Check, tested_text(link.test), Color::Good, Face::Dense);
}

void AnswerColumn::write_role(const std::string& role, double right, bool is_tested) {
  const double left = px(kWhyIndent);
  picture_.text(Rect(left, y_, std::max(0.0, right - left), px(kWhyLine)), role, Color::Text,
                Face::LabelStrong);
  const double mark = left + canvas_.text_width(role, Face::LabelStrong) + px(10);
  const double width = canvas_.text_width("Tested", Face::Dense) + 2;
  if (is_tested && mark + px(16) + width <= right) {
    picture_.icon(Icon::Check, {mark + px(6), y_ + px(kWhyLine / 2)}, px(12), Color::Good, 1.8);
    picture_.text(Rect(mark + px(16), y_, width, px(kWhyLine)), "Tested", Color::Good, Face::Dense);
  }
  y_ += px(kWhyLine + 1);
}

void AnswerColumn::write_run_in(const std::string& role, const std::string& sentence) {
  const double left = px(kWhyIndent);
  const double indent = canvas_.text_width(role, Face::DenseStrong) + px(7);
  picture_.text(Rect(left, y_, indent, px(kWhyLine)), role, Color::Text, Face::DenseStrong);
  const std::string words = with_quotes(sentence);
  const double room = std::max(px(20), right_ - left - indent);
  const std::vector<std::string> lines = wrapped(measurer_, words, Face::Dense, room - 2);
  const std::string first = lines.empty() ? "" : lines.front();
  picture_.text(Rect(left + indent, y_, room, px(kWhyLine)), first, Color::Text, Face::Dense);
  y_ += px(kWhyLine);
  const std::size_t rest = words.find_first_not_of(' ', first.size());
  if (rest != std::string::npos) write(left, words.substr(rest), Color::Text, Face::Dense);
}

// -- remedies

void AnswerColumn::add_best_remedy() {
  const explain::Remedy* remedy = explain::best_remedy(answer_);
  if (remedy == nullptr) return;
  y_ += px(6);
  const bool is_shown = remedy->command == model_.shown_remedy;
  const double top = y_;
  const double right = write_at_right(is_shown ? "Shown" : "Try it",
                                      is_shown ? Color::Muted : Color::Accent, Face::DenseStrong);
  const double whole_right = std::exchange(right_, right - px(6));
  write(px(kWhyMargin), std::string(explain::kRemediesHeading), Color::Text, Face::LabelStrong);
  right_ = whole_right;
  const std::string summary =
      text("{} {}", explain::as_sentence(remedy->setting), explain::remedy_summary(*remedy));
  write(px(kWhyMargin), summary, Color::Text, Face::Label);
  picture_.item(
      {.area = Rect(px(5), top, canvas_.width() - px(16), y_ - top),
       .name = with_quotes(text("{} {}: {}{}", remedy->setting, explain::verdict_text(*remedy),
                                explain::remedy_summary(*remedy), is_shown ? " (shown)" : "")),
       .view_action = "why remedy 1"});
  y_ += px(6);
  essential_bottom_ = y_;
}

void AnswerColumn::add_remedies() {
  if (answer_.remedies.empty()) return;
  y_ += px(4);
  add_rule();
  y_ += px(7);
  paragraph(std::string(explain::heading_of(answer_.remedies)), Color::Text, Face::LabelStrong);
  for (std::size_t i = 0; i < answer_.remedies.size(); ++i) add_remedy(i);
}

void AnswerColumn::add_remedy(std::size_t index) {
  const explain::Remedy& remedy = answer_.remedies[index];
  const bool is_shown = !remedy.command.empty() && remedy.command == model_.shown_remedy;
  const double top = y_;
  const double left = px(kWhyMargin + 20);
  const Icon otherwise = remedy.is_tested() ? Icon::Cross : Icon::Question;
  const Icon helpful = remedy.is_safe() ? Icon::Check : Icon::Warn;
  const Color color = remedy.is_safe() ? Color::Good : Color::Warn;
  picture_.icon(remedy.helps() ? helpful : otherwise, {px(kWhyMargin + 6), y_ + px(kWhyLine / 2)},
                px(12), remedy.helps() ? color : Color::Muted, 1.8);
  double right = right_;
  if (is_shown) {
    right = write_at_right("Shown", Color::Muted, Face::Dense);
  } else if (!remedy.command.empty()) {
    right = write_at_right("Compare", Color::Accent, Face::DenseStrong);
  }
  const double whole_right = std::exchange(right_, right - px(6));
  write(left, remedy.setting, Color::Text, remedy.helps() ? Face::MonoStrong : Face::MonoDense);
  right_ = whole_right;
  write(left, remedy_text(remedy), remedy.helps() ? Color::Text : Color::Muted, Face::Dense);
  picture_.item(
      {.area = Rect(px(5), top, canvas_.width() - px(16), y_ - top),
       .name = with_quotes(text("{} {}: {}{}", remedy.setting, explain::verdict_text(remedy),
                                remedy_text(remedy), is_shown ? " (shown)" : "")),
       .view_action = remedy.command.empty() ? "" : text("why remedy {}", index + 1)});
  y_ += px(6);
  if (remedy.helps()) essential_bottom_ = y_;
}

}  // namespace orrery::scene
