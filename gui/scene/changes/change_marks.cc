#include "gui/scene/changes/change_marks.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kTagHeight = 18;
constexpr double kTagPadding = 7;
constexpr int kArrowSegments = 10;

}  // namespace

Size tag_size(const Canvas& canvas, const std::string& label) {
  return {canvas.text_width(label, Face::SmallStrong) + canvas.px(2 * kTagPadding),
          canvas.px(kTagHeight)};
}

void draw_tag(Canvas& canvas, const Rect& at, const std::string& label, Color color) {
  const Color fill = color == Color::Bad ? Color::RemovedTint : Color::SelectedTint;
  canvas.picture().round(at, fill, color, 1, at.height() / 2);
  canvas.write(at, label, color, Face::SmallStrong, Align::Centre);
}

Rect draw_tag_near(Canvas& canvas, const Rect& line, double x,
                   const std::vector<std::string>& labels, Color color) {
  const std::string label =
      canvas.fitting(labels, line.width() - canvas.px(2 * kTagPadding), Face::SmallStrong);
  const Size size = tag_size(canvas, label);
  const double width = std::min(size.width(), line.width());
  const double height = std::min(size.height(), line.height());
  const Rect at(std::max(line.left(), std::min(x - width / 2, line.right() - width)),
                line.centre().y() - height / 2, width, height);
  draw_tag(canvas, at, label, color);
  canvas.picture().item({.area = at, .name = labels.front()});
  return at;
}

void strike_last_text(Canvas& canvas) {
  const Shape last = canvas.picture().shapes.back();
  if (last.kind != Shape::Kind::Text) return;
  const double y = last.at.centre().y();
  canvas.picture().line({last.at.left(), y}, {last.at.right(), y}, last.pen);
}

void draw_curved_arrow(Canvas& canvas, Point from, Point control, Point to) {
  const auto point_at = [&](int segment) {
    const double share = static_cast<double>(segment) / kArrowSegments;
    return Line(Line(from, control).point_at(share), Line(control, to).point_at(share))
        .point_at(share);
  };
  for (int i = 1; i < kArrowSegments; ++i)
    canvas.picture().line(point_at(i - 1), point_at(i), Color::Accent, 2);
  const Line last(point_at(kArrowSegments - 1), to);
  const double radius = canvas.px(5);
  const Point head = to - (to - last.p1()) * (radius / std::max(last.length(), 1.0));
  canvas.picture().line(last.p1(), head, Color::Accent, 2);
  canvas.picture().add({.kind = Shape::Kind::Icon,
                        .at = Rect::around(head, radius),
                        .pen = Color::Accent,
                        .icon = Icon::Arrow,
                        .angle = last.turn()});
}

void draw_check_badge(Canvas& canvas, Point centre) {
  canvas.picture().circle(centre, canvas.px(6.5), Color::Accent, Color::Card);
  canvas.picture().icon(Icon::Check, centre, canvas.px(8), Color::OnAccent, canvas.px(1.6));
}

}  // namespace orrery::scene
