#include "gui/scene/stage/message_positions.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "gui/scene/stage/stage_layout.h"

namespace orrery::scene {
namespace {

constexpr double kPace = 12;  // between two tries
constexpr int kAlongTries = 16;
constexpr int kAsideTries = 8;
constexpr double kFree = 4;  // around a message

// A candidate offset, in steps along the link and sideways.
struct Try {
  int along = 0;
  int aside = 0;

  // A message far from its link is hard to attribute, so sideways offsets cost more.
  int cost() const { return std::abs(along) + 3 * std::abs(aside); }
};

std::vector<Try> make_tries() {
  std::vector<Try> out;
  for (int along = -kAlongTries; along <= kAlongTries; ++along) {
    for (int aside = -kAsideTries; aside <= kAsideTries; ++aside) out.push_back({along, aside});
  }
  std::ranges::stable_sort(out, {}, &Try::cost);
  return out;
}

// -- lines

constexpr double kOff = 8;  // from the ends of a line to what it joins
constexpr std::array kAlongSide{0.5, 0.3, 0.7, 0.1, 0.9};
constexpr std::array kTurns{0.0, 30.0, -30.0, 60.0, -60.0};  // around the ring. units: degrees

struct Attempt {
  Line line;
  double cost = 0;
};

struct Side {
  Line edge;
  Point out;  // away from the box
};

std::vector<Attempt> attempts_from(const Rect& box, Point centre, double ring) {
  const std::array sides{Side{{box.top_right(), box.bottom_right()}, {1, 0}},
                         Side{{box.top_left(), box.bottom_left()}, {-1, 0}},
                         Side{{box.bottom_left(), box.bottom_right()}, {0, 1}},
                         Side{{box.top_left(), box.top_right()}, {0, -1}}};
  std::vector<Attempt> out;
  for (const Side& side : sides) {
    for (const double share : kAlongSide) {
      const Point from = side.edge.point_at(share) + side.out * kOff;
      const Point back = from - centre;
      const double towards = std::atan2(back.y(), back.x());
      for (const double turn : kTurns) {
        const double angle = towards + turn * std::numbers::pi / 180;
        const Line line(from, centre + Point(std::cos(angle), std::sin(angle)) * (ring + kOff));
        if (dot_product(line.p2() - line.p1(), side.out) <= 0) continue;
        // Prefers the middle of a side and a line straight to the ring's center.
        const double aside = std::abs(share - 0.5) * side.edge.length() * 0.6;
        out.push_back({line, line.length() + aside + std::abs(turn)});
      }
    }
  }
  return out;
}

}  // namespace

std::optional<Rect> find_place(const Line& way, double share, Size size,
                               const std::vector<Rect>& taken, Size room) {
  static const std::vector<Try> tries = make_tries();
  const double length = way.length();
  if (length < 1) return std::nullopt;
  const Point along(way.dx() / length, way.dy() / length);
  const Point across(-along.y(), along.x());
  const Rect inside = Rect(Point(), room).adjusted(kFree, kFree, -kFree, -kFree);
  for (const Try& one : tries) {
    const double at = share * length + one.along * kPace;
    if (at < 0 || at > length) continue;
    Rect box(Point(), size);
    box.move_centre(way.p1() + along * at + across * (one.aside * kPace));
    if (!inside.contains(box)) continue;
    const Rect wide = box.adjusted(-kFree, -kFree, kFree, kFree);
    const auto covers = [&](const Rect& other) { return other.intersects(wide); };
    if (std::ranges::none_of(taken, covers)) return box;
  }
  return std::nullopt;
}

ClientReach reach_for(const Rect& box, Point centre, double ring, const std::vector<Rect>& taken) {
  std::vector<Attempt> attempts = attempts_from(box, centre, ring);
  if (attempts.empty()) return {.line = Line(box.centre(), centre), .is_free = false};
  std::ranges::stable_sort(attempts, {}, &Attempt::cost);
  const auto is_free = [&](const Attempt& one) {
    const Rect around = Rect(one.line.p1(), one.line.p2()).normalized().adjusted(-1, -1, 1, 1);
    return std::ranges::none_of(taken, [&](const Rect& other) {
      return other.intersects(around) && meets(other, one.line);
    });
  };
  const auto found = std::ranges::find_if(attempts, is_free);
  if (found != attempts.end()) return {.line = found->line};
  return {.line = attempts.front().line, .is_free = false};
}

}  // namespace orrery::scene
