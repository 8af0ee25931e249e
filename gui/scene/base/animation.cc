#include "gui/scene/base/animation.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace orrery::scene {
namespace {

double eased(double share) {
  const double t = std::clamp(share, 0.0, 1.0);
  return t * t * (3 - 2 * t);
}

double mix(double from, double to, double share) {
  return from + (to - from) * share;
}

Rect mix(const Rect& from, const Rect& to, double share) {
  return {mix(from.x(), to.x(), share), mix(from.y(), to.y(), share),
          mix(from.width(), to.width(), share), mix(from.height(), to.height(), share)};
}

// Gives a moving text the width that its own words were fitted to, so that they are not cut on the way.
Rect with_own_width(const Rect& moving, const Shape& shape) {
  if (shape.kind != Shape::Kind::Text) return moving;
  const double spare = moving.width() - shape.at.width();
  return {moving.x() + spare * static_cast<int>(shape.align) / 2, moving.y(), shape.at.width(),
          moving.height()};
}

using Shapes = std::vector<const Shape*>;

// Null if the shape is not animated.
const ShapeGroup* part_of(const Picture& picture, const Shape& shape) {
  if (shape.part < 0) return nullptr;
  const ShapeGroup& part = picture.parts[static_cast<std::size_t>(shape.part)];
  return part.name.empty() ? nullptr : &part;
}

// Each part's shapes, in their order.
std::map<std::string, Shapes> by_part(const Picture& picture) {
  std::map<std::string, Shapes> out;
  for (const Shape& shape : picture.shapes) {
    if (const ShapeGroup* part = part_of(picture, shape)) out[part->name].push_back(&shape);
  }
  return out;
}

// Whether the shapes look the same, ignoring position.
bool same_look(const Shape& a, const Shape& b) {
  Shape moved = a;
  moved.at = b.at;
  moved.part = b.part;
  moved.share = b.share;
  moved.angle = b.angle;
  moved.width = b.width;
  return moved == b;
}

bool same(const Shape& a, const Shape& b) {
  return same_look(a, b) && a.at == b.at && a.share == b.share;
}

Rect around(const Shapes& shapes) {
  Rect out;
  for (const Shape* shape : shapes) out = out.united(shape->at.normalized());
  return out;
}

// For each shape of a part, the one that it was before, or null. A part that gains or loses a shape, such as a
// highlight behind it, keeps those that look the same. What remains in `before` has no successor.
Shapes take_predecessors(Shapes& before, const Shapes& now) {
  const auto same_kind = [](const Shape* a, const Shape* b) { return a->kind == b->kind; };
  if (std::ranges::equal(before, now, same_kind)) return std::exchange(before, {});
  Shapes out(now.size());
  const auto pair_up = [&](const auto& matches) {
    for (std::size_t i = 0; i < now.size(); ++i) {
      if (out[i] != nullptr) continue;
      const auto found =
          std::ranges::find_if(before, [&](const Shape* old) { return matches(old, now[i]); });
      if (found == before.end()) continue;
      out[i] = *found;
      before.erase(found);
    }
  };
  pair_up([](const Shape* a, const Shape* b) { return same_look(*a, *b); });
  pair_up(same_kind);
  return out;
}

class Passage {
 public:
  Passage(const Picture& before, const Picture& now, double share)
      : before_(by_part(before)), after_(by_part(now)), share_(eased(share)) {
    out_.size = now.size;
    out_.items = now.items;
    for (const ShapeGroup& part : now.parts) {
      if (part.elsewhere) elsewhere_[part.name] = *part.elsewhere;
    }
    for (const Shape& shape : now.shapes) add(now, shape);
    for (const auto& [name, shapes] : before_) {
      if (!after_.contains(name)) leave(shapes, way(name, shapes));
    }
  }

  Picture take() { return std::move(out_); }

 private:
  void add(const Picture& now, const Shape& shape) {
    if (part_of(now, shape) == nullptr) {
      out_.shapes.push_back(shape);
      return;
    }
    const ShapeGroup& part = *part_of(now, shape);
    const std::size_t place = seen_[part.name]++;
    const auto found = before_.find(part.name);
    if (found == before_.end()) return come(shape, way(part.name, after_.at(part.name)));
    Shapes& predecessors = predecessors_[part.name];
    if (place == 0) {
      predecessors = take_predecessors(found->second, after_.at(part.name));
      leave(found->second, {});
    }
    if (predecessors[place] == nullptr) return come(shape, {});
    change(*predecessors[place], shape);
  }

  void come(Shape shape, Point way) {
    shape.at.translate(way * (1 - share_));
    shape.alpha *= way.is_null() ? share_ : std::min(1.0, share_ * 4);
    out_.shapes.push_back(std::move(shape));
  }

  void leave(const Shapes& shapes, Point to) {
    for (const Shape* gone : shapes) {
      Shape shape = *gone;
      shape.at.translate(to * share_);
      shape.alpha *= to.is_null() ? 1 - share_ : std::min(1.0, (1 - share_) * 4);
      out_.shapes.push_back(std::move(shape));
    }
  }

  // The offset from the part's position to where it enters from or leaves to.
  Point way(const std::string& name, const Shapes& shapes) const {
    const auto found = elsewhere_.find(name);
    return found == elsewhere_.end() ? Point() : found->second - around(shapes).centre();
  }

  void change(const Shape& from, const Shape& to) {
    Shape now = to;
    const Rect moving = mix(from.at, to.at, share_);
    now.at = with_own_width(moving, to);
    now.share = mix(from.share, to.share, share_);
    now.width = mix(from.width, to.width, share_);
    if (same_look(from, to)) {
      out_.shapes.push_back(std::move(now));
      return;
    }
    Shape old = from;
    old.at = with_own_width(moving, from);
    if (to.drains && !from.drains) {
      old.drained = share_;
      out_.shapes.push_back(std::move(now));
      out_.shapes.push_back(std::move(old));
      return;
    }
    // A filled shape covers the old one. Otherwise the old one must fade out.
    if (to.fill == Color::None || to.alpha < 1) old.alpha *= 1 - share_;
    now.alpha *= share_;
    out_.shapes.push_back(std::move(old));
    out_.shapes.push_back(std::move(now));
  }

  std::map<std::string, Shapes> before_;
  std::map<std::string, Shapes> after_;
  std::map<std::string, Shapes> predecessors_;
  double share_;
  std::map<std::string, Point> elsewhere_;
  std::map<std::string, std::size_t> seen_;
  Picture out_;
};

bool same(const Shapes& a, const Shapes& b) {
  return std::ranges::equal(a, b,
                            [](const Shape* one, const Shape* two) { return same(*one, *two); });
}

}  // namespace

Picture between(const Picture& before, const Picture& now, double share) {
  return share >= 1 ? now : Passage(before, now, share).take();
}

bool differs(const Picture& before, const Picture& now) {
  const auto old = by_part(before);
  const auto shown = by_part(now);
  return !std::ranges::equal(old, shown, [](const auto& one, const auto& two) {
    return one.first == two.first && same(one.second, two.second);
  });
}

Picture ringed(const Picture& before, const Picture& now) {
  const auto old = by_part(before);
  const auto shown = by_part(now);
  Picture out = now;
  for (const ShapeGroup& part : now.parts) {
    const auto found = shown.find(part.name);
    if (part.quiet || found == shown.end()) continue;
    const auto known = old.find(part.name);
    if (known != old.end() && same(known->second, found->second)) continue;
    out.shapes.push_back({.kind = Shape::Kind::Round,
                          .at = around(found->second).adjusted(-4, -4, 4, 4),
                          .pen = Color::Accent,
                          .width = 2,
                          .radius = 8});
  }
  return out;
}

}  // namespace orrery::scene
