// Draws the numbered markers that link a list of causes to their places in the cluster diagram.
#include <cmath>
#include <map>
#include <numbers>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/draw_context.h"

namespace orrery::scene {
namespace {

// Markers go clockwise from the upper right of a member's ring, or leftward from the corner of a client's card.
std::optional<Point> place_of_mark(const DrawContext& draw_context, const server::Address& at,
                                   std::size_t nth, double side) {
  if (at.kind == server::Address::Kind::Client) {
    const Rect* card = draw_context.card_of(at.no);
    if (card == nullptr) return std::nullopt;
    return Point(card->right() - static_cast<double>(nth) * (side + 4), card->top());
  }
  const ClientPlacement* seat = draw_context.seat_of(at.no);
  if (seat == nullptr) return std::nullopt;
  const double radius = seat->ring() + side / 4;
  const double step = (side + 4) / radius;
  const double angle = -std::numbers::pi / 4 + static_cast<double>(nth) * step;
  return seat->centre + Point(radius * std::cos(angle), radius * std::sin(angle));
}

}  // namespace

void draw_cause_marks(DrawContext& draw_context) {
  const double side =
      draw_context.measurer.height(draw_context.small_strong()) + 8 * draw_context.scale;
  std::map<server::Address, std::size_t> taken;
  for (const StageMark& mark : draw_context.view.marks) {
    const auto centre = place_of_mark(draw_context, mark.at, taken[mark.at]++, side);
    if (!centre) continue;
    draw_context.picture.begin({.name = text("cause {}", mark.number)});
    draw_context.picture.circle(*centre, side / 2, mark.is_chosen ? Color::Accent : Color::Card,
                                Color::Accent, 2);
    draw_context.picture.words(Rect::around(*centre, side / 2), std::to_string(mark.number),
                               mark.is_chosen ? Color::OnAccent : Color::Accent,
                               draw_context.small_strong(), Align::Centre);
  }
}

}  // namespace orrery::scene
