#include "gui/scene/base/picture.h"

#include <algorithm>

#include "base/strings/excerpt.h"
#include "base/text.h"

namespace orrery::scene {
namespace {

constexpr double kReach = 10;  // hit-test distance for thin items

double distance(Point point, const Line& line) {
  const double length = line.length();
  if (length < 1) return Line(point, line.p1()).length();
  const Point along(line.dx() / length, line.dy() / length);
  const double at = std::clamp(dot_product(point - line.p1(), along), 0.0, length);
  return Line(point, line.p1() + along * at).length();
}

}  // namespace

void Picture::add(Shape shape) {
  shape.part = static_cast<std::int32_t>(parts.size()) - 1;
  shapes.push_back(std::move(shape));
}

void Picture::box(const Rect& at, Color fill, Color pen) {
  add({.kind = Shape::Kind::Box, .at = at, .fill = fill, .pen = pen});
}

void Picture::round(const Rect& at, Color fill, Color pen, double width, double radius) {
  add({.kind = Shape::Kind::Round,
       .at = at,
       .fill = fill,
       .pen = pen,
       .width = width,
       .radius = radius});
}

void Picture::circle(Point centre, double radius, Color fill, Color pen, double width) {
  add({.kind = Shape::Kind::Ellipse,
       .at = Rect::around(centre, radius),
       .fill = fill,
       .pen = pen,
       .width = width});
}

void Picture::line(Point from, Point to, Color pen, double width, bool dashed) {
  if (from == to) return;
  add({.kind = Shape::Kind::Line,
       .at = Rect(from, to),
       .pen = pen,
       .width = width,
       .dashed = dashed});
}

void Picture::text(const Rect& at, const std::string& text, Color pen, Face face, Align align) {
  if (text.empty()) return;
  add({.kind = Shape::Kind::Text,
       .at = at,
       .pen = pen,
       .text = with_escapes(text),
       .face = face,
       .align = align});
}

void Picture::say(const Rect& at, const std::string& label, Color pen, Face face) {
  text(at, label, pen, face);
  item({.area = at, .name = label});
}

void Picture::icon(Icon icon, Point centre, double side, Color pen, double width) {
  add({.kind = Shape::Kind::Icon,
       .at = Rect::around(centre, side / 2),
       .pen = pen,
       .width = width,
       .icon = icon});
}

int Picture::item_at(Point point) const {
  for (std::size_t i = items.size(); i > 0; --i) {
    if (items[i - 1].area.contains(point)) return static_cast<int>(i - 1);
  }
  for (std::size_t i = items.size(); i > 0; --i) {
    const Line& along = items[i - 1].along;
    if (!along.is_null() && distance(point, along) <= kReach) return static_cast<int>(i - 1);
  }
  return -1;
}

std::string Picture::text_twin() const {
  std::vector<std::string> lines;
  for (const Item& item : items) {
    if (!item.name.empty()) lines.push_back(item.name);
  }
  return joined(lines, "\n");
}

std::string glyph(ItemChange change) {
  switch (change) {
    case ItemChange::Same: return {};
    case ItemChange::Added: return "+";
    case ItemChange::Changed: return "~";
    case ItemChange::Removed: return "-";
  }
  return {};
}

Color tint(ItemChange change) {
  switch (change) {
    case ItemChange::Same: return Color::None;
    case ItemChange::Added: return Color::AddedTint;
    case ItemChange::Changed: return Color::ChangedTint;
    case ItemChange::Removed: return Color::RemovedTint;
  }
  return Color::None;
}

}  // namespace orrery::scene
