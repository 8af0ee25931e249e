#include "gui/scene/base/word_wrap.h"

#include <utility>

#include "base/strings/split.h"
#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kLettersOfAShortLine = 64;

// As many letters as fit, at least one.
std::string_view fitting(const TextMeasurer& measurer, std::string_view text, Face face,
                         double width) {
  // The bound grows from below, so that a line costs the same however much text follows it.
  std::size_t least = 1;
  std::size_t high = kLettersOfAShortLine;
  while (first_letters(text, high).size() < text.size() &&
         measurer.width(first_letters(text, high), face) <= width)
    least = std::exchange(high, 2 * high);
  high = letters(first_letters(text, high));
  while (least < high) {
    const std::size_t middle = (least + high + 1) / 2;
    if (measurer.width(first_letters(text, middle), face) <= width) {
      least = middle;
    } else {
      high = middle - 1;
    }
  }
  return first_letters(text, least);
}

// Breaks before the first word that does not fit, if there is a space to break at.
std::size_t end_of_line(std::string_view text, std::string_view fits) {
  if (fits.size() == text.size()) return fits.size();
  const std::size_t blank = text.substr(0, fits.size() + 1).rfind(' ');
  return blank == std::string_view::npos || blank == 0 ? fits.size() : blank;
}

// A comma in a list of members or numbers ends no clause: half of such a list would be a false statement.
std::string_view without_last_clause(std::string_view text) {
  for (std::size_t at = text.size(); at > 0; --at) {
    const std::string_view rest = text.substr(at);
    const bool is_in_list = rest.substr(0, 4).find_first_of("0123456789") != std::string_view::npos;
    if (rest.starts_with("; ") || (rest.starts_with(", ") && !is_in_list))
      return text.substr(0, at);
  }
  return {};
}

}  // namespace

std::vector<std::string> wrapped(const TextMeasurer& measurer, std::string_view text, Face face,
                                 double width) {
  if (measurer.width(text, face) <= width) return {std::string(text)};
  std::vector<std::string> out;
  std::string_view rest = text;
  while (!rest.empty()) {
    const std::size_t end = end_of_line(rest, fitting(measurer, rest, face, width));
    out.emplace_back(trimmed(rest.substr(0, end)));
    rest = trimmed(rest.substr(end));
  }
  return out;
}

FittedLines fit_subtitle(const TextMeasurer& measurer, std::string_view text, Face face,
                         double width) {
  for (; !text.empty(); text = without_last_clause(text)) {
    if (measurer.width(text, face) <= width) return {{std::string(text)}, face};
    if (measurer.width(text, Face::Small) > 2 * width) continue;
    std::vector<std::string> lines = wrapped(measurer, text, Face::Small, width);
    if (lines.size() <= 2 && joined(lines, " ") == text) return {std::move(lines)};
  }
  return {};
}

double WordWrapper::line_height(Face face) const {
  return face == Face::Small || face == Face::MonoSmall ? metrics_.small : metrics_.line;
}

double WordWrapper::write(Point corner, double width, const std::string& text, Color color,
                          Face face) {
  const double high = line_height(face);
  double y = corner.y();
  for (const std::string& line : wrapped(measurer_, text, face, width)) {
    picture_.text(Rect(corner.x(), y, width, high), line, color, face);
    y += high;
  }
  picture_.item({.area = Rect(corner, Point(corner.x() + width, y)), .name = text});
  return y - corner.y();
}

}  // namespace orrery::scene
