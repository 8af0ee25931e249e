#include "base/strings/go_duration.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <ranges>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery {
namespace {

struct GoUnit {
  std::string_view name;
  std::int64_t nanos = 0;
};

// The last two are the micro sign and the letter mu.
constexpr std::array kGoUnits{
    GoUnit{"h", 3'600'000'000'000}, GoUnit{"m", 60'000'000'000}, GoUnit{"s", 1'000'000'000},
    GoUnit{"ms", 1'000'000},        GoUnit{"us", 1'000},         GoUnit{"ns", 1},
    GoUnit{"\u00b5s", 1'000},       GoUnit{"\u03bcs", 1'000}};

std::string_view take_front(std::string_view& text, std::size_t size) {
  const std::string_view front = text.substr(0, size);
  text.remove_prefix(front.size());
  return front;
}

// Takes a number such as "1.5" and its unit from the front.
std::optional<std::int64_t> take_duration_part(std::string_view& text) {
  constexpr std::string_view kDecimalDigits = "0123456789";
  const std::string_view whole = take_front(text, text.find_first_not_of(kDecimalDigits));
  std::string_view fraction;
  if (text.starts_with('.')) {
    fraction = take_front(text, text.find_first_not_of(kDecimalDigits, 1)).substr(1);
  }
  const std::string_view name = take_front(text, text.find_first_of("0123456789."));
  const auto unit = std::ranges::find(kGoUnits, name, &GoUnit::name);
  if (unit == kGoUnits.end() || (whole.empty() && fraction.empty())) return std::nullopt;
  const auto count = whole_number<std::int64_t>(whole.empty() ? "0" : whole);
  if (!count || *count >= INT64_MAX / unit->nanos) return std::nullopt;
  std::int64_t part = 0;
  for (const char digit : std::views::reverse(fraction)) {
    part = (part + (digit - '0') * unit->nanos) / 10;
  }
  return *count * unit->nanos + part;
}

}  // namespace

std::optional<Nanos> parse_go_duration(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return Nanos(0);
  if (text.empty()) return std::nullopt;
  std::int64_t total = 0;
  while (!text.empty()) {
    const auto part = take_duration_part(text);
    if (!part || *part > INT64_MAX - total) return std::nullopt;
    total += *part;
  }
  return Nanos(is_negative ? -total : total);
}

std::string go_duration_text(Nanos duration) {
  if (duration == Nanos(0)) return "0s";
  const auto unit = std::ranges::find_if(
      kGoUnits, [&](const GoUnit& one) { return duration.value() % one.nanos == 0; });
  return text("{}{}", duration.value() / unit->nanos, unit->name);
}

}  // namespace orrery
