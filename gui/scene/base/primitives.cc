#include "gui/scene/base/primitives.h"

#include <algorithm>

#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

constexpr double kCellCorner = 6;
constexpr double kPaleCell = 0.35;
constexpr double kCellEdge = 0.55;

}  // namespace

double Primitives::write(Point from, const std::string& words, Face face, Color color,
                         double right) {
  const double wide = std::max(0.0, std::min(measurer_.width(words, face) + 1, right - from.x()));
  const double high = measurer_.height(face);
  picture_.words(Rect(from.x(), from.y() - high / 2, wide, high), words, color, face);
  return from.x() + wide;
}

void Primitives::write(const Paragraph& words) {
  for (const Paragraph::Piece& piece : words.pieces) {
    picture_.words(piece.at, piece.words, Color::Text, piece.face);
  }
}

Paragraph Primitives::wrap(Point top_left, double width, const std::string& strong,
                           const std::string& rest) const {
  Paragraph out;
  const double high = measurer_.height(Face::Body);
  double x = 0;
  double y = top_left.y();
  for (const Face face : {Face::BodyStrong, Face::Body}) {
    const std::string& words = face == Face::BodyStrong ? strong : rest;
    const double space = measurer_.width(" ", face);
    bool is_new = true;  // a piece
    for (const std::string& word : single_words(words)) {
      const double wide = measurer_.width(word, face);
      if (x > 0 && x + space + wide > width) {
        x = 0;
        y += high;
        is_new = true;
      }
      if (is_new) {
        const double from = x == 0 ? 0 : x + space;
        out.pieces.push_back({Rect(top_left.x() + from, y, 0, high), {}, face});
      }
      Paragraph::Piece& piece = out.pieces.back();
      piece.words += is_new ? word : ' ' + word;
      piece.at.set_width(measurer_.width(piece.words, face) + 1);
      x = piece.at.right() - top_left.x();
      is_new = false;
    }
  }
  return out;
}

void Primitives::card(const Rect& at, bool is_ghost, bool is_chosen) {
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .fill = is_ghost ? Color::None : Color::Card,
                .pen = is_chosen  ? Color::Accent
                       : is_ghost ? Color::Muted
                                  : Color::Line,
                .width = is_chosen ? 2.0 : 1.0,
                .dashed = is_ghost,
                .radius = 8,
                .drains = true});
}

// Always three layers, so that any style can animate into any other.
void Primitives::cell(const Rect& at, const std::string& words, std::uint64_t term, Look look,
                      Face face) {
  const bool is_there = look == Look::Solid || look == Look::Pale;
  const bool is_safe = look == Look::Solid;
  picture_.round(at, is_there ? Color::Card : Color::None, Color::None, 1, kCellCorner);
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .fill = is_there ? term_color(term) : Color::None,
                .radius = kCellCorner,
                .alpha = look == Look::Pale ? kPaleCell : 1});
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .pen = is_there ? Color::Text : Color::Muted,
                .width = is_safe ? 1.2 : 1.6,
                .dashed = look == Look::Pale,
                .dotted = !is_there,
                .radius = kCellCorner,
                .alpha = is_safe ? kCellEdge : 1});
  const Color color = is_safe ? Color::OnTerm : look == Look::Pale ? Color::Text : Color::Muted;
  picture_.words(at, words, color, face, Align::Centre);
}

void Primitives::fold(const Rect& at, const std::string& words, bool is_ghost) {
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .fill = is_ghost ? Color::None : Color::Faint,
                .pen = Color::Muted,
                .width = is_ghost ? 1.6 : 1.0,
                .dotted = is_ghost,
                .radius = kCellCorner});
  picture_.words(at, words, Color::Muted, Face::Label, Align::Centre);
}

void Primitives::ring(const Rect& at) {
  picture_.round(at.adjusted(-3, -3, 3, 3), Color::None, Color::Accent, 2, kCellCorner + 3);
}

void Primitives::arrow(Point from, Point to) {
  const double head = 12 * scale_;
  const bool is_down = to.y() > from.y();
  const Point back = is_down ? Point(0, head / 2) : Point(head / 2, 0);
  picture_.line(from, to - back, Color::Muted, 2.5);
  picture_.add({.kind = Shape::Kind::Icon,
                .at = Rect::around(to - back, head / 2),
                .pen = Color::Muted,
                .icon = Icon::Arrow,
                .angle = is_down ? 90.0 : 0.0});
}

}  // namespace orrery::scene
