// Checks that no text in a picture overlaps other text or leaves the picture, and that only users' own text is
// truncated.
//   used by: tests/gui    uses: picture.h, ruler.h
#pragma once

#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

#include "gui/qt/paint/font_measurer.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui::testing {

struct Written {
  std::size_t shape = 0;  // of the picture's
  Rect box;
  std::string text;
  std::string part;
  bool is_cut = false;
};

// Where the letters are; words that don't fit are cut, with a sign, when they are painted.
inline std::vector<Written> written_in(const Picture& picture, int percent) {
  const TextMeasurer& measurer = font_measurer(percent);
  std::vector<Written> out;
  for (std::size_t i = 0; i < picture.shapes.size(); ++i) {
    const Shape& shape = picture.shapes[i];
    if (shape.kind != Shape::Kind::Text) continue;
    const double whole = measurer.width(shape.text, shape.face);
    const double wide = std::min(whole, shape.at.width());
    const double high =
        measurer.height(shape.face) * 0.7;  // letters, without the space between lines
    Rect box(shape.at.left(), shape.at.centre().y() - high / 2, wide, high);
    if (shape.align == Align::Centre) box.move_centre(shape.at.centre());
    if (shape.align == Align::Right) box = box.translated(shape.at.right() - box.right(), 0);
    const std::string part =
        shape.part < 0 ? std::string() : picture.parts[static_cast<std::size_t>(shape.part)].name;
    out.push_back({i, box, shape.text, part, whole > shape.at.width() + 0.5});
  }
  return out;
}

// A head that stays in sight lies over the rows that pass below it.
inline bool is_covered(const Picture& picture, const Written& below, const Written& above,
                       const Rect& both) {
  for (std::size_t i = below.shape + 1; i < above.shape; ++i) {
    const Shape& shape = picture.shapes[i];
    const bool fills = shape.fill != Color::None && shape.alpha >= 1 &&
                       (shape.kind == Shape::Kind::Box || shape.kind == Shape::Kind::Round);
    if (fills && shape.at.adjusted(-1, -1, 1, 1).contains(both)) return true;
  }
  return false;
}

// For pictures that can be moved below the window, whose edges are not their ends.
inline void expect_apart(const Picture& picture, int percent) {
  const std::vector<Written> written = written_in(picture, percent);
  int faults = 0;
  for (std::size_t a = 0; a < written.size() && faults < 5; ++a) {
    for (std::size_t b = a + 1; b < written.size(); ++b) {
      const Rect both = written[a].box.intersected(written[b].box);
      if (both.width() <= 1 || both.height() <= 1) continue;
      if (is_covered(picture, written[a], written[b], both)) continue;
      ++faults;
      ADD_FAILURE() << written[a].text << " lies on " << written[b].text;
    }
  }
}

inline void expect_readable(const Picture& picture, int percent) {
  expect_apart(picture, percent);
  const Rect whole = Rect(Point(), picture.size).adjusted(-1, -1, 1, 1);
  for (const Written& one : written_in(picture, percent)) {
    EXPECT_TRUE(whole.contains(one.box)) << one.text << " sticks out";
  }
}

// A card ends what a user typed with three dots.
inline void expect_whole(const Picture& picture, int percent) {
  expect_readable(picture, percent);
  for (const Written& one : written_in(picture, percent)) {
    EXPECT_TRUE(!one.is_cut || one.part.ends_with(" card")) << one.text << " is cut";
  }
}

}  // namespace orrery::gui::testing
