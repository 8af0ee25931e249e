// Draws the elements that several views share: log cells, cards, arrows and labels.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

// Words on several lines, measured.
struct Paragraph {
  struct Piece {
    Rect at;
    std::string words;
    Face face = Face::Body;
  };
  std::vector<Piece> pieces;

  double bottom() const { return pieces.empty() ? 0 : pieces.back().at.bottom(); }
};

class Primitives {
 public:
  enum class Look : std::uint8_t {
    Solid,  // safe
    Pale,   // in memory only
    Ghost,  // would be lost
    Place,  // a placeholder for something to come
  };

  Primitives(Picture& picture, const Metrics& metrics)
      : picture_(picture), measurer_(*metrics.measurer), scale_(metrics.percent / 100.0) {}

  double width(const std::string& words, Face face) const { return measurer_.width(words, face); }

  void begin(const std::string& part) { picture_.begin({.name = part}); }
  void item(const Rect& at, const std::string& name, const Ref& ref) {
    picture_.item({.area = at, .name = name, .ref = ref});
  }

  // Draws text vertically centered on `from`, and returns its right edge.
  double write(Point from, const std::string& words, Face face, Color color = Color::Text,
               double right = 1e9);
  // Small and muted.
  void note(Point from, const std::string& words, double right = 1e9) {
    write(from, words, Face::Label, Color::Muted, right);
  }
  void write(const Paragraph& words);
  // Draws `strong` in bold, followed by the rest.
  Paragraph wrap(Point top_left, double width, const std::string& strong,
                 const std::string& rest) const;

  void card(const Rect& at, bool is_ghost, bool is_chosen);
  void cell(const Rect& at, const std::string& words, std::uint64_t term, Look look,
            Face face = Face::LabelStrong);
  void fold(const Rect& at, const std::string& words, bool is_ghost);
  void ring(const Rect& at);

  void arrow(Point from, Point to);

 private:
  Picture& picture_;
  const TextMeasurer& measurer_;
  double scale_;
};

}  // namespace orrery::scene
