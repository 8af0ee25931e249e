#include "gui/scene/scenario/text_flow.h"

#include <algorithm>
#include <utility>

#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kFlowLine = 18;
constexpr double kFlowButton = 24;
constexpr double kFlowGap = 7;

}  // namespace

TextFlow::TextFlow(const Scene& scene, const Canvas& canvas, double left, double right)
    : measurer_(*scene.metrics.measurer),
      canvas_(canvas),
      left_(left),
      right_(std::max(right, left + canvas.px(30))),
      x_(left) {}

void TextFlow::new_line(double gap) {
  y_ += std::exchange(line_height_, 0) + px(gap);
  x_ = left_;
}

// What follows a button on its line is centered beside it.
Rect TextFlow::take(double width, double height) {
  if (x_ > left_ && x_ + width > right_) new_line(height > px(kFlowLine) ? 3 : 0);
  line_height_ = std::max(line_height_, height);
  const Rect out(x_, y_ + (line_height_ - height) / 2, std::min(width, right_ - x_), height);
  x_ += width + px(kFlowGap);
  return out;
}

Rect TextFlow::words(const std::string& text, Color color, Face face) {
  Rect all;
  if (text.empty()) return all;
  for (const std::string& line : wrapped(measurer_, text, face, right_ - left_ - 2)) {
    if (!all.empty()) new_line();
    const Rect at = take(canvas_.text_width(line, face) + 2, px(kFlowLine));
    picture_.text(at, line, color, face);
    all = all.empty() ? at : Rect(left_, all.top(), right_ - left_, at.bottom() - all.top());
  }
  return all;
}

void TextFlow::say(const std::string& text, Color color, Face face) {
  if (!text.empty()) picture_.item({.area = words(text, color, face), .name = text});
}

void TextFlow::struck(const std::string& text) {
  const std::size_t first = picture_.shapes.size();
  words(text, Color::Muted);
  for (std::size_t i = first, end = picture_.shapes.size(); i < end; ++i) {
    const Rect at = picture_.shapes[i].at;
    picture_.line({at.left(), at.centre().y()}, {at.right() - 2, at.centre().y()}, Color::Muted);
  }
}

void TextFlow::link(const std::string& label, const std::string& name, const std::string& action) {
  const Rect at = words(label, action.empty() ? Color::Frame : Color::Accent, Face::DenseStrong);
  if (!action.empty()) picture_.item({.area = at, .name = name, .view_action = action});
}

void TextFlow::last_link(const std::string& label, const std::string& name,
                         const std::string& action) {
  const double start = right_ - canvas_.text_width(label, Face::DenseStrong) - px(6);
  if (x_ > start) new_line();
  x_ = start;
  link(label, name, action);
}

void TextFlow::icon_link(Icon icon, const std::string& name, const std::string& action) {
  const Rect at = take(px(kFlowLine), px(kFlowLine));
  picture_.icon(icon, at.centre(), px(12), action.empty() ? Color::Frame : Color::Accent, 1.8);
  if (!action.empty()) picture_.item({.area = at, .name = name, .view_action = action});
}

void TextFlow::button(const std::string& label, const std::string& action, bool is_on,
                      bool opens_menu) {
  const double arrow = opens_menu ? px(14) : 0;
  const Rect at = take(canvas_.text_width(label, Face::Dense) + px(18) + arrow, px(kFlowButton));
  const Color ink = is_on ? Color::OnAccent : Color::Text;
  picture_.round(at, is_on ? Color::Accent : Color::Card, is_on ? Color::Accent : Color::Line, 1,
                 px(6));
  picture_.text(at.adjusted(px(8), 0, -px(6) - arrow, 0), label, ink, Face::Dense);
  if (opens_menu) picture_.icon(Icon::Down, {at.right() - px(13), at.centre().y()}, px(10), ink);
  picture_.item({.area = at, .name = label, .view_action = action});
}

void TextFlow::swatch(Color fill, Color pen, const std::string& label) {
  const Rect at = take(canvas_.text_width(label, Face::Dense) + px(24), px(kFlowLine));
  picture_.round(Rect(at.left(), at.centre().y() - px(6), px(12), px(12)), fill, pen, 1, px(2));
  picture_.text(from_x(at, at.left() + px(17)), label, Color::Text, Face::Dense);
}

void TextFlow::field(TextField field, bool is_wrong) {
  field.area = take(right_ - left_, px(kFlowButton));
  field.takes_sentence = true;
  picture_.round(field.area, Color::Page, is_wrong ? Color::Bad : Color::Line, 1, px(4));
  const bool is_set = !field.text.empty();
  picture_.text(field.area.adjusted(px(6), 0, -px(4), 0), is_set ? field.text : field.placeholder,
                is_set ? Color::Text : Color::Muted, is_set ? Face::MonoDense : Face::Dense);
  picture_.fields.push_back(std::move(field));
}

// Painters do not clip, so a line of text is shown whole or not at all.
void TextFlow::place(Canvas& canvas, double top, double bottom) {
  const auto fits = [&](Rect& area, bool may_be_cut) {
    area.translate(0, top);
    if (may_be_cut && area.top() < bottom && area.bottom() > bottom)
      area = Rect(area.left(), area.top(), area.width(), bottom - area.top());
    return area.top() >= 0 && area.bottom() <= bottom;
  };
  for (Shape& shape : picture_.shapes) {
    if (fits(shape.at, shape.kind == Shape::Kind::Box)) canvas.picture().add(std::move(shape));
  }
  for (Item& item : picture_.items) {
    if (fits(item.area, true)) canvas.picture().item(std::move(item));
  }
  for (TextField& field : picture_.fields) {
    if (fits(field.area, false)) canvas.picture().fields.push_back(std::move(field));
  }
}

}  // namespace orrery::scene
