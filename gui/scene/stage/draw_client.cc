// Draws a client as a card with its endpoint, its request and the responses that it received.
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/client_card.h"
#include "gui/scene/stage/draw_context.h"

namespace orrery::scene {
namespace {

class ClientArtist {
 public:
  ClientArtist(DrawContext& draw_context, std::uint32_t no, const Rect& at)
      : draw_context_(draw_context),
        no_(no),
        at_(at),
        card_(draw_context.view.is_detailed ? client_in_detail(draw_context.scene.now, no)
                                            : card_of_client(draw_context.scene.now, no)) {}

  void draw() {
    const Ref ref{.kind = Ref::Kind::Client, .number = no_};
    const bool chosen = draw_context_.is_selected(ref);
    draw_context_.picture.begin({.name = card_.name + " card"});
    draw_context_.picture.round(at_, Color::Card, chosen ? Color::Accent : Color::Line,
                                chosen ? 2 : 1, 10);
    draw_context_.picture.item({.area = at_, .name = card_.full, .ref = ref});
    draw_context_.taken.push_back(at_);
    if (draw_context_.view.is_detailed) {
      draw_in_detail();
    } else if (draw_context_.plan.is_slim) {
      draw_slim();
    } else {
      draw_whole();
    }
  }

 private:
  double pad() const { return (draw_context_.view.is_detailed ? 6 : 12) * draw_context_.scale; }

  // The first line: who it is.
  double draw_head(double y) {
    const double icon = 16 * draw_context_.scale;
    draw_context_.picture.icon(Icon::Client, Point(at_.left() + pad() + icon / 2, y), icon,
                               Color::Muted);
    const double x = at_.left() + pad() + icon + 6 * draw_context_.scale;
    return draw_context_.write(Point(x, y), card_.name, Face::BodyStrong) + 8 * draw_context_.scale;
  }

  void draw_whole() {
    const double high = at_.height() / 3.4;
    double y = at_.top() + high * 0.82;
    const double x = draw_head(y);
    fitting(x, y, card_.of, draw_context_.small(), Color::Muted);
    for (const CardLine& line : card_.lines) {
      y += high * 0.88;
      draw_line(line, at_.left() + pad(), y,
                line.is_strong ? Face::BodyMedium : draw_context_.small());
    }
  }

  // Two lines: what it asked beside its name.
  void draw_slim() {
    const double high = at_.height() / 2;
    double y = at_.top() + high * 0.56;
    double x = draw_head(y);
    for (const CardLine& line : card_.lines) {
      draw_line(line, x, y, line.is_strong ? Face::BodyMedium : draw_context_.small());
      x = at_.left() + pad();
      y += high * 0.88;
    }
  }

  // Draws as many small lines as fit, starting next to the name on a short card. The item's name has all of them.
  void draw_in_detail() {
    const double high = draw_context_.scene.metrics.small;
    const double head = at_.top() + 4 + draw_context_.sizes.body / 2;
    const double beside = draw_head(head);
    const bool is_low =
        at_.height() < draw_context_.sizes.body + 2 * high + 4 && card_.lines.size() > 1;
    if (!is_low) fitting(beside, head, card_.of, Face::Small, Color::Muted);
    const double below = head + (draw_context_.sizes.body + high) / 2;
    Point at = is_low ? Point(beside, head) : Point(at_.left() + pad(), below);
    for (const CardLine& line : card_.lines) {
      if (at.y() + high / 2 > at_.bottom()) break;
      draw_line(line, at.x(), at.y(), Face::Small);
      at = Point(at_.left() + pad(), std::max(below, at.y() + high));
    }
  }

  void draw_line(const CardLine& line, double x, double y, Face face) {
    const double left = x;
    if (line.icon != Icon::None) {
      const double icon = 13 * draw_context_.scale;
      draw_context_.picture.icon(line.icon, Point(x + icon / 2, y), icon, line.color, 1.8);
      x += icon + 6 * draw_context_.scale;
    }
    const std::string words =
        fitting_words(line.words, line.shorter, at_.right() - 6 - x, face, draw_context_.measurer);
    fitting(x, y, words, face, face == draw_context_.small() ? Color::Muted : Color::Text);
    if (line.watcher.kind == Ref::Kind::Nothing) return;
    const double high = draw_context_.measurer.height(face) + 4;
    draw_context_.picture.item({.area = Rect(left, y - high / 2, at_.right() - pad() - left, high),
                                .name = text("{}'s watch: {}", card_.name, line.words),
                                .ref = line.watcher});
  }

  // User text may be of any length, so it is elided at the card's edge.
  void fitting(double x, double y, const std::string& words, Face face, Color color) {
    const double high = draw_context_.measurer.height(face);
    draw_context_.picture.words(Rect(x, y - high / 2, at_.right() - 6 - x, high), words, color,
                                face);
  }

  DrawContext& draw_context_;
  std::uint32_t no_;
  const Rect& at_;
  ClientCard card_;
};

}  // namespace

void draw_client(DrawContext& draw_context, std::size_t client) {
  ClientArtist(draw_context, draw_context.clients[client], draw_context.plan.clients[client])
      .draw();
}

}  // namespace orrery::scene
