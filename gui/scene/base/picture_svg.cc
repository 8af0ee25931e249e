#include "gui/scene/base/picture_svg.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <numbers>
#include <set>

#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

// The advances of Inter's printable ASCII characters, in hundredths of the font size.
using AdvanceTable = std::array<std::uint8_t, 95>;
constexpr AdvanceTable kRegularAdvances{
    28, 28, 40, 63, 64, 81, 64, 22, 36, 36, 50, 66, 28, 46, 28, 36, 62, 46, 61, 64, 64, 61, 62, 57,
    62, 62, 28, 28, 66, 66, 66, 51, 94, 68, 65, 73, 72, 60, 59, 74, 74, 26, 54, 65, 56, 89, 75, 76,
    63, 76, 64, 64, 64, 74, 68, 95, 64, 66, 62, 36, 36, 36, 47, 45, 50, 56, 62, 56, 62, 58, 36, 61,
    59, 24, 24, 54, 24, 87, 59, 60, 61, 61, 37, 52, 36, 58, 56, 81, 54, 56, 54, 36, 33, 36, 66};
constexpr AdvanceTable kBoldAdvances{
    25, 31, 40, 64, 65, 84, 66, 21, 39, 39, 54, 67, 30, 47,  29, 38, 67, 48,  62,
    65, 67, 63, 65, 59, 65, 65, 29, 30, 67, 67, 67, 54, 100, 72, 66, 74, 72,  61,
    59, 75, 74, 27, 56, 68, 57, 91, 74, 77, 64, 78, 65, 65,  66, 73, 72, 101, 69,
    70, 65, 39, 38, 39, 48, 47, 50, 57, 63, 58, 63, 59, 38,  63, 61, 26, 26,  57,
    26, 90, 61, 61, 62, 62, 40, 55, 38, 61, 58, 84, 56, 58,  56, 39, 36, 39,  67};
constexpr int kMonoAdvance = 60;
constexpr int kOtherAdvance = 80;
// From U+3000 on come the square letters of Chinese, Japanese and Korean, and emoji.
constexpr unsigned kFirstWideLead = 0xe3;
constexpr int kWideAdvance = 100;

class TableMeasurer : public TextMeasurer {
 public:
  double width(std::string_view line, Face face) const override {
    const Font font = type_of(face);
    const AdvanceTable& advances = font.weight >= 600 ? kBoldAdvances : kRegularAdvances;
    std::int64_t hundredths = 0;
    for (const char letter : line) {
      const auto byte = static_cast<unsigned char>(letter);
      if ((byte & 0xc0U) == 0x80U) continue;  // continues a UTF-8 character
      const bool is_listed = byte >= ' ' && byte <= '~';
      const int proportional = is_listed ? advances[byte - 32U] : kOtherAdvance;
      const int narrow = font.mono ? kMonoAdvance : proportional;
      hundredths += byte >= kFirstWideLead ? kWideAdvance : narrow;
    }
    return static_cast<double>(hundredths * font.pixels) / 100;
  }

  double height(Face face) const override { return 1.2 * type_of(face).pixels; }
};

// Rounds to tenths. The offset keeps a tie from going either way, where a compiler fuses a multiplication and an
// addition.
std::string svg_number(double value) {
  const auto tenths = static_cast<std::int64_t>(std::floor(value * 10 + 0.5001));
  const std::int64_t size = std::abs(tenths);
  return text("{}{}{}", tenths < 0 ? "-" : "", size / 10,
              size % 10 == 0 ? "" : text(".{}", size % 10));
}

std::string svg_attribute(std::string_view name, double value) {
  return text(R"( {}="{}")", name, svg_number(value));
}

std::string fitted_text(const Shape& shape) {
  const auto fits = [&](const std::string& line) {
    return svg_measurer().width(line, shape.face) <= shape.at.width() + 0.5;
  };
  if (fits(shape.text)) return shape.text;
  if (shape.cut == Elision::Middle) {
    return elide_middle(shape.text, {svg_measurer(), shape.face, shape.at.width()});
  }
  for (std::size_t kept = letters(shape.text); kept > 0; --kept) {
    std::string line = text("{}\u2026", first_letters(shape.text, kept - 1));
    if (fits(line)) return line;
  }
  return {};
}

// SVG has no letter for the ellipses in an icon's outline.
std::string icon_path(Icon icon) {
  const auto words = split_fields(outline(icon));
  std::string out;
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (words[at] != "E") {
      out += text("{} ", words[at]);
      continue;
    }
    out += text("M {0} {1} m -{2} 0 a {2} {3} 0 1 0 0 -.01 Z ", words[at + 1], words[at + 2],
                words[at + 3], words[at + 4]);
    at += 4;
  }
  return std::string(trimmed(out));
}

class SvgWriter {
 public:
  void add(const Shape& shape) {
    if (shape.alpha <= 0) return;
    switch (shape.kind) {
      case Shape::Kind::Box: return add_box(shape, 0);
      case Shape::Kind::Round: return add_box(shape, shape.radius);
      case Shape::Kind::Ellipse: return add_ellipse(shape);
      case Shape::Kind::Line: return add_line(shape);
      case Shape::Kind::Text: return add_text(shape);
      case Shape::Kind::Arc: return add_arc(shape);
      case Shape::Kind::Icon: return add_icon(shape);
    }
  }

  const std::string& elements() const { return elements_; }

  std::string style() const {
    std::string out =
        "svg{fill:none;font-family:Inter,Helvetica,Arial,sans-serif}text{white-space:pre}";
    for (const Face face : faces_) {
      const Font font = type_of(face);
      out += text(".t{}{{font-size:{}px;font-weight:{}{}}}", static_cast<int>(face), font.pixels,
                  font.weight, font.mono ? ";font-family:'DejaVu Sans Mono',Menlo,monospace" : "");
    }
    return text("{}\n{}\n@media(prefers-color-scheme:dark){{{}}}", out, color_rules(Mode::Light),
                color_rules(Mode::Dark));
  }

 private:
  std::string color_rules(Mode mode) const {
    std::string out;
    for (const auto& [property, color] : colors_) {
      out += text(".{}{}{{{}:#{:06x}}}", property.front(), static_cast<int>(color), property,
                  colour(color, mode) & 0xffffffU);
    }
    return out;
  }

  std::string color_class(std::string_view property, Color color) {
    if (color == Color::None) return {};
    colors_.emplace(property, color);
    return text("{}{} ", property.front(), static_cast<int>(color));
  }

  static std::string opacity(const Shape& shape) {
    return shape.alpha < 1 ? svg_attribute("opacity", shape.alpha) : "";
  }

  // The attributes that say how an outline is filled and stroked.
  std::string paint(const Shape& shape, Color fill) {
    std::string classes = color_class("fill", fill);
    classes += color_class("stroke", shape.pen);
    std::string out = text(R"( class="{}"{})", trimmed(classes), opacity(shape));
    if (shape.pen == Color::None) return out;
    if (shape.width != 1) out += svg_attribute("stroke-width", shape.width);
    if (shape.dashed) out += svg_attribute("stroke-dasharray", 3 * shape.width);
    if (shape.dotted && !shape.dashed) {
      out += text(R"( stroke-dasharray="0 {}")", svg_number(2.4 * shape.width));
    }
    const bool is_thick_line = shape.kind == Shape::Kind::Line && shape.width >= 2.5;
    if (shape.dotted || is_thick_line) out += R"( stroke-linecap="round")";
    return out;
  }

  void add_box(const Shape& shape, double radius) {
    const Rect& at = shape.at;
    if (at.width() <= 0 || at.height() <= 0) return;
    const double corner = std::min({radius, at.width() / 2, at.height() / 2});
    elements_ +=
        text("<rect{}{}{}{}{}{}/>\n", svg_attribute("x", at.x()), svg_attribute("y", at.y()),
             svg_attribute("width", at.width()), svg_attribute("height", at.height()),
             corner > 0 ? svg_attribute("rx", corner) : "", paint(shape, shape.fill));
  }

  static std::string ellipse_in(const Rect& at) {
    return svg_attribute("cx", at.centre().x()) + svg_attribute("cy", at.centre().y()) +
           svg_attribute("rx", std::abs(at.width()) / 2) +
           svg_attribute("ry", std::abs(at.height()) / 2);
  }

  void add_ellipse(const Shape& shape) {
    elements_ += text("<ellipse{}{}/>\n", ellipse_in(shape.at), paint(shape, shape.fill));
  }

  void add_line(const Shape& shape) {
    const Rect& at = shape.at;
    elements_ += text("<path d=\"M{} {}l{} {}\"{}/>\n", svg_number(at.x()), svg_number(at.y()),
                      svg_number(at.width()), svg_number(at.height()), paint(shape, Color::None));
  }

  // A dash of the right length avoids sines, whose last digits differ between C libraries.
  void add_arc(const Shape& shape) {
    Shape solid = shape;
    solid.dashed = solid.dotted = false;
    const Point centre = shape.at.centre();
    const double around = std::numbers::pi * shape.at.width();
    elements_ += text("<ellipse{} stroke-dasharray=\"{} {}\" transform=\"rotate(-90 {} {})\"{}/>\n",
                      ellipse_in(shape.at), svg_number(around * shape.share), svg_number(around),
                      svg_number(centre.x()), svg_number(centre.y()), paint(solid, Color::None));
  }

  void add_icon(const Shape& shape) {
    if (shape.icon == Icon::None || shape.at.width() <= 0) return;
    const double side = shape.at.width();
    const Point centre = shape.at.centre();
    Shape scaled = shape;
    scaled.width = shape.width * 16 / side;
    if (is_solid(shape.icon)) scaled.pen = Color::None;
    elements_ += text(
        "<path d=\"{}\" transform=\"translate({} {})rotate({})scale({}e-2)translate(-8 -8)\" "
        "stroke-linecap=\"round\" stroke-linejoin=\"round\"{}/>\n",
        icon_path(shape.icon), svg_number(centre.x()), svg_number(centre.y()),
        svg_number(shape.angle), svg_number(side * 100 / 16),
        paint(scaled, is_solid(shape.icon) ? shape.pen : Color::None));
  }

  void add_text(const Shape& shape) {
    const std::string line = fitted_text(shape);
    if (trimmed(line).empty()) return;
    const double width = svg_measurer().width(line, shape.face);
    const double x = shape.at.x() + (shape.at.width() - width) * static_cast<int>(shape.align) / 2;
    const double baseline = shape.at.centre().y() + 0.36 * type_of(shape.face).pixels;
    faces_.insert(shape.face);
    elements_ += text("<text{}{}{} class=\"{}t{}\"{}>{}</text>\n", svg_attribute("x", x),
                      svg_attribute("y", baseline),
                      letters(line) > 1 ? svg_attribute("textLength", width) : "",
                      color_class("fill", shape.pen), static_cast<int>(shape.face), opacity(shape),
                      svg_text(line));
  }

  std::string elements_;
  std::set<std::pair<std::string_view, Color>> colors_;  // with "fill" or "stroke"
  std::set<Face> faces_;
};

}  // namespace

const TextMeasurer& svg_measurer() {
  static const TableMeasurer measurer;
  return measurer;
}

std::string to_svg(const Picture& picture, std::string_view title, std::string_view attributes) {
  SvgWriter writer;
  writer.add({.at = Rect({}, picture.size), .fill = Color::Card});
  for (const Shape& shape : picture.shapes) writer.add(shape);
  return text(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" viewBox=\"0 0 {0} "
      "{1}\"{2}>\n"
      "<title>{3}</title>\n<style>{4}</style>\n{5}</svg>\n",
      svg_number(picture.size.width()), svg_number(picture.size.height()), attributes,
      svg_text(title), writer.style(), writer.elements());
}

}  // namespace orrery::scene
