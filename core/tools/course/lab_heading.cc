#include "course/lab_heading.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/utf8.h"

namespace orrery::course {
namespace {

// The numerals one to ten after the ordinal prefix, as Chinese and Japanese number their parts. 0 = none.
std::size_t han_ordinal(std::string_view label) {
  constexpr std::string_view kPrefix = "\u7b2c";
  constexpr std::u32string_view kNumerals =
      U"\u4e00\u4e8c\u4e09\u56db\u4e94\u516d\u4e03\u516b\u4e5d\u5341";
  if (!label.starts_with(kPrefix) || label == kPrefix) return 0;
  return kNumerals.find(static_cast<char32_t>(first_rune(label.substr(kPrefix.size())).code)) + 1;
}

}  // namespace

std::string with_plain_spaces(std::string_view line) {
  constexpr std::u32string_view kSpaces = U"\t\u00a0\u2007\u2009\u202f";
  std::string out;
  while (!line.empty()) {
    const Rune rune = first_rune(line);
    out += kSpaces.contains(static_cast<char32_t>(rune.code)) ? " " : line.substr(0, rune.length);
    line.remove_prefix(rune.length);
  }
  return out;
}

std::optional<LabHeading> lab_heading(std::string_view written, std::string_view marker) {
  const std::string plain = with_plain_spaces(written);
  std::string_view line = plain;
  if (!line.starts_with(marker)) return std::nullopt;
  line.remove_prefix(marker.size());
  const std::size_t colon = std::min({line.find(':'), line.find("\uff1a"), line.size()});
  const std::string label = half_width(line.substr(0, colon));
  const std::size_t digit = std::min(label.find_first_of("0123456789"), label.size());
  // "More about Figure 8" and "3 things to try" are no parts.
  const std::string before = label.substr(0, digit);
  if (split_fields(before).size() > 1 || (colon == line.size() && !before.ends_with(' ')))
    return std::nullopt;
  const std::size_t number =
      digit < label.size() ? leading_number<std::size_t>(label.substr(digit)) : han_ordinal(label);
  if (number == 0) return std::nullopt;
  line.remove_prefix(colon);
  if (!line.empty()) line.remove_prefix(first_rune(line).length);
  return LabHeading{.number = number, .name = std::string(trimmed(line))};
}

}  // namespace orrery::course
