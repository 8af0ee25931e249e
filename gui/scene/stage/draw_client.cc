// A client: a card that says whom it talks to, what it asked, and what it heard.
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/client_card.h"
#include "gui/scene/stage/draw_context.h"

namespace orrery::pictures {
namespace {

class ClientArtist {
 public:
  ClientArtist(Easel& easel, std::uint32_t no, const Rect& at)
      : easel_(easel),
        no_(no),
        at_(at),
        card_(easel.view.is_detailed ? client_in_detail(easel.scene.now, no)
                                     : card_of_client(easel.scene.now, no)) {}

  void draw() {
    const Ref ref{.kind = Ref::Kind::Client, .number = no_};
    const bool chosen = easel_.is_selected(ref);
    easel_.picture.begin({.name = card_.name + " card"});
    easel_.picture.round(at_, Ink::Card, chosen ? Ink::Accent : Ink::Line, chosen ? 2 : 1, 10);
    easel_.picture.item({.area = at_, .name = card_.full, .ref = ref});
    easel_.taken.push_back(at_);
    if (easel_.view.is_detailed) {
      draw_in_detail();
    } else if (easel_.plan.is_slim) {
      draw_slim();
    } else {
      draw_whole();
    }
  }

 private:
  double pad() const { return (easel_.view.is_detailed ? 6 : 12) * easel_.scale; }

  // The first line: who it is.
  double draw_head(double y) {
    const double icon = 16 * easel_.scale;
    easel_.picture.icon(Icon::Client, Point(at_.left() + pad() + icon / 2, y), icon, Ink::Muted);
    const double x = at_.left() + pad() + icon + 6 * easel_.scale;
    return easel_.write(Point(x, y), card_.name, Face::BodyStrong) + 8 * easel_.scale;
  }

  void draw_whole() {
    const double high = at_.height() / 3.4;
    double y = at_.top() + high * 0.82;
    const double x = draw_head(y);
    fitting(x, y, card_.of, easel_.small(), Ink::Muted);
    for (const CardLine& line : card_.lines) {
      y += high * 0.88;
      draw_line(line, at_.left() + pad(), y, line.is_strong ? Face::BodyMedium : easel_.small());
    }
  }

  // Two lines: what it asked beside its name.
  void draw_slim() {
    const double high = at_.height() / 2;
    double y = at_.top() + high * 0.56;
    double x = draw_head(y);
    for (const CardLine& line : card_.lines) {
      draw_line(line, x, y, line.is_strong ? Face::BodyMedium : easel_.small());
      x = at_.left() + pad();
      y += high * 0.88;
    }
  }

  // As many small lines as have room, on a low card the first one beside its name: its item has them all.
  void draw_in_detail() {
    const double high = easel_.scene.metrics.small;
    const double head = at_.top() + 4 + easel_.sizes.body / 2;
    const double beside = draw_head(head);
    const bool is_low = at_.height() < easel_.sizes.body + 2 * high + 4 && card_.lines.size() > 1;
    if (!is_low) fitting(beside, head, card_.of, Face::Small, Ink::Muted);
    const double below = head + (easel_.sizes.body + high) / 2;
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
      const double icon = 13 * easel_.scale;
      easel_.picture.icon(line.icon, Point(x + icon / 2, y), icon, line.ink, 1.8);
      x += icon + 6 * easel_.scale;
    }
    const std::string words =
        fitting_words(line.words, line.shorter, at_.right() - 6 - x, face, easel_.ruler);
    fitting(x, y, words, face, face == easel_.small() ? Ink::Muted : Ink::Text);
    if (line.watcher.kind == Ref::Kind::Nothing) return;
    const double high = easel_.ruler.height(face) + 4;
    easel_.picture.item({.area = Rect(left, y - high / 2, at_.right() - pad() - left, high),
                         .name = text("{}'s watch: {}", card_.name, line.words),
                         .ref = line.watcher});
  }

  // What users typed may be of any length: it ends with the card.
  void fitting(double x, double y, const std::string& words, Face face, Ink ink) {
    const double high = easel_.ruler.height(face);
    easel_.picture.words(Rect(x, y - high / 2, at_.right() - 6 - x, high), words, ink, face);
  }

  Easel& easel_;
  std::uint32_t no_;
  const Rect& at_;
  ClientCard card_;
};

}  // namespace

void draw_client(Easel& easel, std::size_t client) {
  ClientArtist(easel, easel.clients[client], easel.plan.clients[client]).draw();
}

}  // namespace orrery::pictures
