// Defines the points, sizes and rectangles used in pictures, as plain values.
//   units: pixels; x grows to the right, y downward
#pragma once

#include <algorithm>
#include <cmath>
#include <numbers>
#include <optional>

namespace orrery::scene {

class Point {
 public:
  constexpr Point() = default;
  constexpr Point(double x, double y) : x_(x), y_(y) {}

  constexpr double x() const { return x_; }
  constexpr double y() const { return y_; }
  constexpr bool is_null() const { return x_ == 0 && y_ == 0; }

  constexpr Point& operator+=(Point by) { return *this = *this + by; }
  friend constexpr Point operator+(Point a, Point b) { return {a.x_ + b.x_, a.y_ + b.y_}; }
  friend constexpr Point operator-(Point a, Point b) { return {a.x_ - b.x_, a.y_ - b.y_}; }
  friend constexpr Point operator-(Point a) { return {-a.x_, -a.y_}; }
  friend constexpr Point operator*(Point a, double by) { return {a.x_ * by, a.y_ * by}; }
  friend constexpr Point operator/(Point a, double by) { return {a.x_ / by, a.y_ / by}; }
  friend constexpr bool operator==(Point, Point) = default;

 private:
  double x_ = 0;
  double y_ = 0;
};

constexpr double dot_product(Point a, Point b) {
  return a.x() * b.x() + a.y() * b.y();
}

class Size {
 public:
  constexpr Size() = default;
  constexpr Size(double width, double height) : width_(width), height_(height) {}

  constexpr double width() const { return width_; }
  constexpr double height() const { return height_; }
  constexpr void set_width(double width) { width_ = width; }
  constexpr void set_height(double height) { height_ = height; }
  constexpr bool empty() const { return width_ <= 0 || height_ <= 0; }

  friend constexpr bool operator==(Size, Size) = default;

 private:
  double width_ = 0;
  double height_ = 0;
};

// A rectangle. When it stores a line, its width and height may be negative.
class Rect {
 public:
  constexpr Rect() = default;
  constexpr Rect(double x, double y, double width, double height)
      : x_(x), y_(y), width_(width), height_(height) {}
  constexpr Rect(Point corner, Size size)
      : Rect(corner.x(), corner.y(), size.width(), size.height()) {}
  constexpr Rect(Point from, Point to)
      : Rect(from.x(), from.y(), to.x() - from.x(), to.y() - from.y()) {}
  // The square that holds a circle.
  static constexpr Rect around(Point centre, double radius) {
    return {centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius};
  }

  constexpr double x() const { return x_; }
  constexpr double y() const { return y_; }
  constexpr double width() const { return width_; }
  constexpr double height() const { return height_; }
  constexpr double left() const { return x_; }
  constexpr double top() const { return y_; }
  constexpr double right() const { return x_ + width_; }
  constexpr double bottom() const { return y_ + height_; }
  constexpr Size size() const { return {width_, height_}; }
  constexpr Point top_left() const { return {left(), top()}; }
  constexpr Point top_right() const { return {right(), top()}; }
  constexpr Point bottom_left() const { return {left(), bottom()}; }
  constexpr Point bottom_right() const { return {right(), bottom()}; }
  constexpr Point centre() const { return {x_ + width_ / 2, y_ + height_ / 2}; }
  // Whether both sides are zero. A horizontal or vertical line is not null.
  constexpr bool is_null() const { return width_ == 0 && height_ == 0; }
  constexpr bool empty() const { return width_ <= 0 || height_ <= 0; }

  // Moves one edge and keeps the others.
  constexpr void set_right(double x) { width_ = x - x_; }
  constexpr void set_bottom(double y) { height_ = y - y_; }
  constexpr void set_width(double width) { width_ = width; }
  constexpr void set_height(double height) { height_ = height; }
  // Moves the rectangle without resizing it.
  constexpr void move_top(double y) { y_ = y; }
  constexpr void move_centre(Point to) { *this = translated(to - centre()); }
  constexpr void translate(Point by) { *this = translated(by); }
  constexpr void translate(double x, double y) { *this = translated(x, y); }

  constexpr Rect translated(double x, double y) const { return {x_ + x, y_ + y, width_, height_}; }
  constexpr Rect translated(Point by) const { return translated(by.x(), by.y()); }
  // Moves each edge by an offset, with right and down positive.
  constexpr Rect adjusted(double left, double top, double right, double bottom) const {
    return {x_ + left, y_ + top, width_ + right - left, height_ + bottom - top};
  }
  // The same area with a non-negative width and height.
  constexpr Rect normalized() const {
    return {std::min(left(), right()), std::min(top(), bottom()), std::max(width_, -width_),
            std::max(height_, -height_)};
  }

  // Includes the edges.
  bool contains(Point point) const;
  bool contains(const Rect& other) const;
  // Do they share more than an edge?
  bool intersects(const Rect& other) const;
  // The bounding rectangle of both. A null rectangle is ignored.
  Rect united(const Rect& other) const;
  // The overlap, or a null rectangle if there is none.
  Rect intersected(const Rect& other) const;

  friend constexpr bool operator==(const Rect&, const Rect&) = default;

 private:
  double x_ = 0;
  double y_ = 0;
  double width_ = 0;
  double height_ = 0;
};

inline bool Rect::contains(Point point) const {
  const Rect own = normalized();
  return !own.empty() && point.x() >= own.left() && point.x() <= own.right() &&
         point.y() >= own.top() && point.y() <= own.bottom();
}

inline bool Rect::contains(const Rect& other) const {
  return !other.normalized().empty() && contains(other.top_left()) &&
         contains(other.bottom_right());
}

inline bool Rect::intersects(const Rect& other) const {
  const Rect a = normalized();
  const Rect b = other.normalized();
  return !a.empty() && !b.empty() && a.left() < b.right() && b.left() < a.right() &&
         a.top() < b.bottom() && b.top() < a.bottom();
}

inline Rect Rect::united(const Rect& other) const {
  if (is_null()) return other;
  if (other.is_null()) return *this;
  const Rect a = normalized();
  const Rect b = other.normalized();
  return {Point(std::min(a.left(), b.left()), std::min(a.top(), b.top())),
          Point(std::max(a.right(), b.right()), std::max(a.bottom(), b.bottom()))};
}

inline Rect Rect::intersected(const Rect& other) const {
  if (!intersects(other)) return {};
  const Rect a = normalized();
  const Rect b = other.normalized();
  return {Point(std::max(a.left(), b.left()), std::max(a.top(), b.top())),
          Point(std::min(a.right(), b.right()), std::min(a.bottom(), b.bottom()))};
}

class Line {
 public:
  constexpr Line() = default;
  constexpr Line(Point from, Point to) : from_(from), to_(to) {}

  constexpr Point p1() const { return from_; }
  constexpr Point p2() const { return to_; }
  constexpr double dx() const { return to_.x() - from_.x(); }
  constexpr double dy() const { return to_.y() - from_.y(); }
  constexpr bool is_null() const { return from_ == to_; }
  double length() const { return std::hypot(dx(), dy()); }
  constexpr Point centre() const { return (from_ + to_) / 2; }
  // 0 = its beginning, 1 = its end.
  constexpr Point point_at(double share) const { return from_ + (to_ - from_) * share; }
  constexpr Line translated(Point by) const { return {from_ + by, to_ + by}; }
  // The angle, clockwise from the positive x axis.
  // units: degrees
  double turn() const { return std::atan2(dy(), dx()) * 180 / std::numbers::pi; }
  // The point at which the two segments intersect, if any.
  std::optional<Point> crossing(const Line& other) const;

  friend constexpr bool operator==(const Line&, const Line&) = default;

 private:
  Point from_;
  Point to_;
};

inline std::optional<Point> Line::crossing(const Line& other) const {
  const Point way = to_ - from_;
  const Point back = other.from_ - other.to_;
  const Point apart = from_ - other.from_;
  const double area = way.y() * back.x() - way.x() * back.y();
  if (area == 0) return std::nullopt;  // side by side
  const double here = (back.y() * apart.x() - back.x() * apart.y()) / area;
  const double there = (way.x() * apart.y() - way.y() * apart.x()) / area;
  if (here < 0 || here > 1 || there < 0 || there > 1) return std::nullopt;
  return point_at(here);
}

}  // namespace orrery::scene
